/** Says which registrar a draft names as the maker of its codes. roll/maker.ts has the rules. */
import { equalBytes } from '../../base/bytes.ts'
import type { ElectionRecord } from '../types.ts'
import type { WithCompanion } from './companion.ts'
import { provisionsOf } from './course.ts'
import { registrarsOf } from './registrars.ts'

type Seated = WithCompanion & Pick<ElectionRecord, 'requests'>

/** The maker has the printer's seat, because the secret of any return codes lies with the codes. */
export const MAKER_SEAT = 0

/** Returns the key that holds the maker's seat now; undefined if the draft names no maker. */
export function findNamedCodeMaker(election: Seated): Uint8Array | undefined {
  return provisionsOf(election).maker && registrarsOf(election)[MAKER_SEAT]
}

export function isNamedCodeMaker(election: Seated, registrar: Uint8Array): boolean {
  const maker = findNamedCodeMaker(election)
  return maker !== undefined && equalBytes(maker, registrar)
}

/** Whether the draft names a maker whose signature stands under no roll, so that no other can sign. */
export function lacksMakerSignature(record: ElectionRecord): boolean {
  if (!provisionsOf(record).maker || record.roll !== undefined) return false
  return !record.rolls.some(({ signers }) => signers.some((key) => isNamedCodeMaker(record, key)))
}
