/**
 * Answers the queries (`Question`) that clients send over HTTP (`network/http/`). If many clients send the
 * same query at once, the node is asked only once. Short queries, ballots, envelopes and queries with long
 * answers wait in separate queues, so that no kind delays another.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { concatAll, toHex } from '../../core/base/index.ts'
import {
  type Answerer,
  answerBody,
  encodeIds,
  endsAnswer,
  NetworkError,
  PROTOCOL_LIMITS,
  type Protocol,
} from '../../network/index.ts'
import { ANSWER_HEADERS } from './headers.ts'
import {
  MAX_HELD_BYTES,
  MAX_HELD_HOST_BYTES,
  MAX_SHARED_BYTES,
  MIN_HELD_PART_BYTES,
  QUESTION_LINES,
  READING_MS,
  RETRY_AFTER_S,
  SHARED_MS,
} from './limits.ts'
import { RequestQueue, Room } from './request-queue.ts'
import { SharedAnswers } from './shared-answers.ts'
import { UnreadAnswers } from './unread.ts'

/** How a request ended, for metrics. */
export type Outcome = 'done' | 'busy' | 'invalid' | 'failed'

type LineName = keyof typeof QUESTION_LINES

/**
 * The protocols whose answers are cached briefly and shared by all clients. The `acts` protocol, which lists
 * the blocks that contain an election's transactions, is not among them. Its answer does not say at which
 * height it was computed, so a stale answer would look as if this node had hidden a transaction.
 */
const SHARED: ReadonlySet<Protocol> = new Set<Protocol>([
  ...(['elections', 'election', 'summary', 'growth', 'validators', 'governance', 'light'] as const),
])
const LONG: ReadonlySet<Protocol> = new Set<Protocol>(['archive', 'blocks', 'left-out', 'transactions'])
const ONE_ID_BYTES = encodeIds([new Uint8Array(32)]).length
const HEADERS = { ...ANSWER_HEADERS, 'content-type': 'application/octet-stream', 'cache-control': 'no-store' }
/** The client name under which the server asks the node for an answer that all clients will share. */
const EVERYBODY = 'everybody'

