/**
 * Verifies the proofs in key ceremony transactions that have passed their checks. Each function describes the
 * fault, or returns undefined. The outcome depends only on the transaction and on earlier steps of the same
 * attempt. These can no longer change, so nodes may cache the outcome.
 *
 * The ledger cannot check a share, because only the share's recipient can decrypt it. Instead, the ledger
 * checks all public data, and decides who is at fault when a recipient complains about a share.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { encodePoint, type Point } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import { decodeTrusteeCertificate, verifyCertificate } from '../../election/dkg/certificate.ts'
import { coefficientBytes, combinedCoefficients } from '../../election/dkg/coefficients.ts'
import { decodeComplaint, judgeComplaint as judgeDispute } from '../../election/dkg/complaint.ts'
import { decodeMemberKey, verifyMemberKey } from '../../election/dkg/member-key.ts'
import { decodePublicPolynomial, verifyPublicPolynomial } from '../../election/dkg/polynomial.ts'
import { decodeShare } from '../../election/dkg/share.ts'
import { decodeTrusteeKey, verifyTrusteeKey } from '../../election/dkg/trustee-keys.ts'
import { TRUSTEES_DEPTH } from '../limits.ts'
import { certificateOf, polynomialOf, trusteePlace } from '../record/trustees.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { CeremonyAct, TransactionOf } from '../transactions/transaction.ts'
import { isProvedInList } from '../trees/merkle.ts'
import type { Ceremony, CeremonyFault, CeremonyMember } from '../types.ts'
import { commitmentTo, contextOf, memberNumber } from './ceremony.ts'

/** Returns the place of a checked transaction's author among the trustees. */
export function authorTrusteeIndexOf({ record }: ElectionState, { trustee }: CeremonyAct): number {
  const place = trusteePlace(record.draft, trustee)
  assert(place !== undefined, 'a checked step of a ceremony is by a trustee')
  return place
}

/** Returns the number of a checked transaction's author among the members, from 0. */
function authorMemberIndexOf(election: ElectionState, act: CeremonyAct): number {
  const number = memberNumber(election.ceremony, authorTrusteeIndexOf(election, act))
  assert(number !== undefined, 'a checked step of a ceremony is by a member')
  return number
}

function ceremonyMemberAt({ members }: Ceremony, number: number): CeremonyMember {
  const member = members[number]
  assert(member !== undefined, 'a checked step of a ceremony is by a member')
  return member
}

/** Verifies that a certificate is signed with its own key. */
export function findTrusteeCertificateError(
  election: ElectionState,
  act: TransactionOf<'ceremonyCertificate'>,
): string | undefined {
  const decoded = decodeTrusteeCertificate(act.certificate)
  if (!decoded.ok) return decoded.error.detail

  const context = contextOf(election.record.draft, election.ceremony)
  return verifyCertificate(context, authorMemberIndexOf(election, act) + 1, decoded.value)
    ? undefined
    : 'the certificate is not signed by its own key for this attempt and number'
}

/** Verifies that a dealing opens its commitment, has a valid polynomial, and has well-formed shares. */
export function findDealingError(
  election: ElectionState,
  act: TransactionOf<'ceremonyDealing'>,
  networkId: Uint8Array,
): string | undefined {
  const { record, ceremony } = election
  const number = authorMemberIndexOf(election, act)
  const polynomial = decodePublicPolynomial(act.polynomial)
  if (!polynomial.ok) return polynomial.error.detail

  const { commitment } = ceremonyMemberAt(ceremony, number)
  const points = coefficientBytes(polynomial.value.coefficients)
  const opened = commitmentTo({ ...act, networkId }, points)
  if (commitment === undefined || !equalBytes(commitment, opened))
    return `the coefficients are not those it committed to (they give ${toHex(opened)})`

  const certificates = ceremony.members.map(certificateOf)
  const dealer = { context: contextOf(record.draft, ceremony), certificates, index: number + 1 }
  const verified = verifyPublicPolynomial(dealer, polynomial.value)
  if (!verified.ok) return verified.error.detail

  for (const [i, share] of act.shares.entries()) {
    const decoded = decodeShare(share)
    if (!decoded.ok) return `the share of member ${i + 1}: ${decoded.error.detail}`
  }
  return undefined
}

