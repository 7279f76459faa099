/**
 * Records what happens to each ballot of a load test: when it was scheduled to be sent ("due"), first
 * submitted, accepted by a peer, and seen in a certified block.
 *
 * A ballot is recognised in a block by the hash of its bytes. This works because a ballot has only one valid
 * encoding.
 */

import type { FinalisedBlock } from '../../../client/types.ts'
import { assert } from '../../../core/base/assert.ts'
import { addTo, clamp, sumOf } from '../../../core/base/collections.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import type { SubmitOutcome } from '../../../network/messages/transactions.ts'
import type { BallotList } from './ballot-file.ts'

export interface NoticedBlock {
  readonly height: number
  /** The block's time, by its proposer's clock. */
  readonly time: number
  readonly noticedAt: number
  readonly ballots: number
}

export type PeerReception = 'taken' | 'busy' | 'refused'

/**
 * The number of ballots with each outcome. A ballot is `lost` if a peer accepted it, but it was in no block
 * when the test ended.
 */
export interface OutcomeCounts {
  readonly offered: number
  readonly accepted: number
  /**
   * The number of refused ballots for each error code. `known` means that the ballot was cast before this
   * load test.
   */
  readonly refused: Readonly<Record<string, number>>
  readonly finalised: number
  readonly lost: number
  /** The number of ballots that no peer has accepted or refused, although they were sent repeatedly. */
  readonly untaken: number
}

export interface WindowFigures {
  readonly offered: number
  /**
   * The number of ballots in all blocks seen during the measured period. Ballots that were due before the
   * period count too.
   */
  readonly finalised: number
  readonly finalisedPerSecond: number
  readonly blocks: number
  readonly ballotsPerBlock: number
  /** The number of ballots that were due, but not final, at the end of the measured period. */
  readonly behind: number
  /**
   * The latency from a ballot's due time until it was final. Covers the ballots that were due in the measured
   * period.
   */
  readonly fromDue: Percentiles
  readonly fromHandingIn: Percentiles
}

export interface LoadRecorder {
  handedIn(ballot: number, at: number): void
  /**
   * Records a peer's answer about a ballot, and classifies the answer. After `busy`, the ballot must be
   * submitted again.
   */
  answered(ballot: number, outcome: SubmitOutcome): PeerReception
  /**
   * Records that a request containing the ballot got no answer. The peer may still have accepted the ballot.
   */
  unanswered(ballot: number): void
  noticed(block: FinalisedBlock, at: number): void
  settled(): number
  blocks(): readonly NoticedBlock[]
  fates(): OutcomeCounts
  window(from: number, to: number): WindowFigures
}

