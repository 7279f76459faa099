/** Says which registrar makes an election's voting codes, so that all desks agree. */

import { equalBytes } from '../../../../core/base/bytes.ts'
import { findFixedMaker } from '../../../office/acts/roll/checks.ts'
import type { GroupSelection, SignedRoll } from '../../../office/network/queries/selection.ts'
import { type ElectionSnapshot, isOwnKey } from '../tasks/task.ts'

/** Whether the published draft names the maker, so that the ledger takes no other registrar's roll. */
export function namesMaker(election: GroupSelection): boolean {
  return election.slowest?.terms.maker === true
}

/** Whether another registrar must make the codes, and this desk cannot take over. */
export function hasOtherMaker(snapshot: ElectionSnapshot): boolean {
  const maker = snapshot.slowest && findFixedMaker(snapshot.slowest)
  return maker !== undefined && !isOwnKey(snapshot, maker)
}

/**
 * Returns the key of the registrar who makes the codes; undefined until the election is published. That is the
 * draft's first registrar, unless another one may publish a roll and has done so, or has the codes that a
 * copy keeps.
 */
export function makerOf(snapshot: ElectionSnapshot): Uint8Array | undefined {
  const { slowest, rolls, originalMaker } = snapshot
  return slowest && (findFixedMaker(slowest) ?? rolls[0]?.publisher ?? originalMaker ?? slowest.registrars[0])
}

/** Whether other registrars can compare a roll. A named maker must have signed it, and still hold office. */
export function isOffered(
  snapshot: ElectionSnapshot,
  { isComplete, signers, publisher }: SignedRoll,
): boolean {
  if (!namesMaker(snapshot) || snapshot.acceptedRoll !== undefined) return isComplete
  const hasLeft = snapshot.vacancies?.some(
    ({ office, leaving }) => office === 'registrar' && equalBytes(leaving, publisher),
  )
  return isComplete && signers.length > 0 && !hasLeft
}
