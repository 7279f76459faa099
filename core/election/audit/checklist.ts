/**
 * Defines the numbers and names of the audit's checks, and collects the results for each check. The meaning
 * of a check number never changes.
 */

import { getOrInsert } from '../../base/collections.ts'
import type { Result } from '../../base/result.ts'
import { listText } from '../../base/text.ts'
import { MAX_AUDIT_FAILURES } from '../limits.ts'
import type { AuditCheck } from './report.ts'

export const AUDIT_CHECKS = {
  A01: 'the archive is a plain tar with a good header',
  A02: 'every file is named by the hash of its content',
  A03: 'every event is well formed',
  A04: 'the events form one chain',
  A05: 'the events come in the right order',
  A06: 'every data file is referred to once, by a later event',
  A07: 'the election is well formed',
  A08: 'the roll is sorted and its credentials are good',
  A09: "the trustees' keys and proofs are good",
  A10: "the election key is the product of the trustees' keys",
  A11: 'every ballot is well formed and made for this election',
  A12: "every ballot's credential is on the roll",
  A13: 'no ballot is cast twice',
  A14: "every ballot's signature and proofs are good",
  A15: 'the encrypted tally follows from the ballots',
  A16: "every partial decryption is a trustee's only one and its proofs are good",
  A17: 'enough trustees have decrypted',
  A18: 'the result follows from the tally and the decryptions',
  A19: "every shuffle is a trustee's only one and its proofs are good",
  A20: 'the ballots were shuffled before they were decrypted',
  A21: "every ballot keeps the budget's limits",
} as const

export type AuditCheckId = keyof typeof AUDIT_CHECKS

/** The checks that apply only to elections whose ballots are shuffled. */
const SHUFFLE_CHECKS: readonly AuditCheckId[] = ['A19', 'A20']

/** The checks that apply to every archive. */
export const CHECK_IDS: readonly AuditCheckId[] = (Object.keys(AUDIT_CHECKS) as AuditCheckId[]).filter(
  (id) => !SHUFFLE_CHECKS.includes(id) && id !== 'A21',
)

export interface AuditChecklist {
  fail(id: AuditCheckId, detail: string): void
  /** Returns a function that fails the check with a problem of this event. */
  failAt(id: AuditCheckId, event: { readonly place: string }): (problem: string) => void
  unchecked(id: AuditCheckId, why: string): void
  /** Adds a note to a check. The report shows the note only if the check passes. */
  note(id: AuditCheckId, detail: string): void
  /** Adds the shuffle checks (A19 and A20) to the report. */
  withShuffles(): void
  /** Adds the check of a budget's limits (A21) to the report. */
  withLimits(): void
  /**
   * Returns every check in order. A failing check appears once for each location where it fails, up to
   * MAX_AUDIT_FAILURES times.
   */
  checks(): readonly AuditCheck[]
}

export function createChecklist(): AuditChecklist {
  const failures = new Map<AuditCheckId, { readonly details: string[]; count: number }>()
  const notes = new Map<AuditCheckId, readonly string[]>()
  const ids = new Set(CHECK_IDS)

  const fail = (id: AuditCheckId, detail: string): void => {
    const failed = getOrInsert(failures, id, () => ({ details: [], count: 0 }))
    failed.count += 1
    if (failed.details.length < MAX_AUDIT_FAILURES) failed.details.push(detail)
  }

  const listChecks = (id: AuditCheckId): readonly AuditCheck[] => {
    const name = AUDIT_CHECKS[id]
    const failed = failures.get(id)
    const note = notes.get(id)?.join('; ')
    if (failed === undefined) return [{ id, name, ok: true, ...(note === undefined ? {} : { detail: note }) }]
    const more = failed.count - failed.details.length
    const details = more === 0 ? failed.details : [...failed.details, `and ${more} more`]
    return details.map((detail) => ({ id, name, ok: false, detail }))
  }

  return {
    fail,
    failAt:
      (id, { place }) =>
      (problem) =>
        fail(id, `${place}: ${problem}`),
    unchecked: (id, why) => fail(id, `not checked: ${why}`),
    note: (id, detail) => notes.set(id, [...(notes.get(id) ?? []), detail]),
    withShuffles: () => {
      for (const id of SHUFFLE_CHECKS) ids.add(id)
    },
    withLimits: () => void ids.add('A21'),
    checks: () => [...ids].sort().flatMap(listChecks),
  }
}

/** Names trustees by their numbers, for the detail of a check. */
export function nameTrustees(owners: readonly number[]): string {
  return `${owners.length === 1 ? 'trustee' : 'trustees'} ${listText(owners.map(String))}`
}

/** Returns the value of a result. Reports a refusal to `fail`, and returns undefined then. */
export function valueOrFail<T>(
  result: Result<T, { readonly code: string; readonly detail: string }>,
  fail: (problem: string) => void,
): T | undefined {
  if (result.ok) return result.value
  fail(result.error.detail)
  return undefined
}