export function createLoadRecorder(ballots: BallotList, schedule: LoadSchedule): LoadRecorder {
  const { total } = schedule
  assert(ballots.length >= total, 'there are as many ballots as are due')
  /** Maps a ballot's hash to its index, for the ballots that have been submitted but are not final yet. */
  const byHash = new Map<string, number>()
  const handedInAt = new Float64Array(total).fill(Number.NaN)
  const finalAt = handedInAt.slice()
  const isTaken = new Uint8Array(total)
  const isRefused = new Uint8Array(total)
  const isUnsure = new Uint8Array(total)
  const refused = new Map<string, number>()
  const blocks: NoticedBlock[] = []
  let finalised = 0
  let refusedInVain = 0

  const isFinal = (i: number): boolean => !Number.isNaN(finalAt[i]!)
  return {
    handedIn: (i, at) => {
      if (!Number.isNaN(handedInAt[i]!)) return
      handedInAt[i] = at
      byHash.set(sha256Hex(ballots.at(i)!.bytes), i)
    },
    answered: (i, { code }) => {
      // `known` means that the peer already has the ballot. Count it as accepted if an earlier request in
      // this load test might have delivered the ballot.
      if (code === 'accepted' || (code === 'known' && (isUnsure[i] === 1 || isFinal(i)))) {
        isTaken[i] = 1
        return 'taken'
      }
      if (code === 'busy') return 'busy'
      addTo(refused, code)
      isRefused[i] = 1
      if (!isFinal(i)) refusedInVain++
      return 'refused'
    },
    unanswered: (i) => {
      isUnsure[i] = 1
    },
    noticed: ({ height, time, transactions }, at) => {
      let count = 0
      for (const bytes of transactions) {
        const hash = sha256Hex(bytes)
        const i = byHash.get(hash)
        if (i === undefined) continue
        byHash.delete(hash)
        count++
        finalAt[i] = at
        if (isRefused[i] === 1) refusedInVain--
      }
      finalised += count
      if (count > 0) blocks.push({ height, time, noticedAt: at, ballots: count })
    },
    settled: () => finalised + refusedInVain,
    blocks: () => blocks,
    fates: () => {
      let [accepted, lost, untaken] = [0, 0, 0]
      for (let i = 0; i < total; i++) {
        const isAccepted = isTaken[i] === 1 || isFinal(i)
        if (isAccepted) accepted++
        if (isAccepted && !isFinal(i)) lost++
        if (!isAccepted && isRefused[i] === 0) untaken++
      }
      return { offered: total, accepted, refused: Object.fromEntries(refused), finalised, lost, untaken }
    },
    window: (from, to) => {
      const inside = blocks.filter(({ noticedAt }) => noticedAt >= from && noticedAt < to)
      const ballotsInside = sumOf(inside, (block) => block.ballots)
      const [fromDue, fromHandingIn]: [number[], number[]] = [[], []]
      let [offered, behind] = [0, 0]
      for (let i = 0; i < total; i++) {
        const due = schedule.dueAt(i)
        if (due >= to) break
        if (!(finalAt[i]! < to) && isRefused[i] === 0) behind++
        if (due < from) continue
        offered++
        if (!isFinal(i)) continue
        fromDue.push(finalAt[i]! - due)
        // `handedInAt` is set for every final ballot, even if the peer has not answered the request yet.
        fromHandingIn.push(finalAt[i]! - handedInAt[i]!)
      }

      return {
        offered,
        finalised: ballotsInside,
        finalisedPerSecond: (1000 * ballotsInside) / (to - from),
        blocks: inside.length,
        ballotsPerBlock: inside.length === 0 ? 0 : ballotsInside / inside.length,
        behind,
        fromDue: computePercentiles(fromDue),
        fromHandingIn: computePercentiles(fromHandingIn),
      }
    },
  }
}

/** When each ballot is due. Times are in milliseconds on the load test's clock. */
export interface LoadSchedule {
  readonly total: number
  dueAt(ballot: number): number
  dueBy(time: number): number
}

export function scheduleEvenly(startMs: number, perSecond: number, total: number): LoadSchedule {
  return {
    total,
    dueAt: (ballot) => startMs + (1000 * ballot) / perSecond,
    dueBy: (time) =>
      time < startMs ? 0 : Math.min(total, Math.floor(((time - startMs) * perSecond) / 1000) + 1),
  }
}

/** Percentiles of durations, in milliseconds. The values are null if no duration was measured. */
export interface Percentiles {
  readonly p50: number | null
  readonly p95: number | null
  readonly p99: number | null
  readonly max: number | null
}

export function computePercentiles(durations: readonly number[]): Percentiles {
  const at = (share: number): number | null => (durations.length === 0 ? null : percentile(durations, share))
  return { p50: at(0.5), p95: at(0.95), p99: at(0.99), max: at(1) }
}

/**
 * Returns a percentile of `values`. `share` is a fraction: 0.95 gives the smallest value that is greater than
 * or equal to at least 95% of the values.
 */
export function percentile(values: readonly number[], share: number): number {
  const ascending = Float64Array.from(values).sort()
  return ascending[clamp(Math.ceil(share * values.length) - 1, 0, values.length - 1)] ?? Number.NaN
}
