/**
 * Finds out whether one institution alone has kept the network's record, from the certified validators.
 *
 * Remaining risks (docs/security/risks.md):
 * - A sole validator can forge a history in which it was not alone, and so remove the warning. Validators
 *   that join later accept a forged history.
 */

import { type Amendment, amendedAt } from '../../core/ledger/state/amendments.ts'
import type { ElectionRecord, Genesis } from '../../core/ledger/types.ts'
import type { LonePeriod } from '../types.ts'

/** Returns undefined if every block up to `height` had several validators. */
export function findLonePeriod(
  genesis: Genesis,
  amendments: readonly Amendment[],
  height: number,
): LonePeriod | undefined {
  const changes = amendments.map(({ measure }) => measure.from).filter((from) => from <= height)
  let period: LonePeriod | undefined
  for (const from of [0, ...changes]) {
    const { validators } = amendedAt(genesis, amendments, from)
    if (validators.length === 1) period = { name: validators[0]!.name }
    else if (period !== undefined) period = { endHeight: from, ...period }
  }
  return period
}

/** Returns the validator that is alone now, or was alone at some time since the election opened. */
export function loneValidatorOf(
  { draft, course }: Pick<ElectionRecord, 'draft' | 'course'>,
  period: LonePeriod | undefined,
): string | undefined {
  if (period?.endTime === undefined) return period?.name
  const hadOpened = course?.awaitsOpening !== true && (course?.openedAt ?? draft.opensAt) <= period.endTime
  return hadOpened ? period.name : undefined
}
