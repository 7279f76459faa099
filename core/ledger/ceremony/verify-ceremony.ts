/**
 * Verifies the proofs in key ceremony transactions. `check-ceremony.ts` must already have accepted the
 * transaction. The outcome depends only on the transaction and on what members published in earlier steps of
 * the same attempt. That earlier data can no longer change, so nodes may cache the outcome by the
 * transaction's id.
 *
 * The ledger cannot check a share, because only the share's recipient can decrypt it. Instead, the ledger
 * checks all public data, and decides who is at fault when a recipient complains about a share.
 */
import { assert, equalBytes, ok, refuse, toHex, unreachable } from '../../base/index.ts'
import { encodePoint, type Point, sha256 } from '../../crypto/index.ts'
import * as belenios from '../../election/index.ts'
import { certificateOf, polynomialOf, trusteeName, trusteePlace } from '../elections/trustees.ts'
import { TRUSTEES_DEPTH } from '../limits.ts'
import { isInList } from '../proofs/merkle.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { Ceremony, CeremonyFault } from '../types.ts'
import { commitmentTo, contextOf, memberNumber } from './ceremony.ts'
import { authorNumber, type CeremonyTransaction } from './check-ceremony.ts'

/** Verifies the proofs in a ceremony transaction. A refusal names the transaction's author (T19). */
export function verifyCeremonyStep(
  networkId: Uint8Array,
  election: ElectionState,
  transaction: CeremonyTransaction,
): Checked {
  if (transaction.kind === 'ceremonyCommitment') return ok(undefined)
  if (transaction.kind === 'trusteeKey') return verifyMandatoryKey(networkId, election, transaction)
  const number = authorNumber(election, transaction.trustee)
  assert(number !== undefined, 'a checked step of a ceremony is by a member')
  const { draft } = election.record
  const { members } = election.ceremony
  const invalid = (why: string): Checked => {
    const place = trusteePlace(draft, transaction.trustee) ?? 0
    return refuse('ceremony-invalid', `of ${trusteeName(draft, place)}: ${why}`)
  }
  const context = contextOf(draft, election.ceremony)
  const index = number + 1
  switch (transaction.kind) {
    case 'ceremonyCertificate': {
      const decoded = belenios.decodeTrusteeCertificate(transaction.certificate)
      if (!decoded.ok) return invalid(decoded.error.detail)
      return belenios.verifyCertificate(context, index, decoded.value)
        ? ok(undefined)
        : invalid('the certificate is not signed by its own key for this attempt and number')
    }
    case 'ceremonyDealing': {
      const polynomial = belenios.decodePublicPolynomial(transaction.polynomial)
      if (!polynomial.ok) return invalid(polynomial.error.detail)
      const { commitment } = members[number]!
      const points = belenios.coefficientBytes(polynomial.value.coefficients)
      const opened = commitmentTo({ ...transaction, networkId }, points)
      if (commitment === undefined || !equalBytes(commitment, opened))
        return invalid(`the coefficients are not those it committed to (they give ${toHex(opened)})`)
      const certificates = members.map(certificateOf)
      const verified = belenios.verifyPublicPolynomial({ context, certificates, index }, polynomial.value)
      if (!verified.ok) return invalid(verified.error.detail)
      for (const [i, share] of transaction.shares.entries()) {
        const decoded = belenios.decodeShare(share)
        if (!decoded.ok) return invalid(`the share of member ${i + 1}: ${decoded.error.detail}`)
      }
      return ok(undefined)
    }
    case 'ceremonyKey': {
      const decoded = belenios.decodeMemberKey(transaction.key)
      if (!decoded.ok) return invalid(decoded.error.detail)
      const at = {
        certificate: certificateOf(members[number]!),
        index,
        combined: productOf(election.ceremony),
      }
      const verified = belenios.verifyMemberKey(at, decoded.value)
      return verified.ok ? ok(undefined) : invalid(verified.error.detail)
    }
    // A complaint is a valid transaction even if it proves that the accuser, not the dealer, is at fault.
    case 'ceremonyComplaint': {
      const dealing = members[memberNumber(election.ceremony, transaction.dealer) ?? -1]?.dealing
      assert(dealing !== undefined, 'every member has dealt before complaints')
      const { share, branch } = transaction
      if (!isInList(dealing.sharesRoot, TRUSTEES_DEPTH, number, sha256(share), branch))
        return invalid('this is not the share that the dealer has dealt to it')
      const judged = verdictOn(election, transaction, number)
      return judged === 'proof-invalid' || judged === undefined
        ? invalid('the proof of what it received is wrong')
        : ok(undefined)
    }
    default:
      return unreachable(transaction)
  }
}

