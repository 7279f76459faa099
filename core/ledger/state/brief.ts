/**
 * Sums an election up for code that walks through all elections. After a start, a node decodes the record of
 * an ended election only when it is read (loading/start-cache.ts), and such a walk would read them all.
 */
import { exchangeIn } from '../../election/exchange/exchange.ts'
import { closingOf } from '../record/course.ts'
import { disposalDueAt, isDisposed } from '../record/disposal.ts'
import { measureElectionQuotaCost } from '../record/quota-usage.ts'
import { type ElectionStatus, statusOf } from '../record/status.ts'
import type { ElectionRecord } from '../types.ts'
import type { ElectionEntry } from './election-state.ts'

export interface ElectionBrief extends Pick<ElectionRecord, 'administrator' | 'phase' | 'ballots' | 'voted'> {
  readonly uuid: string
  readonly status: ElectionStatus
  /** The time of its declaration or cancellation, or else of its closing. */
  readonly endsAt: number
  readonly isExchange: boolean
  /** Its size; see record/quota-usage.ts. */
  readonly places: number
  readonly hasFiles: boolean
  /** The time at which its scheduled disposal is due, or 0. */
  readonly disposalAt: number
  readonly isDisposed: boolean
}

const briefs = new WeakMap<ElectionEntry, ElectionBrief>()

export function summariseElection(entry: ElectionEntry): ElectionBrief {
  const known = briefs.get(entry)
  if (known !== undefined) return known

  const { record } = entry
  const { draft, administrator, phase, ballots, voted, ending, course } = record
  return {
    uuid: draft.uuid,
    administrator,
    phase,
    ballots,
    voted,
    status: statusOf(record),
    endsAt: ending?.declaration?.time ?? course?.cancelledAt ?? closingOf(record),
    isExchange: exchangeIn(draft.questions) !== undefined,
    places: measureElectionQuotaCost(record),
    hasFiles: record.pieces !== undefined,
    disposalAt: disposalDueAt(record) ?? 0,
    isDisposed: isDisposed(record),
  }
}

/** Makes an evicted election that calls `decode` for its record or its ceremony when that is first read. */
export function createLazilyDecodedElection(
  index: number,
  brief: ElectionBrief,
  decode: { readonly [K in 'record' | 'ceremony']: () => ElectionEntry[K] },
): ElectionEntry {
  let record: ElectionRecord | undefined
  let ceremony: ElectionEntry['ceremony'] | undefined
  // These getters are the object's own, so that a changed copy gets their values.
  const entry: ElectionEntry = {
    index,
    rolls: [],
    get record() {
      record ??= decode.record()
      return record
    },
    get ceremony() {
      ceremony ??= decode.ceremony()
      return ceremony
    },
  }
  briefs.set(entry, brief)
  return entry
}
