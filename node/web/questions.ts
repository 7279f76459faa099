/**
 * Answers the queries (`Question`) that clients send over HTTP (`network/http/`). If many clients send the
 * same query at once, the node is asked only once. Short queries, ballots, envelopes and queries with long
 * answers wait in separate queues, so that no kind delays another.
 */

import { toHex } from '../../core/base/index.ts'
import {
  ANSWER_TYPE,
  type Answerer,
  answerBody,
  encodeIds,
  MAX_HOLD_MS,
  NetworkError,
  PROTOCOL_LIMITS,
  type Protocol,
  type WholeAnswer,
  wholeBody,
} from '../../network/index.ts'
import type { HttpCall } from './connections/call.ts'
import { ANSWER_HEADERS } from './headers.ts'
import {
  MAX_HELD_BYTES,
  MAX_HELD_HOST_BYTES,
  MAX_SHARED_BYTES,
  QUESTION_LINES,
  READING_MS,
  RETRY_AFTER_S,
  SHARED_MS,
} from './limits.ts'
import { receiveRequest } from './request-body.ts'
import { type Leave, RequestQueue, Room } from './request-queue.ts'
import { SharedAnswers } from './shared-answers.ts'
import type { Asker } from './thread-bridge.ts'
import { UnreadAnswers } from './unread.ts'

/** How a request ended, for metrics. */
export type Outcome = 'done' | 'busy' | 'invalid' | 'failed'

type LineName = keyof typeof QUESTION_LINES

/**
 * The protocols whose answers all clients share until the next block. The `acts` protocol, which lists
 * the blocks that contain an election's transactions, is not among them. Its answer does not say at which
 * height it was computed, so a stale answer would look as if this node had hidden a transaction.
 */
const SHARED: ReadonlySet<Protocol> = new Set<Protocol>([
  ...(['elections', 'election', 'summary', 'growth', 'validators', 'governance', 'light'] as const),
])
const LONG: ReadonlySet<Protocol> = new Set<Protocol>(['archive', 'blocks', 'left-out', 'transactions'])
/** The queue of each protocol with short answers, if it is not `short`. */
const LINES: Readonly<Partial<Record<Protocol, LineName>>> = {
  voter: 'voters',
  ballot: 'boards',
  growth: 'boards',
  submit: 'ballots',
  cast: 'ballots',
  envelopes: 'envelopes',
  watch: 'watch',
}
const ONE_ID_BYTES = encodeIds([new Uint8Array(32)]).length
const HEADERS = { ...ANSWER_HEADERS, 'content-type': ANSWER_TYPE, 'cache-control': 'no-store, no-transform' }
/** The client name under which the server asks the node for an answer that all clients will share. */
const EVERYBODY = 'everybody'

