/** Updates the two fields of a record that changes leave. A record has neither until it needs them. */
import { present } from '../../base/index.ts'
import { ZERO_ROOT } from '../proofs/merkle.ts'
import { type ElectionState, withRecord } from '../state/election-state.ts'
import type { Changes, Course, ElectionRecord, PlanChange } from '../types.ts'

export function changesOf({ draft, changes }: ElectionRecord): Changes {
  return (
    changes ?? {
      made: [],
      pending: [],
      acts: draft.registrars.map(() => 0),
      signedSpares: draft.registrars.map(() => ZERO_ROOT),
      unusedSpares: [],
      leftOut: 0,
      standstills: [],
      unlistedStandstills: 0,
    }
  )
}

export function withChanges(
  election: ElectionState,
  update: (before: Changes) => Partial<Changes>,
): ElectionState {
  const before = changesOf(election.record)
  return withRecord(election, { changes: { ...before, ...update(before) } })
}

/** Sets fields of the election's course. The value undefined removes a field. */
export function withCourse(
  election: ElectionState,
  fields: { readonly [K in keyof Course]?: Course[K] | undefined },
): ElectionState {
  return withRecord(election, { course: present({ ...election.record.course, ...fields }) })
}

/**
 * Voids the signatures under all waiting requests of these kinds, because their signers meant another
 * situation. Otherwise one registrar could undo an extension by completing an old request to close.
 */
export function withoutRequests(
  election: ElectionState,
  kinds: readonly PlanChange['kind'][],
): ElectionState {
  return withChanges(election, ({ pending }) => ({
    pending: pending.map((one) =>
      kinds.includes(one.request.change.kind) ? { ...one, retracted: one.signers } : one,
    ),
  }))
}