function verifyMandatoryKey(
  networkId: Uint8Array,
  { record: { draft }, ceremony }: ElectionState,
  transaction: TransactionOf<'trusteeKey'>,
): Checked {
  const place = trusteePlace(draft, transaction.trustee)
  const { commitment } = ceremony.mandatory[place ?? -1] ?? {}
  assert(place !== undefined && commitment !== undefined, 'a key is revealed by who committed to one')
  const invalid = (why: string): Checked => refuse('key-invalid', `of ${trusteeName(draft, place)}: ${why}`)
  const key = belenios.decodeTrusteeKey(transaction.key)
  if (!key.ok) return invalid(key.error.detail)
  if (!belenios.verifyTrusteeKey(key.value))
    return invalid('neutral, or the proof that the trustee knows the private key is wrong')
  const opened = commitmentTo({ ...transaction, networkId }, encodePoint(key.value.publicKey))
  return equalBytes(commitment, opened) ? ok(undefined) : invalid('not the key that it committed to')
}

/** Caches the results of `productOf`, keyed by the first member's dealing. */
const products = new WeakMap<
  object,
  { readonly dealings: readonly unknown[]; readonly points: readonly Point[] }
>()

/**
 * Multiplies the members' coefficients, separately for each power of the polynomial. The public key shares
 * are computed from these products.
 */
function productOf({ members }: Ceremony): readonly Point[] {
  const dealings = members.map(({ dealing }) => dealing)
  const [first] = dealings
  assert(first !== undefined, 'every member has dealt')
  const known = products.get(first)
  if (known?.dealings.every((dealing, i) => dealing === dealings[i])) return known.points
  const points = belenios.combinedCoefficients(members.map((member) => polynomialOf(member).coefficients))
  products.set(first, { dealings, points })
  return points
}

function verdictOn(
  { ceremony }: ElectionState,
  { dealer: place, share, complaint }: TransactionOf<'ceremonyComplaint'>,
  number: number,
): 'dealer' | 'complainer' | 'proof-invalid' | undefined {
  const dealer = ceremony.members[memberNumber(ceremony, place) ?? -1]
  const [encrypted, proof] = [belenios.decodeShare(share), belenios.decodeComplaint(complaint)]
  if (dealer === undefined || !encrypted.ok || !proof.ok) return undefined
  const at = {
    dealer: certificateOf(dealer),
    recipient: certificateOf(ceremony.members[number]!),
    index: number + 1,
    coefficients: polynomialOf(dealer).coefficients,
  }
  return belenios.judgeComplaint(at, encrypted.value, proof.value)
}

/** Returns the fault that a verified complaint proves (T18). */
export function convictedBy(
  election: ElectionState,
  transaction: TransactionOf<'ceremonyComplaint'>,
): CeremonyFault {
  const { record, ceremony } = election
  const accuser = trusteePlace(record.draft, transaction.trustee)
  const number = authorNumber(election, transaction.trustee)
  assert(accuser !== undefined && number !== undefined, 'a checked complaint is by a member')
  const { attempt } = ceremony
  return verdictOn(election, transaction, number) === 'dealer'
    ? { place: transaction.dealer, attempt, kind: 'bad-share', other: accuser }
    : { place: accuser, attempt, kind: 'false-complaint', other: transaction.dealer }
}