export class Questions {
  /** Limits the bytes of responses that clients have not read yet, including files and `api/` responses. */
  readonly unread: UnreadAnswers = new UnreadAnswers()
  readonly #ask: Answerer
  readonly #lines: Readonly<Record<LineName, RequestQueue>> = {
    short: new RequestQueue(QUESTION_LINES.short),
    ballots: new RequestQueue(QUESTION_LINES.ballots),
    envelopes: new RequestQueue(QUESTION_LINES.envelopes),
    watch: new RequestQueue(QUESTION_LINES.watch),
    own: new RequestQueue(QUESTION_LINES.own),
    long: new RequestQueue(QUESTION_LINES.long),
  }
  readonly #room = new Room(MAX_HELD_BYTES, MAX_HELD_HOST_BYTES)
  readonly #shared = new SharedAnswers<Uint8Array>(SHARED_MS, MAX_SHARED_BYTES, ({ length }) => length)

  constructor(ask: Answerer) {
    this.#ask = ask
  }

  /** Number of queries that are waiting in the queues. */
  get waiting(): number {
    return Object.values(this.#lines).reduce((sum, line) => sum + line.length, 0)
  }

  /** Answers a request. `host` is a pseudonym of the client's address. */
  async serve(
    protocol: Protocol,
    host: string,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<Outcome> {
    if (request.method !== 'POST') {
      response.writeHead(405, { ...HEADERS, allow: 'POST' }).end()
      return 'invalid'
    }
    const closed = new AbortController()
    response.once('close', () => closed.abort())
    let isDisplaced = false
    const end = (): void => {
      isDisplaced = true
      response.destroy()
    }
    const held = { host, end }
    const take = (bytes: number): boolean => !isDisplaced && this.#room.take(held, bytes)
    try {
      const body = await readBody(request, PROTOCOL_LIMITS[protocol].requestBytes, take)
      if (body === 'too-long') {
        response.writeHead(413, { ...HEADERS, connection: 'close' }).end()
        return 'invalid'
      }
      const question = { protocol, host, body, signal: closed.signal }
      const isAnswered = body !== 'no-room' && (await this.#answer({ ...question, body }, response))
      if (!isAnswered) refuseBusy(response)
      return isAnswered ? 'done' : 'busy'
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
      yield* this.#ask(...question)
    } finally {
      leave()
    }
  }

  /** Returns the whole answer in frames, ready to send, or undefined if the queue is too long. */
  async #whole(question: Question, end: () => void): Promise<Uint8Array | undefined> {
    const { protocol, host, body, signal } = question
    const key =
      SHARED.has(protocol) || isForOneTransaction(question) ? `${protocol} ${toHex(body)}` : undefined
    const known = key === undefined ? undefined : this.#shared.known(key)
    if (known !== undefined) return known
    // The sender controls how long a submission takes. So pass `end`, which lets the queue cancel the
    // submission to make room for another client host.
    const leave = await (protocol === 'submit' || protocol === 'cast'
      ? this.#lines.ballots.enter(host, signal, end)
      : this.#lines[protocol === 'envelopes' || protocol === 'watch' ? protocol : 'short'].enter(
          host,
          signal,
        ))
    if (leave === undefined) return undefined
    try {
      if (key === undefined) return await collected(this.#body(question))
      // Other clients share the answer, so the query is not cancelled if this browser disconnects.
      const common = { ...question, host: EVERYBODY, signal: new AbortController().signal }
      // Do not share a refusal. Otherwise an attacker could ask for a block just before it is final, and all
      // other clients would get the cached refusal.
      const shared = await this.#shared.get(key, () => this.#unlessRefused(common))
      return shared ?? (await collected(this.#body(question)))
    } finally {
      leave()
    }
  }

  async #unlessRefused(question: Question): Promise<Uint8Array | undefined> {
    const frames: Uint8Array[] = []
    for await (const frame of this.#body(question)) frames.push(frame)
    const isMissing = isForOneTransaction(question) && frames.length === 1
    return endsAnswer(frames.at(-1)!) && !isMissing ? concatAll(frames) : undefined
  }

  /**
   * Sends the answer. Returns false if the queue is too long, or if clients have left too many bytes unread.
   */
  async #answer(question: Question, response: ServerResponse): Promise<boolean> {
    const { protocol, host, signal } = question
    if (LONG.has(protocol) && !isForOneTransaction(question)) {
      const leave = await this.#lines.long.enter(host, signal, () => response.destroy())
      if (leave === undefined) return false
      // Archives get no time limit here, because the node itself enforces a minimum download speed for them
      // (`../peers/archive-answer.ts`).
      const timer = protocol === 'archive' ? undefined : setTimeout(() => response.destroy(), READING_MS)
      try {
        response.writeHead(200, HEADERS)
        await pipeline(Readable.from(this.#body(question), { objectMode: false }), response)
        return true
      } finally {
        clearTimeout(timer)
        leave()
      }
    }
    const answer = await this.#whole(question, () => response.destroy())
    if (answer === undefined || !this.unread.admit(host, answer.length, response)) return false
    response.writeHead(200, { ...HEADERS, 'content-length': answer.length }).end(answer)
    return true
  }

  #body({ protocol, host, body, signal }: Question): AsyncGenerator<Uint8Array> {
    const chunks = (ended: AbortSignal): AsyncIterable<Uint8Array> => this.#ask(protocol, host, body, ended)
    // Ignore failures here, because the node's thread logs them.
    return answerBody(protocol, chunks, { signal, onFailure: () => undefined })
  }
}

interface Question {
  readonly protocol: Protocol
  readonly host: string
  readonly body: Uint8Array
  readonly signal: AbortSignal
}

/** Whether a query names one transaction. Its answer is shared, because all voters load the same files. */
function isForOneTransaction({ protocol, body }: Question): boolean {
  return protocol === 'transactions' && body.length === ONE_ID_BYTES
}

async function collected(answer: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Uint8Array[] = []
  for await (const part of answer) parts.push(part)
  return concatAll(parts)
}

/** Tells a client to try again later. The client library of psephos then asks another node. */
export function refuseBusy(response: ServerResponse): void {
  response.writeHead(503, { ...HEADERS, 'retry-after': String(RETRY_AFTER_S) }).end()
}

/** Reads a request's body of at most `maxBytes`, as long as `take` grants memory for it. */
async function readBody(
  request: IncomingMessage,
  maxBytes: number,
  take: (bytes: number) => boolean,
): Promise<Uint8Array | 'too-long' | 'no-room'> {
  if (Number(request.headers['content-length'] ?? 0) > maxBytes) return 'too-long'
  const parts: Uint8Array[] = []
  let length = 0
  for await (const part of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Uint8Array>) {
    length += part.length
    if (length > maxBytes) return 'too-long'
    if (!take(Math.max(part.length, MIN_HELD_PART_BYTES))) return 'no-room'
    parts.push(part)
  }
  return concatAll(parts)
}
