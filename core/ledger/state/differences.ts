/**
 * Finds the elections that blocks have changed, for clients that wait for a change. No rule depends on it.
 */
import { formatStatusKey } from '../record/status.ts'
import { isOnlyTurnoutChanged } from '../record/turnout.ts'
import { elementAt, findChangedIndexes } from '../trees/vector.ts'
import type { ElectionRecord } from '../types.ts'
import type { State } from './state.ts'

export interface ChangedElection {
  readonly uuid: string
  readonly index: number
  readonly isOnlyTurnout: boolean
  /** Whether the election is new, or has another `formatStatusKey`. */
  readonly isCourseChanged: boolean
}

/** Returns the elections that differ between a state and a later state that was made from it. */
export function findChangedElections(before: State, after: State): readonly ChangedElection[] {
  const [oldElections, newElections] = [before.inside.elections, after.inside.elections]
  return findChangedIndexes(oldElections, newElections).flatMap((index) => {
    const { record } = elementAt(newElections, index)
    const old = index < oldElections.length ? elementAt(oldElections, index).record : undefined
    // An eviction changes the entry, but not the record.
    if (old === record) return []
    return {
      uuid: record.draft.uuid,
      index,
      isOnlyTurnout: old !== undefined && isOnlyTurnoutChanged(old, record),
      isCourseChanged: old === undefined || hasScheduleChanged(old, record),
    }
  })
}

function hasScheduleChanged(before: ElectionRecord, after: ElectionRecord): boolean {
  // Ballots keep all the fields from which the text is made.
  const fields = ['phase', 'course', 'ending', 'roll'] as const
  return (
    fields.some((name) => before[name] !== after[name]) && formatStatusKey(before) !== formatStatusKey(after)
  )
}