export class Questions {
  /** Limits the bytes of responses that clients have not read yet, including files and `api/` responses. */
  readonly unread: UnreadAnswers = new UnreadAnswers()
  readonly #asker: Asker
  readonly #lines: Readonly<Record<LineName, RequestQueue>> = {
    short: new RequestQueue(QUESTION_LINES.short),
    voters: new RequestQueue(QUESTION_LINES.voters),
    boards: new RequestQueue(QUESTION_LINES.boards),
    ballots: new RequestQueue(QUESTION_LINES.ballots),
    envelopes: new RequestQueue(QUESTION_LINES.envelopes),
    watch: new RequestQueue(QUESTION_LINES.watch),
    own: new RequestQueue(QUESTION_LINES.own),
    long: new RequestQueue(QUESTION_LINES.long),
  }
  readonly #room = new Room(MAX_HELD_BYTES, MAX_HELD_HOST_BYTES)
  readonly #shared = new SharedAnswers<Uint8Array>(SHARED_MS, MAX_SHARED_BYTES, ({ length }) => length)

  constructor(asker: Asker) {
    this.#asker = asker
  }

  /** Forgets the shared answers, because a further block is final. */
  afterCommit(): void {
    this.#shared.clear()
  }

  /** Number of queries that are waiting in the queues. */
  get waiting(): number {
    return Object.values(this.#lines).reduce((sum, line) => sum + line.length, 0)
  }

  /** Answers a request. `host` is a pseudonym of the client's address. */
  async serve(protocol: Protocol, host: string, call: HttpCall): Promise<Outcome> {
    if (call.method !== 'POST') {
      call.send(405, { ...HEADERS, allow: 'POST' })
      return 'invalid'
    }
    let isDisplaced = false
    const end = (): void => {
      isDisplaced = true
      call.abort()
    }
    const held = { host, end }
    const take = (bytes: number): boolean => !isDisplaced && this.#room.take(held, bytes)
    try {
      const body = await receiveRequest(call, PROTOCOL_LIMITS[protocol].requestBytes, take)
      if (body === 'too-long' || body === 'malformed') {
        call.send(body === 'too-long' ? 413 : 400, HEADERS)
        return 'invalid'
      }
      if (body === 'no-room') return refuseBusy(call)
      const answered = this.#answer({ protocol, host, body, call })
      // The node ends a watch in time by itself. If it is late, a refusal would make its clients poll.
      return await (protocol === 'watch' ? answered : withinHold(call, answered))
    } catch (error) {
      if (isDisplaced) return 'busy'
      throw error
    } finally {
      this.#room.give(held)
    }
  }

  /** Sends a query to the node on the server's own behalf, for `api/`. These queries have their own queue. */
  readonly ask: Answerer = (...question) => this.#askAlone(...question)

  async *#askAlone(...question: Parameters<Answerer>): AsyncGenerator<Uint8Array> {
    const leave = await this.#lines.own.enter(question[1], question[3])
    if (leave === undefined) throw new NetworkError('refused', 'busy: too many others ask this node')
    try {
      yield* this.#asker.ask(...question)
    } finally {
      leave()
    }
  }

  /** Sends the answer, or refuses if the queue is too long or clients have left too many bytes unread. */
  async #answer(question: Question): Promise<Outcome> {
    const { protocol, host, call } = question
    if (LONG.has(protocol) && !isForOneTransaction(question)) return this.#stream(question)
    const answer = await this.#whole(question)
    if (answer === undefined || !this.unread.admit(host, answer.length, call)) return refuseBusy(call)
    call.send(200, HEADERS, answer)
    return 'done'
  }

  #stream(question: Question): Promise<Outcome> {
    const { protocol, call } = question
    // Ignore failures here, because the node's thread logs them.
    return this.serveLong(question, (ask, signal) =>
      call.stream(HEADERS, answerBody(protocol, ask, { signal, onFailure: () => undefined })),
    )
  }

  /** Waits in the queue for long answers, and then lets `send` ask the node. Its signal aborts with the call. */
  async serveLong(
    { protocol, host, body, call }: Question,
    send: (ask: (signal: AbortSignal) => AsyncIterable<Uint8Array>, signal: AbortSignal) => Promise<void>,
  ): Promise<Outcome> {
    const signal = signalOf(call)
    const leave = await this.#lines.long.enter(host, signal, call.abort)
    if (leave === undefined) return refuseBusy(call)
    // Archives get no time limit here, because the node itself enforces a minimum download speed for them
    // (`../peers/archive-answer.ts`).
    const timer = protocol === 'archive' ? undefined : setTimeout(call.abort, READING_MS)
    try {
      await send((ended) => this.#asker.ask(protocol, host, body, ended), signal)
      return 'done'
    } finally {
      clearTimeout(timer)
      leave()
    }
  }

  /** Returns the whole answer in frames, ready to send, or undefined if the queue is too long. */
  async #whole(question: Question): Promise<Uint8Array | undefined> {
    const { protocol, host, body, call } = question
    const key =
      SHARED.has(protocol) || isForOneTransaction(question) ? `${protocol} ${toHex(body)}` : undefined
    const known = key === undefined ? undefined : this.#shared.known(key)
    if (known !== undefined) return known
    const leave = await this.#enter(question)
    if (leave === undefined) return undefined
    try {
      const shared = key && (await this.#shared.get(key, () => this.#unlessRefused(question)))
      if (shared || call.isClosed) return shared || undefined
      const { answer, cancel } = this.#asker.askWhole(protocol, host, body)
      call.onClose(cancel)
      call.hasBallot = LINES[protocol] === 'ballots'
      call.endsVisit = protocol === 'cast'
      return bodyOf(protocol, await answer)
    } finally {
      call.hasBallot = false
      leave()
    }
  }

  #enter({ protocol, host, call }: Question): Leave | Promise<Leave | undefined> {
    const name = LINES[protocol] ?? 'short'
    // The sender controls how long these take. So the queue may cancel them to make room for another host.
    const end = name === 'ballots' || name === 'watch' ? call.abort : undefined
    return this.#lines[name].enterNow(host, end) ?? this.#lines[name].enter(host, signalOf(call), end)
  }

  /**
   * Asks for an answer that all clients share, so the query goes on if this client leaves. A refusal is not
   * shared, because it may be untrue a moment later.
   */
  async #unlessRefused(question: Question): Promise<Uint8Array | undefined> {
    const { protocol, body } = question
    const answer = await this.#asker.askWhole(protocol, EVERYBODY, body).answer
    const isMissing = isForOneTransaction(question) && answer.chunks.length === 0
    return answer.error === undefined && !isMissing ? bodyOf(protocol, answer) : undefined
  }
}

interface Question {
  readonly protocol: Protocol
  readonly host: string
  readonly body: Uint8Array
  readonly call: HttpCall
}

/** Whether a query names one transaction. Its answer is shared, because all voters load the same files. */
function isForOneTransaction({ protocol, body }: Question): boolean {
  return protocol === 'transactions' && body.length === ONE_ID_BYTES
}

function bodyOf(protocol: Protocol, answer: WholeAnswer): Uint8Array {
  return Buffer.concat(wholeBody(protocol, answer))
}

/** Returns a signal that aborts when the call closes. Signals are costly, so only waiting queries have one. */
function signalOf(call: HttpCall): AbortSignal {
  const closed = new AbortController()
  call.onClose(() => closed.abort())
  return closed.signal
}

/** Tells a client to try again later. The client library of psephos then asks another node. */
export function refuseBusy(call: HttpCall): Outcome {
  call.send(503, { ...HEADERS, 'retry-after': String(RETRY_AFTER_S) })
  return 'busy'
}

/** Waits for the work on a call, but refuses the call as busy if its answer has not begun in time. */
export async function withinHold(call: HttpCall, work: Promise<Outcome>): Promise<Outcome> {
  let isLate = false
  const timer = setTimeout(() => {
    isLate = !call.hasAnswer
    refuseBusy(call)
  }, MAX_HOLD_MS)
  try {
    const outcome = await work
    return isLate ? 'busy' : outcome
  } finally {
    clearTimeout(timer)
  }
}
