/**
 * Measures the size of an election in a unit called *places*, and counts the places that each administrator
 * has used. `draft-quota.ts` enforces the limits.
 */

import { toHex, utf8 } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { present } from '../../base/present.ts'
import { countDigits } from '../../election/budgets/limit-statement.ts'
import { choiceCount } from '../../election/setup/questions.ts'
import type { ElectionRecord } from '../types.ts'
import { provedLimitsOf } from './ballot-limits.ts'
import { memoizeByDraft, type WithCompanion } from './companion.ts'
import { draftCodec } from './record.ts'
import { allTrustees } from './trustees.ts'

/** The parts of a record that decide its size. */
export type SizedRecord = WithCompanion & Pick<ElectionRecord, 'pieces'>

/**
 * Measures an election in places: one, and more for files and a large draft, companion, tally, limit proof or ceremony.
 */
export function measureElectionQuotaCost(election: SizedRecord): number {
  return memoryCostOf(election) + (election.pieces?.own ?? 0)
}

const memoryCostOf = memoizeByDraft(({ draft, companion }) => {
  const bytes = draftCodec.encode(draft).length + utf8(companion ?? '').length
  const choices =
    sumOf(draft.questions, choiceCount) + countDigits(provedLimitsOf({ draft, ...present({ companion }) }))
  const coefficients = draft.trustees.length * draft.trusteeThreshold
  const parts = [bytes / 4096, choices / 16, allTrustees(draft).length / 8, coefficients / 256]
  return 1 + sumOf(parts, Math.floor)
})

/**
 * Maps each administrator's key, in hexadecimal, to the total size in places of all the elections that it has
 * ever drafted.
 */
export type QuotaUsage = ReadonlyMap<string, number>

/** Adds the size of a new election to its administrator's total. */
export function addQuotaUsage(
  used: QuotaUsage,
  { administrator, places }: { readonly administrator: Uint8Array; readonly places: number },
): QuotaUsage {
  const key = toHex(administrator)
  return new Map(used).set(key, (used.get(key) ?? 0) + places)
}
