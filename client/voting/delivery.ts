/**
 * Gets one ballot onto the board. `queries/schedule.ts` says when which peer is asked. An attempt is one `cast`
 * request, whose response has the proof once the ballot is final. The first proof ends all other attempts.
 * `cast.ts` says which refusals the client believes.
 */

import { clamp, getOrInsert } from '../../core/base/collections.ts'
import { countWhere, unique } from '../../core/base/lists.ts'
import { ok } from '../../core/base/result.ts'
import { ballotId, tracker } from '../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import type { BallotQuestion } from '../../core/ledger/proofs/queries.ts'
import { encodeTransaction } from '../../core/ledger/transactions/transaction-ssz.ts'
import type { OfferedTransaction, SubmitOutcome } from '../../network/messages/transactions.ts'
import { encodeCastRequest } from '../../network/messages/voting.ts'
import type { PeerName } from '../../network/types.ts'
import type { CastBallot, CastProgress } from '../api.ts'
import { errorOf, PsephosError } from '../error.ts'
import {
  CAST_TIMEOUT_MS,
  GRACE_MS,
  IN_LINE_MAX_MS,
  LAST_MINUTE_MS,
  POLL_INTERVAL_MAX_MS,
  POLL_INTERVAL_MS,
  READ_PEERS,
  RESPONSE_BYTES_MAX,
  SUBMIT_PEERS_MAX,
} from '../limits.ts'
import {
  ballotCheck,
  type ChainReader,
  checkProof,
  type ProvedBallot,
  queryBallot,
} from '../queries/certified-reads.ts'
import { forgetLookUp } from '../queries/look-up.ts'
import { type AttemptEnd, CastSchedule } from '../queries/schedule.ts'
import { createNoResponseError, type PeerFailure, type PeerQuery } from '../rpc/peer-set.ts'
import { createReceipt } from './receipt.ts'
import { agreedRejection, fetchProvedRejection, PROVABLE_REJECTIONS, withOwnMessage } from './rejections.ts'
import type { SignedBallot } from './signed-ballot.ts'
import { isTaken, outcomesIn, type PeerRejection, summariseSubmission } from './submit.ts'

/** The time that a voter waits. The earlier ballots of the voter's credential share it. */
export interface CastDeadline {
  readonly from: number
  /** Grows up to `latest` while peers are busy. */
  deadline: number
  readonly latest: number
}

/** Starts the voter's wait. Only the default time limit is extended. */
export function startCastDeadline({ now }: ChainReader, timeoutMs: number | undefined): CastDeadline {
  const from = now()
  return {
    from,
    deadline: from + (timeoutMs ?? CAST_TIMEOUT_MS),
    latest: from + (timeoutMs ?? IN_LINE_MAX_MS),
  }
}

export interface DeliveryTerms {
  readonly patience: CastDeadline
  readonly onProgress: (progress: CastProgress) => void
  /** The election's closing. If it is unknown, it may be near, so all peers get the ballot at once. */
  readonly closing?: number | undefined
  /** Which of a voter's ballots counts: the first, the last, or the last that names the one before it. */
  readonly rule?: 'first' | 'last' | 'named' | undefined
  readonly leaving?: AbortSignal | undefined
}

/** Sends a ballot until a proof shows it on the board. Throws if it is refused or the deadline passes. */
export function deliverBallot(
  reader: ChainReader,
  signed: SignedBallot,
  terms: DeliveryTerms,
): Promise<CastBallot> {
  return new Delivery(reader, signed, terms).run()
}

/** Returns the receipt of a ballot; undefined if it is not on the board. Asks two peers. */
export async function receiptIfFinal(
  reader: ChainReader,
  ballot: AnyBallot,
): Promise<CastBallot | undefined> {
  return buildProvedCast(reader, ballot, await queryBallot(reader, questionAbout(ballot)))
}

function questionAbout(ballot: AnyBallot): Required<BallotQuestion> {
  return { uuid: ballot.uuid, ballotId: ballotId(ballot), credential: ballot.credential }
}

async function buildProvedCast(
  reader: ChainReader,
  ballot: AnyBallot,
  proved: ProvedBallot,
): Promise<CastBallot | undefined> {
  if (proved.proof.onBoard === undefined) return undefined
  const headerProof = await reader.light.fetchCompleteHeaderProof(proved.head)
  const receipt = headerProof.ok
    ? createReceipt(ballot.uuid, proved, headerProof.value, reader.trust)
    : undefined
  if (receipt === undefined) return undefined
  return { tracker: tracker(ballotId(ballot)), receipt, height: proved.head.header.height }
}

