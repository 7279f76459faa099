/**
 * Collects the signatures under the strike of one voter, from protocol version 5 on. Each voter's strike is a
 * request of its own, because the registrars' lists differ. The signatures are kept with the voter's
 * credential (paper.ts) or ticket (tickets.ts). The record only counts the waiting strikes, so it stays
 * small.
 *
 * A waiting strike lapses four days after its first signature, and its signatures are then void. But its
 * voter may have voted on paper, so the record counts it until it is made or retracted.
 */

import { addTo } from '../../base/collections.ts'
import { MAX_REQUEST_MS, STRIKE_LAPSE_STEP_MS } from '../limits.ts'
import { anyRegistrarSeatOf, successionsOf } from '../record/registrars.ts'
import type { ElectionState } from '../state/election-state.ts'
import { withRegistrarRequests } from '../state/update.ts'
import { countBits } from '../trees/list-nodes.ts'
import type { ElectionRecord, Requests, WaitingStrike } from '../types.ts'

/** The group in which a record counts all strikes that have lapsed. */
const LAPSED = 0

/** A registrar's signature under a list of voters, or its retraction. */
export interface StrikeSigner {
  readonly seat: number
  readonly isRetraction: boolean
  /** The seats whose keys are removed. Their signatures do not count. */
  readonly vacant: readonly number[]
  readonly time: number
}

/** A voter's strike after a signature or retraction. */
export interface SignedStrike {
  readonly seats: number
  readonly isMade: boolean
  /** Absent if the strike is made, or has no signature left. */
  readonly waiting?: WaitingStrike
}

export function isSeatInMask(seats: number, seat: number): boolean {
  return (seats & (1 << seat)) !== 0
}

/** Returns the seats whose signatures under a waiting strike still hold, or can be retracted. */
function computeSignerMask(
  record: ElectionRecord,
  waiting: WaitingStrike | undefined,
  by: StrikeSigner,
): number {
  if (waiting === undefined || (by.time >= waiting.lapsesAt && !by.isRetraction)) return 0

  const laterSuccessions = successionsOf(record).slice(waiting.successions)
  const passedOn = laterSuccessions
    .filter(({ office }) => office === 'registrar')
    .map((succession) => anyRegistrarSeatOf(record, succession.joining))
  return [...passedOn, ...by.vacant].reduce((seats, seat) => seats & ~(1 << seat), waiting.seats) >>> 0
}

/** Adds or takes back a signature. Returns undefined if that changes nothing. */
export function applyStrikeSignature(
  record: ElectionRecord,
  before: WaitingStrike | undefined,
  by: StrikeSigner,
): SignedStrike | undefined {
  const valid = computeSignerMask(record, before, by)
  if (isSeatInMask(valid, by.seat) !== by.isRetraction) return undefined

  const seats = (valid ^ (1 << by.seat)) >>> 0
  const isMade = countBits(seats) >= record.draft.registrarThreshold
  if (isMade || seats === 0) return { seats, isMade }

  const newLapse = Math.ceil((by.time + MAX_REQUEST_MS) / STRIKE_LAPSE_STEP_MS) * STRIKE_LAPSE_STEP_MS
  const lapsesAt = valid === 0 ? newLapse : before!.lapsesAt
  return { seats, isMade, waiting: { seats, lapsesAt, successions: successionsOf(record).length } }
}

/** Updates the record's numbers of waiting strikes, after the strike of one voter has changed. */
export function updateLapseCounts(
  election: ElectionState,
  before: WaitingStrike | undefined,
  after: WaitingStrike | undefined,
): ElectionState {
  if (before?.lapsesAt === after?.lapsesAt) return election

  return withRegistrarRequests(election, ({ strikes }) => {
    const groupOf = ({ lapsesAt }: WaitingStrike): number =>
      strikes.some((group) => group.lapsesAt === lapsesAt) ? lapsesAt : LAPSED
    const removed = before === undefined ? [] : [{ lapsesAt: groupOf(before), voters: -1 }]
    const added = after === undefined ? [] : [{ lapsesAt: after.lapsesAt, voters: 1 }]
    return { strikes: sumLapseCounts([...strikes, ...removed, ...added]) }
  })
}

/** Moves the strikes that have lapsed by `time` into their group. Returns the same list if there are none. */
export function mergeLapsedStrikeCounts(strikes: Requests['strikes'], time: number): Requests['strikes'] {
  if (strikes.every(({ lapsesAt }) => lapsesAt === LAPSED || time < lapsesAt)) return strikes
  return sumLapseCounts(
    strikes.map((group) => (time < group.lapsesAt ? group : { ...group, lapsesAt: LAPSED })),
  )
}

function sumLapseCounts(strikes: Requests['strikes']): Requests['strikes'] {
  const counts = new Map<number, number>()
  for (const { lapsesAt, voters } of strikes) addTo(counts, lapsesAt, voters)

  const nonEmpty = [...counts].filter(([, voters]) => voters > 0).sort(([a], [b]) => a - b)
  return nonEmpty.map(([lapsesAt, voters]) => ({ lapsesAt, voters }))
}
