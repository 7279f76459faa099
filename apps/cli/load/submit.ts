/**
 * Submits ballots when they are due. All ballots that are due at one moment go to one peer in one request,
 * and the next batch goes to the next peer. Several requests run at once. If a peer is busy or does not
 * answer, its ballots go to another peer.
 */

import { clamp } from '../../../core/base/collections.ts'
import { mapAsync, unique } from '../../../core/base/lists.ts'
import { reasonOf } from '../../../core/base/text.ts'
import {
  decodeOutcomes,
  encodeTransactionBatch,
  type OfferedTransaction,
  type SubmitOutcome,
} from '../../../network/messages/transactions.ts'
import type { Transport } from '../../../network/types.ts'
import { type Clock, sleep } from '../../../node/system/time/clock.ts'
import { OfficeError, orFail } from '../../office/base/error.ts'
import type { CommandContext } from '../context.ts'
import {
  LOAD_BATCH_BALLOTS,
  LOAD_BATCH_BYTES,
  LOAD_GATHER_MS,
  LOAD_POLL_MS,
  LOAD_REQUESTS_PER_PEER,
  LOAD_REST_MAX_MS,
  LOAD_REST_MS,
} from '../limits.ts'
import type { BallotList } from './ballot-file.ts'
import type { LoadRecorder, LoadSchedule } from './recorder.ts'

export interface SubmitTarget {
  readonly name: string
  /** Returns an outcome for each ballot, in order; rejects if there is no answer. */
  submit(ballots: readonly OfferedTransaction[]): Promise<readonly SubmitOutcome[]>
}

/**
 * The number of ballots that were sent to one peer, and how many got each kind of answer. A ballot that was
 * sent to the peer several times is counted each time.
 */
export interface PeerSubmitCounts {
  readonly peer: string
  readonly handedIn: number
  readonly taken: number
  readonly refused: number
  readonly busy: number
  readonly unanswered: number
}

export interface LoadSubmitOptions {
  readonly ballots: BallotList
  readonly schedule: LoadSchedule
  readonly takers: readonly SubmitTarget[]
  readonly book: LoadRecorder
}

/**
 * The sender wakes up this many ballots before a full batch is due. If its timer fires late, the ballots that
 * became due in the meantime still fit in the same request.
 */
const FULL_MARGIN = 24

interface TargetState {
  readonly taker: SubmitTarget
  readonly share: { -readonly [K in keyof PeerSubmitCounts]: PeerSubmitCounts[K] }
  underWay: number
  restMs: number
  restsUntil: number
}

/**
 * Submits ballots until all are accepted or refused, or until the signal is aborted. Returns how many ballots
 * each peer accepted, refused or left unanswered.
 */
