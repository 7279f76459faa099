/** Updates the parts of an election that several kinds of transaction change. */
import { present } from '../../base/present.ts'
import { withReasonText } from '../record/ending-ssz.ts'
import { isCancelledAfterCount } from '../record/status.ts'
import { ZERO_ROOT } from '../trees/merkle.ts'
import type {
  Changes,
  Course,
  Disposal,
  ElectionRecord,
  Ending,
  PlanChange,
  Reconciliation,
  Requests,
  Safeguards,
  Secrecy,
  WholeAct,
} from '../types.ts'
import { type ElectionEntry, type ElectionState, withElectionRecordFields } from './election-state.ts'
import { type ChangeLog, encodeRollChunkDbKey } from './image.ts'
import type { PendingRoll } from './pending-roll.ts'

export function planChangesOrEmpty({ draft, changes }: ElectionRecord): Changes {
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

export function withPlanChanges<E extends ElectionEntry>(
  election: E,
  update: (before: Changes) => Partial<Changes>,
): E {
  const before = planChangesOrEmpty(election.record)
  return withElectionRecordFields(election, { changes: { ...before, ...update(before) } })
}

/** Sets fields of the election's course. The value undefined removes a field. */
export function withElectionCourseFields<E extends ElectionEntry>(
  election: E,
  fields: { readonly [K in keyof Course]?: Course[K] | undefined },
): E {
  return withElectionRecordFields(election, { course: present({ ...election.record.course, ...fields }) })
}

/** Sets fields of the election's ending, if it has one. The value undefined removes a field. */
export function withElectionEndingFields<E extends ElectionEntry>(
  election: E,
  fields: { readonly [K in keyof Ending]?: Ending[K] | undefined },
): E {
  const { record } = election
  if (record.ending === undefined) return election
  const ending = present({ ...record.ending, ...fields }) as Ending
  return { ...election, record: withReasonText({ ...record, ending }) }
}

/** Changes an election's reconciliation. Returns the same object if the election has none. */
export function withReconciliation<E extends ElectionEntry>(
  election: E,
  update: (before: Reconciliation) => Partial<Reconciliation>,
): E {
  const before = election.record.reconciliation
  return before
    ? withElectionRecordFields(election, { reconciliation: { ...before, ...update(before) } })
    : election
}

/** Changes an election's `secrecy`, if it has one. The value undefined removes a field. */
export function withSecrecy<E extends ElectionEntry>(
  election: E,
  update: (before: Secrecy) => { readonly [K in keyof Secrecy]?: Secrecy[K] | undefined },
): E {
  const before = election.record.secrecy
  if (before === undefined) return election
  return withElectionRecordFields(election, { secrecy: present({ ...before, ...update(before) }) as Secrecy })
}

/** Changes an election's `disposal`. The value undefined removes a field. */
export function withDisposal<E extends ElectionEntry>(
  election: E,
  update: (before: Disposal) => { readonly [K in keyof Disposal]?: Disposal[K] | undefined },
): E {
  const before = election.record.disposal ?? { signatures: [], holds: [] }
  return withElectionRecordFields(election, {
    disposal: present({ ...before, ...update(before) }) as Disposal,
  })
}

/** Adds to the weight of the struck-off voters. */
export function withStruckWeightAdded(election: ElectionState, weight: bigint): ElectionState {
  return withReconciliation(election, ({ struckWeight }) => ({ struckWeight: struckWeight + weight }))
}

/** Notes an act that bears on which ballots count or how. An earlier release no longer holds. */
export function bumpRevision<E extends ElectionEntry>(election: E): E {
  // A voided result keeps the release that began its count.
  if (isCancelledAfterCount(election.record)) return election
  return withElectionEndingFields(election, {
    revision: (election.record.ending?.revision ?? 0) + 1,
    release: undefined,
  })
}

export function registrarRequestsOrEmpty({ draft, requests }: ElectionRecord): Requests {
  return (
    requests ?? {
      waiting: [],
      spent: [],
      strikes: [],
      strikeSteps: draft.registrars.map(() => 0),
      successions: [],
    }
  )
}

export function withRegistrarRequests<E extends ElectionEntry>(
  election: E,
  update: (before: Requests) => Partial<Requests>,
): E {
  const before = registrarRequestsOrEmpty(election.record)
  return withElectionRecordFields(election, { requests: { ...before, ...update(before) } })
}

/** Drops the waiting requests for such acts, so that they take no further signature. */
export function dropMatchingRequests(
  election: ElectionState,
  isOutdated: (act: WholeAct) => boolean,
): ElectionState {
  const dropped = registrarRequestsOrEmpty(election.record).waiting.filter(({ act }) => isOutdated(act))
  if (dropped.length === 0) return election

  return withRegistrarRequests(election, ({ waiting, spent }) => ({
    waiting: waiting.filter((request) => !dropped.includes(request)),
    spent: [...spent, ...dropped.map(({ id, expiresAt }) => ({ id, expiresAt }))],
  }))
}

/**
 * Voids the signatures under all waiting requests of these kinds, because their signers meant another
 * situation. Otherwise one registrar could undo an extension by completing an old request to close.
 */
export function voidRequestSignatures(
  election: ElectionState,
  kinds: readonly PlanChange['kind'][],
): ElectionState {
  const isVoid = (kind: string): boolean => kinds.some((voidKind) => voidKind === kind)
  const { ending, requests } = election.record
  if (ending === undefined)
    return withPlanChanges(election, ({ pending }) => ({
      pending: pending.map((entry) =>
        isVoid(entry.request.change.kind) ? { ...entry, retracted: entry.signers } : entry,
      ),
    }))

  if (requests === undefined) return election
  return withRegistrarRequests(election, ({ waiting }) => ({
    waiting: waiting.map((entry) =>
      isVoid(entry.act.kind) ? { ...entry, retracted: entry.signers } : entry,
    ),
  }))
}

/** Changes an election's safeguards. Returns the same object if the election has none. */
export function withSafeguards<E extends ElectionEntry>(
  election: E,
  change: (before: Safeguards) => Partial<Safeguards>,
): E {
  const before = election.record.safeguards
  return before === undefined
    ? election
    : withElectionRecordFields(election, { safeguards: { ...before, ...change(before) } })
}

/**
 * Stores the proof of a trustee's decryption factors in the election's record, so that clients and auditors
 * can verify the proof.
 */
export function withFactorProof(
  election: ElectionState,
  owner: number,
  proof: Uint8Array | undefined,
): ElectionState {
  if (proof === undefined) return election
  return withSafeguards(election, ({ factorProofs }) => ({
    factorProofs: [...factorProofs, { owner, proof }],
  }))
}

/** Removes the stored chunks of a roll that will never be accepted. */
export function removeStoredRollChunks(election: ElectionEntry, roll: PendingRoll, log: ChangeLog): void {
  for (const index of roll.chunks.keys())
    log.remove(encodeRollChunkDbKey(election.index, roll.registrar, index))
}

/** Drops all rolls that are not accepted. */
export function dropPendingRolls<E extends ElectionEntry>(election: E, log: ChangeLog): E {
  for (const roll of election.rolls) removeStoredRollChunks(election, roll, log)
  return { ...election, rolls: [] }
}
