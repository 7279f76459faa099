/** Says which registrar makes an election's voting codes, so that all desks agree. */

import { equalBytes } from '../../../../core/base/bytes.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { buildCurrentDraft, printerOf } from '../../../../core/ledger/record/registrars.ts'
import { type GroupSelection, provisionsIn, type SignedRoll } from '../members.ts'
import { type ElectionSnapshot, isOwnKey } from '../tasks/task.ts'

/** Whether the published draft names the maker, so that the ledger takes no other registrar's roll. */
export function namesMaker(election: GroupSelection): boolean {
  return provisionsIn(election).maker === true
}

/** Returns the only registrar that can make the codes; undefined if any registrar can. */
function fixedMakerOf({ slowest }: ElectionSnapshot): Uint8Array | undefined {
  if (slowest === undefined) return undefined
  // Only the first registrar can publish the return key, whose secret lies with the codes.
  const { maker, returnCodes } = provisionsOf(slowest.record)
  return (maker ?? returnCodes) && printerOf(buildCurrentDraft(slowest.record))
}

/** Whether another registrar must make the codes, and this desk cannot take over. */
export function hasOtherMaker(snapshot: ElectionSnapshot): boolean {
  const maker = fixedMakerOf(snapshot)
  return maker !== undefined && !isOwnKey(snapshot, maker)
}

/**
 * Returns the key of the registrar who makes the codes; undefined until the election is published. That is the
 * draft's first registrar, unless another one may publish a roll and has done so, or has the codes that a
 * copy keeps.
 */
export function makerOf(snapshot: ElectionSnapshot): Uint8Array | undefined {
  const { slowest, rolls, originalMaker } = snapshot
  if (slowest === undefined) return undefined
  const first = printerOf(buildCurrentDraft(slowest.record))
  return fixedMakerOf(snapshot) ?? rolls[0]?.publisher ?? originalMaker ?? first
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
