/**
 * Finds the elections that blocks have changed, for clients that wait for a change. No rule depends on it.
 */
import { courseText } from '../record/status.ts'
import { changedIndexes, elementAt } from '../trees/vector.ts'
import type { State } from './state.ts'

export interface ChangedElection {
  readonly uuid: string
  /** Whether the election is new, or has another `courseText`. */
  readonly isCourseChanged: boolean
}

/** Returns the elections that differ between a state and a later state that was made from it. */
export function changedElections(before: State, after: State): readonly ChangedElection[] {
  const [old, now] = [before.inside.elections, after.inside.elections]
  return changedIndexes(old, now).flatMap((index) => {
    const { record } = elementAt(now, index)
    const isNew = index >= old.length
    // An eviction changes the entry, but not the record.
    if (!isNew && elementAt(old, index).record === record) return []
    const isCourseChanged = isNew || courseText(elementAt(old, index).record) !== courseText(record)
    return { uuid: record.draft.uuid, isCourseChanged }
  })
}