export async function submitBallots(
  { ballots, schedule, takers, book }: LoadSubmitOptions,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<readonly PeerSubmitCounts[]> {
  const targets = takers.map(
    (taker): TargetState => ({
      taker,
      share: { peer: taker.name, handedIn: 0, taken: 0, refused: 0, busy: 0, unanswered: 0 },
      underWay: 0,
      restMs: LOAD_REST_MS,
      restsUntil: 0,
    }),
  )
  /** The ballots that are due. Those before `front` are taken, so that taking a batch does not move the others. */
  const ready: number[] = []
  let front = 0
  const resting: { readonly ballot: number; readonly until: number }[] = []
  let next = 0
  let turn = 0

  const retryLater = (ballot: number): void => {
    resting.push({ ballot, until: clock.now() + LOAD_REST_MS })
  }
  /**
   * Stops sending to a peer for a while. The pause grows with each consecutive failure. The ballots that the
   * peer did not accept are back in the queue before the pause ends, so other peers get them.
   */
  const rest = (target: TargetState): void => {
    if (target.restsUntil > clock.now()) return
    target.restMs = Math.min(LOAD_REST_MAX_MS, 2 * target.restMs)
    target.restsUntil = clock.now() + target.restMs
  }
  const handIn = async (target: TargetState, batch: readonly number[]): Promise<void> => {
    const { share, taker } = target
    share.handedIn += batch.length
    target.underWay++
    for (const ballot of batch) book.handedIn(ballot, clock.now())
    try {
      const outcomes = await taker.submit(batch.map((ballot) => ballots.at(ballot)!))

      for (const [i, outcome] of outcomes.entries()) {
        const reception = book.answered(batch[i]!, outcome)
        share[reception]++
        if (reception === 'busy') retryLater(batch[i]!)
      }
      if (outcomes.some(({ code }) => code === 'busy')) rest(target)
      else target.restMs = LOAD_REST_MS
    } catch {
      share.unanswered += batch.length
      for (const ballot of batch) {
        book.unanswered(ballot)
        retryLater(ballot)
      }
      rest(target)
    } finally {
      target.underWay--
    }
  }
  const takeBatch = (): readonly number[] => {
    const batch: number[] = []
    for (let bytes = 0; front < ready.length && batch.length < LOAD_BATCH_BALLOTS;) {
      const { bytes: encoded, accelerator } = ballots.at(ready[front]!)!
      bytes += encoded.length + (accelerator?.length ?? 0)
      if (batch.length > 0 && bytes > LOAD_BATCH_BYTES) break
      batch.push(ready[front++]!)
    }
    // An empty queue therefore has the length 0.
    if (2 * front > ready.length) front -= ready.splice(0, front).length
    return batch
  }
  const findFreeTarget = (): TargetState | undefined => {
    for (let i = 0; i < targets.length; i++) {
      const target = targets[(turn + i) % targets.length]!
      if (target.underWay >= LOAD_REQUESTS_PER_PEER || target.restsUntil > clock.now()) continue
      turn += i + 1
      return target
    }
    return undefined
  }

  while (!signal.aborted) {
    const now = clock.now()
    // Queue the retries first, because they are older than the ballots that have just become due.
    while (resting[0] !== undefined && resting[0].until <= now) ready.push(resting.shift()!.ballot)
    for (const due = schedule.dueBy(now); next < due; next++) ready.push(next)
    while (ready.length > 0) {
      const target = findFreeTarget()
      if (target === undefined) break
      void handIn(target, takeBatch())
    }
    const isOver = next === schedule.total && ready.length === 0 && resting.length === 0
    if (isOver && targets.every(({ underWay }) => underWay === 0)) break
    // Wake up as soon as enough ballots are due to fill a request. After a longer sleep, the extra ballots
    // would need a second request, and a small request has as much overhead as a full one.
    const fullInMs = schedule.dueAt(next + LOAD_BATCH_BALLOTS - FULL_MARGIN) - clock.now()
    await sleep(clock, clamp(fullInMs, LOAD_POLL_MS, LOAD_GATHER_MS), signal)
  }
  return targets.map(({ share }) => ({ ...share }))
}

/** Connects to the addresses, and returns the peers that answer, without duplicates. */
export async function reachTargets(
  transport: Transport,
  addresses: readonly string[],
  context: Pick<CommandContext, 'warn'>,
): Promise<readonly SubmitTarget[]> {
  const names = new Set<string>()
  const failures = new Map<string, string>()
  await mapAsync(unique(addresses), (address) =>
    transport.dial(address).then<unknown, unknown>(
      (name) => names.add(name),
      (error: unknown) => failures.set(address, reasonOf(error)),
    ),
  )
  // A peer needs only one address that works.
  for (const [address, reason] of failures)
    if (!names.has(address.split('/p2p/').at(-1)!)) context.warn(`${address} gets no ballots: ${reason}`)
  if (names.size === 0)
    throw new OfficeError(
      'no-peer',
      'no peer answers; check the connection and the addresses, or name other peers with --peer',
    )

  return [...names].sort().map((name) => ({
    name,
    submit: async (ballots) => {
      let outcomes: readonly SubmitOutcome[] = []
      const request = encodeTransactionBatch(ballots)
      for await (const chunk of transport.request(name, 'submit', request))
        outcomes = orFail(decodeOutcomes(chunk))
      if (outcomes.length !== ballots.length)
        throw new OfficeError('untrusted-answer', `${name} does not answer for each ballot`)
      return outcomes
    },
  }))
}