/** Verifies that a mandatory trustee knows its private key, and has committed to the public one. */
export function findMandatoryKeyError(
  election: ElectionState,
  act: TransactionOf<'trusteeKey'>,
  networkId: Uint8Array,
): string | undefined {
  const commitment = election.ceremony.mandatory[authorTrusteeIndexOf(election, act)]?.commitment
  assert(commitment !== undefined, 'a trustee commits to its key before it reveals the key')

  const key = decodeTrusteeKey(act.key)
  if (!key.ok) return key.error.detail
  if (!verifyTrusteeKey(key.value))
    return 'neutral, or the proof that the trustee knows the private key is wrong'

  const opened = commitmentTo({ ...act, networkId }, encodePoint(key.value.publicKey))
  return equalBytes(commitment, opened) ? undefined : 'not the key that it committed to'
}

/** Verifies that a member's public key share follows from all dealings. */
export function findKeyShareError(
  election: ElectionState,
  act: TransactionOf<'ceremonyKey'>,
): string | undefined {
  const { ceremony } = election
  const number = authorMemberIndexOf(election, act)
  const decoded = decodeMemberKey(act.key)
  if (!decoded.ok) return decoded.error.detail

  const certificate = certificateOf(ceremonyMemberAt(ceremony, number))
  const member = { certificate, index: number + 1, combined: combineCoefficients(ceremony) }
  const verified = verifyMemberKey(member, decoded.value)
  return verified.ok ? undefined : verified.error.detail
}

/** Verifies a complaint. It is valid even if it proves that the accuser, not the dealer, is at fault. */
export function findComplaintError(
  election: ElectionState,
  act: TransactionOf<'ceremonyComplaint'>,
): string | undefined {
  const { ceremony } = election
  const number = authorMemberIndexOf(election, act)
  const dealing = ceremony.members[memberNumber(ceremony, act.dealer) ?? -1]?.dealing
  assert(dealing !== undefined, 'every member has dealt before complaints')
  if (!isProvedInList(dealing.sharesRoot, TRUSTEES_DEPTH, number, sha256(act.share), act.branch))
    return 'this is not the share that the dealer has dealt to it'

  const culprit = judgeComplaint(election, act, number)
  return culprit === 'proof-invalid' || culprit === undefined
    ? 'the proof of what it received is wrong'
    : undefined
}

/** Caches the results of `combineCoefficients`, keyed by the first member's dealing. */
const combinedCache = new WeakMap<
  object,
  { readonly dealings: readonly unknown[]; readonly points: readonly Point[] }
>()

/**
 * Multiplies the members' coefficients, separately for each power of the polynomial. The public key shares
 * are computed from these products.
 */
function combineCoefficients({ members }: Ceremony): readonly Point[] {
  const dealings = members.map(({ dealing }) => dealing)
  const [first] = dealings
  assert(first !== undefined, 'every member has dealt')

  const cached = combinedCache.get(first)
  if (cached?.dealings.every((dealing, i) => dealing === dealings[i])) return cached.points

  const points = combinedCoefficients(members.map((member) => polynomialOf(member).coefficients))
  combinedCache.set(first, { dealings, points })
  return points
}

function judgeComplaint(
  { ceremony }: ElectionState,
  { dealer: place, share, complaint }: TransactionOf<'ceremonyComplaint'>,
  number: number,
): 'dealer' | 'complainer' | 'proof-invalid' | undefined {
  const dealer = ceremony.members[memberNumber(ceremony, place) ?? -1]
  const [encrypted, proof] = [decodeShare(share), decodeComplaint(complaint)]
  if (dealer === undefined || !encrypted.ok || !proof.ok) return undefined

  const dispute = {
    dealer: certificateOf(dealer),
    recipient: certificateOf(ceremonyMemberAt(ceremony, number)),
    index: number + 1,
    coefficients: polynomialOf(dealer).coefficients,
  }
  return judgeDispute(dispute, encrypted.value, proof.value)
}

/** Returns the fault that a verified complaint proves (T18). */
export function deriveFaultFromComplaint(
  election: ElectionState,
  transaction: TransactionOf<'ceremonyComplaint'>,
): CeremonyFault {
  const accuser = authorTrusteeIndexOf(election, transaction)
  const number = authorMemberIndexOf(election, transaction)
  const { attempt } = election.ceremony
  return judgeComplaint(election, transaction, number) === 'dealer'
    ? { place: transaction.dealer, attempt, kind: 'bad-share', other: accuser }
    : { place: accuser, attempt, kind: 'false-complaint', other: transaction.dealer }
}