/** Returns the pause before a read is repeated. It grows with the time waited, to spare the peers. */
function pauseAfter(waitedMs: number): number {
  return clamp(waitedMs / 3, POLL_INTERVAL_MS, POLL_INTERVAL_MAX_MS)
}

const ADVICE = {
  first: 'Try again, through other peers if you can: the first ballot that becomes final counts',
  last: 'Vote again, through other peers if you can: this ballot is then finished first, so that the new one counts',
  named: 'Vote again, through other peers if you can: this ballot cannot override a later one that is final',
} as const

const TOO_BUSY: SubmitOutcome = { code: 'busy', detail: 'the peer has too many requests' }

/** A peer that was asked, with its latest response or fault. It has neither before its first attempt ends. */
interface Asked {
  name?: PeerName
  outcome?: SubmitOutcome | undefined
  hasFailed?: boolean
}

class Delivery {
  readonly #reader: ChainReader
  readonly #terms: DeliveryTerms
  readonly #ballot: AnyBallot
  readonly #replaced: Uint8Array | undefined
  readonly #about: Required<BallotQuestion>
  readonly #offered: OfferedTransaction
  readonly #from: number
  readonly #schedule = new CastSchedule(Math.random)
  /** Ends each running attempt. A shared signal would have so many listeners that Node.js warns of a leak. */
  readonly #running = new Set<AbortController>()
  #isOver = false
  #addresses: readonly string[]
  /** The peers that were asked, by address. Liars and second addresses of a peer move to `#useless`. */
  readonly #asked = new Map<string, Asked>()
  readonly #useless = new Set<string>()
  readonly #names = new Set<PeerName>()
  readonly #takenBy = new Set<PeerName>()
  readonly #lies: PeerFailure[] = []
  #search: 'running' | 'done' | undefined
  #isInLine = false
  /** When a provable refusal is next checked against certified state. */
  #checkAt = Number.POSITIVE_INFINITY
  #isChecking = false
  #isLooking = false
  /** The latest refusal by a peer, and the latest other problem. The error after the deadline quotes them. */
  #claim: PeerRejection | undefined
  #trouble: string | undefined
  #cast: CastBallot | undefined
  #failure: unknown
  #wake = (): void => {}

