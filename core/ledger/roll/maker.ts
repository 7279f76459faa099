/**
 * Defines the rules for a draft that names the *maker* of its codes, from protocol version 5 on.
 *
 *   M1  Only the maker's seat publishes a roll, so no other registrar can bring back a replaced roll or
 *       publish a changed copy. The maker can replace a roll that others have signed.
 *   M2  Each signature names the fingerprint of the sealed register. The maker signs first, and the others
 *       name the same spares and fingerprint. So no two signers can have different registers.
 *   M3  The others' signatures lapse with the maker's: if it replaces its roll, signs again, retracts its
 *       signature or hands over its seat. While its key is removed, no registrar can sign.
 *
 * The ledger never sees a register. Each signer's software computes the fingerprint from the register that
 * it has compared. These rules do not keep the maker from voting with the codes.
 *
 * By default, a draft names no maker. A named maker who is absent would stop the election, and naming one
 * rules out choosing log-ins after the draft.
 */
import { equalBytes } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { hasSignedSpares } from '../changes/spares.ts'
import { PASSED } from '../checks.ts'
import { findNamedCodeMaker, isNamedCodeMaker, lacksMakerSignature } from '../record/maker.ts'
import { isRemovedFromOffice } from '../state/offices.ts'
import type { CheckContext } from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { ElectionRecord } from '../types.ts'

/** The way on if the maker cannot publish a roll. A cancellation could need the maker's own signature. */
export const WITHOUT_MAKER =
  'the administrator must withdraw the draft, and name another maker in a corrected copy or a new draft'

/** Checks that a registrar may publish a roll [M1]. */
export function checkRollPublisher(record: ElectionRecord, registrar: Uint8Array): Checked {
  return findNamedCodeMaker(record) === undefined || isNamedCodeMaker(record, registrar)
    ? PASSED
    : refuse('roll-invalid', `only the maker of the codes publishes a roll; if it cannot, ${WITHOUT_MAKER}`)
}

/** Checks the fingerprint of a signature under a complete roll [M2]. */
export function checkRegisterFingerprint(
  record: ElectionRecord,
  { registrar, spares, fingerprint }: TransactionOf<'rollSignature'>,
  { state }: CheckContext,
): Checked {
  const maker = findNamedCodeMaker(record)
  if (maker === undefined)
    return fingerprint === undefined
      ? PASSED
      : refuse('roll-invalid', 'the draft names no maker, so a signature names no register')

  if (fingerprint === undefined)
    return refuse('roll-invalid', 'the draft names a maker, so a signature must name the sealed register')
  if (equalBytes(registrar, maker)) return PASSED

  if (lacksMakerSignature(record)) return refuse('roll-invalid', 'the maker of the codes must sign first')
  if (isRemovedFromOffice(state, 'registrar', maker))
    return refuse('roll-invalid', "the validators have removed the maker's key; its seat needs a successor")
  return hasSignedSpares(record, maker, spares, fingerprint)
    ? PASSED
    : refuse('roll-invalid', 'the maker of the codes has signed another register or other spare codes')
}
