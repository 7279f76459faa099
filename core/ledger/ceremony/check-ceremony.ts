/**
 * Runs the cheap checks on a key ceremony transaction. Its author, attempt and step must be right, and the
 * author must not have published this part before. `verify-ceremony.ts` verifies the proofs.
 */
import { ok, refuse, toHex } from '../../base/index.ts'
import { POINT_BYTES } from '../../crypto/index.ts'
import { allTrustees, trusteeName, trusteePlace } from '../elections/trustees.ts'
import { POLYNOMIAL_OVERHEAD_BYTES } from '../limits.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { Checked, Transaction, TransactionOf } from '../transactions/transaction.ts'
import type { CeremonyMember, CeremonyStep } from '../types.ts'
import { memberNumber } from './ceremony.ts'

export type CeremonyTransaction = Extract<Transaction, { readonly kind: 'trusteeKey' | `ceremony${string}` }>

/**
 * For each kind of transaction: its step, the part that it publishes, and what refusal messages call that
 * part.
 */
const STEP_OF: Readonly<
  Record<CeremonyTransaction['kind'], readonly [CeremonyStep, keyof Omit<CeremonyMember, 'place'>, string]>
> = {
  ceremonyCertificate: ['certificates', 'certificate', 'certificate'],
  ceremonyCommitment: ['commitments', 'commitment', 'commitment'],
  trusteeKey: ['dealings', 'key', 'key'],
  ceremonyDealing: ['dealings', 'dealing', 'dealing'],
  ceremonyKey: ['keys', 'key', 'key share'],
  ceremonyComplaint: ['keys', 'key', 'key share, and with it accepted all shares,'],
}

/**
 * Returns the zero-based member number of the trustee that sent a ceremony transaction. The transaction must
 * already have been checked.
 */
export function authorNumber({ record, ceremony }: ElectionState, trustee: Uint8Array): number | undefined {
  const place = trusteePlace(record.draft, trustee)
  return place === undefined ? undefined : memberNumber(ceremony, place)
}

/** Checks a ceremony transaction, but does not verify its proofs. The election must be in phase `draft`. */
export function checkCeremonyStep(election: ElectionState, transaction: CeremonyTransaction): Checked {
  const { record, ceremony } = election
  const { draft } = record
  const place = trusteePlace(draft, transaction.trustee)
  const isMandatory = place !== undefined && place < draft.mandatoryTrustees.length
  if (place === undefined || !mayDo(transaction, isMandatory)) {
    const role = transaction.kind === 'trusteeKey' ? 'mandatory trustee' : 'threshold trustee'
    return refuse('unknown-trustee', `the election has no ${role} with the key ${toHex(transaction.trustee)}`)
  }
  const number = memberNumber(ceremony, place)
  if (number === undefined && !isMandatory)
    return refuse('trustee-excluded', `${trusteeName(draft, place)} was left out of the ceremony`)
  if (transaction.attempt !== ceremony.attempt)
    return refuse(
      'wrong-attempt',
      `the ceremony is in attempt ${ceremony.attempt}, not ${transaction.attempt}`,
    )
  const [step, part, what] = STEP_OF[transaction.kind]
  if (step !== ceremony.step)
    return refuse('wrong-step', `the ceremony is at its step "${ceremony.step}", this belongs to "${step}"`)
  const member: Omit<CeremonyMember, 'place'> = ceremony.members[number ?? -1] ?? ceremony.mandatory[place]!
  if (member[part] !== undefined)
    return refuse('step-done', `${trusteeName(draft, place)} has published its ${what} already`)
  if (transaction.kind === 'ceremonyDealing') return checkDealing(election, transaction)
  return transaction.kind === 'ceremonyComplaint' ? checkAccused(election, transaction, place) : ok(undefined)
}

/**
 * Whether a trustee may send this kind of transaction. Mandatory trustees only commit to a key and reveal it.
 */
function mayDo({ kind }: CeremonyTransaction, isMandatory: boolean): boolean {
  return isMandatory ? kind === 'ceremonyCommitment' || kind === 'trusteeKey' : kind !== 'trusteeKey'
}

/** Checks the size of a dealing early, because verifying it costs a subgroup check for each point. */
function checkDealing(
  { record: { draft }, ceremony }: ElectionState,
  { polynomial, shares }: TransactionOf<'ceremonyDealing'>,
): Checked {
  const size = ceremony.members.length
  if (shares.length !== size) return refuse('ceremony-invalid', `${shares.length} shares for ${size} members`)
  const length = POLYNOMIAL_OVERHEAD_BYTES + POINT_BYTES * draft.trusteeThreshold
  return polynomial.length === length
    ? ok(undefined)
    : refuse('ceremony-invalid', `a polynomial of ${polynomial.length} bytes, not ${length}`)
}

function checkAccused(
  { record: { draft }, ceremony }: ElectionState,
  { dealer }: TransactionOf<'ceremonyComplaint'>,
  accuser: number,
): Checked {
  if (memberNumber(ceremony, dealer) === undefined)
    return refuse('ceremony-invalid', `place ${dealer} is not that of a member; complained of can be members`)
  return dealer === accuser
    ? refuse('ceremony-invalid', `${allTrustees(draft)[accuser]?.name ?? ''} complains of itself`)
    : ok(undefined)
}