  constructor(reader: ChainReader, { accelerator, ...signed }: SignedBallot, terms: DeliveryTerms) {
    const { ballot, replacement } = signed
    this.#replaced = replacement?.replaced
    this.#reader = reader
    this.#terms = terms
    this.#ballot = ballot
    this.#about = questionAbout(ballot)
    this.#offered = {
      bytes: encodeTransaction({ kind: 'ballot', ...signed }),
      ...(accelerator && { accelerator }),
    }
    this.#from = reader.now()
    reader.light.preferPeerWithHighestHead()
    this.#addresses = reader.peers.addresses()
  }

  async run(): Promise<CastBallot> {
    try {
      const cast = (await this.#attemptUntilDeadline()) ?? (await this.#lookOnceMore())
      this.#terms.onProgress({ step: 'final', height: cast.height })
      return cast
    } finally {
      this.#isOver = true
      for (const attempt of this.#running) attempt.abort()
      forgetLookUp(this.#reader, this.#ballot.uuid)
    }
  }

  async #attemptUntilDeadline(): Promise<CastBallot | undefined> {
    const { now, sleep, light, signal } = this.#reader
    const { patience, onProgress, leaving, closing } = this.#terms
    // Timers are slow in a hidden page.
    leaving?.addEventListener('abort', () => this.#wake(), { once: true })

    for (let waves = 0; ;) {
      signal?.throwIfAborted()
      const fork = light.forkError()
      if (fork !== undefined) throw errorOf(fork)
      if (this.#cast !== undefined) return this.#cast
      if (this.#failure !== undefined) throw this.#failure

      const leftMs = patience.deadline - now()
      const isLate = leftMs <= 0 && waves > 0
      if (isLate && (this.#running.size === 0 || leftMs <= -GRACE_MS)) return undefined

      const isLastMinute = closing !== undefined && light.estimateNetworkTime() >= closing - LAST_MINUTE_MS
      const isLeaving = closing === undefined || leaving?.aborted === true
      const attempts = isLate
        ? []
        : this.#schedule.begin(now(), this.#addresses.length, isLastMinute, isLeaving)
      if (attempts.length > 0 || waves === 0)
        onProgress({ step: 'sent', attempt: ++waves, tracker: tracker(this.#about.ballotId) })
      for (const { peer, waitMs } of attempts)
        this.#inBackground(this.#attempt(peer, Math.max(0, Math.min(waitMs, Math.ceil(leftMs)))))

      if (this.#search === undefined && (waves > 1 || this.#running.size === 0))
        this.#inBackground(this.#findPeers())
      if (now() >= this.#checkAt && !this.#isChecking) this.#inBackground(this.#checkClaim())
      this.#requireHope()

      // A sleep cannot be cancelled, so a long one would keep a program running after the cast.
      const dueMs = isLate ? POLL_INTERVAL_MS : Math.min(leftMs, this.#schedule.nextAt(now()) - now())
      const woken = new Promise<void>((resolve) => (this.#wake = resolve))
      await Promise.race([woken, sleep(clamp(dueMs, 1, POLL_INTERVAL_MS))])
    }
  }

  #inBackground(work: Promise<void>): void {
    const onError = (error: unknown): void => {
      if (error instanceof PsephosError) this.#trouble = error.message
      else this.#failure ??= error
    }
    void work.catch(onError).then(() => this.#wake())
  }

  /** Asks two peers after the deadline, because the peers that hold the last attempts may all be faulty. */
  async #lookOnceMore(): Promise<CastBallot> {
    const cast = await receiptIfFinal(this.#reader, this.#ballot).catch((error: unknown) => {
      if (!(error instanceof PsephosError) || error.code === 'fork') throw error
      this.#trouble = error.message
    })
    const found = cast ?? this.#cast
    if (found !== undefined) return found
    throw this.#failure ?? this.#notFinal()
  }

  async #attempt(index: number, waitMs: number): Promise<void> {
    const { peers } = this.#reader
    const address = this.#addresses[index]!
    const asked = getOrInsert(this.#asked, address, () => ({}))
    let end: AttemptEnd = 'failed'
    const onOutcome = (peer: PeerName, outcome: SubmitOutcome): void => {
      asked.outcome = outcome
      end = isTaken(outcome) ? 'taken' : outcome.code === 'busy' ? 'busy' : 'refused'
      this.#report(peer, withOwnMessage(outcome))
    }
    const stop = new AbortController()
    const query = {
      ...this.#question(waitMs, stop.signal, onOutcome),
      onAsk: (name: PeerName) => (asked.name = name),
    }

    this.#running.add(stop)
    try {
      const result = await peers.queryAt(address, query, asked.name === undefined ? this.#names : new Set())
      if (this.#isOver) return
      if (result.kind === 'answer') {
        const cast = result.value && (await buildProvedCast(this.#reader, this.#ballot, result.value))
        this.#cast ??= cast
      } else if (result.kind === 'again' || result.kind === 'lie') {
        end = 'useless'
        this.#useless.add(address)
        this.#asked.delete(address)
        if (result.kind === 'lie') this.#lies.push(result.fault)
      } else {
        const { peer, detail, isBusy } = result.fault
        this.#trouble = `${peer}: ${detail}`
        asked.outcome = isBusy ? TOO_BUSY : undefined
        end = isBusy ? 'busy' : 'failed'
      }
      this.#ended(index, asked, end)
    } finally {
      this.#running.delete(stop)
    }
  }

  #ended(index: number, asked: Asked, end: AttemptEnd): void {
    asked.hasFailed = end === 'failed'
    this.#schedule.end(index, end)
    if (end !== 'busy') return
    this.#waitInLine()
    if (this.#takenBy.size > 0 && !this.#isLooking) this.#inBackground(this.#lookForProof())
  }

  /** Reads the proof, because a ballot that was taken must not wait in line behind new ones. */
  async #lookForProof(): Promise<void> {
    this.#isLooking = true
    try {
      const cast = await receiptIfFinal(this.#reader, this.#ballot)
      this.#cast ??= cast
    } finally {
      this.#isLooking = false
    }
  }

  /** Returns the query whose response is the ballot's proof, or undefined if the ballot is not final yet. */
  #question(
    waitMs: number,
    signal: AbortSignal,
    onOutcome: (peer: PeerName, outcome: SubmitOutcome) => void,
  ): PeerQuery<ProvedBallot | undefined> {
    const reader = this.#reader

    const check = { ...ballotCheck(this.#about), matters: (proof: ProvedBallot['proof']) => !!proof.onBoard }
    return {
      protocol: 'cast',
      request: encodeCastRequest({ ...this.#offered, ...this.#about, waitMs }),
      chunksMax: 2,
      bytesMax: RESPONSE_BYTES_MAX,
      signal,
      check: ([first, proof], peer) => {
        const outcomes = outcomesIn(first, 1)
        if (!outcomes.ok) return outcomes
        onOutcome(peer, outcomes.value[0]!)
        return proof === undefined ? ok(undefined) : checkProof(reader, proof, peer, check)
      },
    }
  }

  #report(peer: PeerName, outcome: SubmitOutcome): void {
    if (this.#isOver) return
    const { onProgress } = this.#terms
    if (isTaken(outcome)) {
      if (!this.#takenBy.has(peer))
        onProgress({ step: 'accepted', peer, peers: this.#takenBy.add(peer).size })
      return
    }

    if (outcome.code !== 'busy') this.#claim = { ...outcome, peer }
    if (PROVABLE_REJECTIONS.has(outcome.code)) this.#checkAt = Math.min(this.#checkAt, this.#reader.now())
    onProgress({ step: 'refused', peer, ...outcome })
  }

  /** Extends the voter's wait if two peers are busy, or the only one that works. */
  #waitInLine(): void {
    const asked = [...this.#asked.values()]
    const busy = countWhere(asked, ({ outcome }) => outcome?.code === 'busy')
    const working = this.#addresses.length - this.#useless.size - countWhere(asked, (peer) => peer.hasFailed)
    if (busy < Math.min(READ_PEERS, working)) return

    const { patience, onProgress } = this.#terms
    const extended = Math.min(patience.latest, this.#reader.now() + CAST_TIMEOUT_MS)
    patience.deadline = Math.max(patience.deadline, extended)
    if (!this.#isInLine && this.#takenBy.size === 0) onProgress({ step: 'in-line' })
    this.#isInLine = true
  }

  /** Looks for validators that joined later, if the client knows too few peers. */
  async #findPeers(): Promise<void> {
    this.#search = 'running'
    if (this.#addresses.length < SUBMIT_PEERS_MAX) await this.#reader.peers.learn()
    this.#addresses = unique([...this.#addresses, ...this.#reader.peers.addresses()])
    this.#search = 'done'
  }

  /** Checks a peer's reason for refusing against certified state. */
  async #checkClaim(): Promise<void> {
    const now = this.#reader.now()
    // Repeat the check unless a peer has the ballot. A true refusal might not be provable yet: peers go by
    // their own clocks, so they start refusing ballots a moment before a block closes the election.
    this.#checkAt = this.#takenBy.size === 0 ? now + pauseAfter(now - this.#from) : Number.POSITIVE_INFINITY
    this.#isChecking = true
    try {
      const rejection = await fetchProvedRejection(this.#reader, this.#about, this.#replaced)
      this.#failure ??= rejection
    } finally {
      this.#isChecking = false
    }
  }

  /** Throws if no peer has the ballot, and all peers have lied or most give one reason that has no proof. */
  #requireHope(): void {
    if (this.#takenBy.size > 0 || this.#search !== 'done') return
    if (this.#asked.size === 0)
      throw errorOf(createNoResponseError({ answers: [], lies: this.#lies, silent: [] }))
    if (!this.#schedule.hasHeardAll(this.#reader.now())) return

    const asked = [...this.#asked.values()]
    const silent = countWhere(asked, ({ outcome }) => outcome === undefined)
    const responses = asked.flatMap(({ name = '', outcome }) =>
      outcome === undefined ? [] : { peer: name, outcomes: [outcome], silent },
    )
    const { reason, isAgreed, isAnyBusy } = summariseSubmission(responses, 0)
    if (isAgreed && !isAnyBusy && reason !== undefined && !PROVABLE_REJECTIONS.has(reason.code))
      throw agreedRejection(reason)
  }

  #notFinal(): PsephosError {
    const { patience, rule = 'named' } = this.#terms
    const claim = this.#claim
    const trouble = this.#trouble
    const accepted =
      this.#takenBy.size === 0 ? 'no peer accepted it' : `accepted by ${[...this.#takenBy].join(', ')}`
    const claimed =
      claim === undefined ? '' : `; peer ${claim.peer} says without proof: ${claim.code}: ${claim.detail}`
    const last = trouble === undefined ? '' : `; last problem: ${trouble}`
    const ms = Math.round(patience.deadline - patience.from)
    const id = tracker(this.#about.ballotId)
    const text = `ballot ${id} was not final after ${ms} ms (${accepted})${claimed}${last}`
    const error = new PsephosError('not-final-in-time', `${text}. It may still become final. ${ADVICE[rule]}`)
    return Object.assign(error, { tracker: id })
  }
}
