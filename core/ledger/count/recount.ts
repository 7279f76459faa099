/**
 * Recomputes an election's result using only its certified record and key ceremony. This module derives the
 * election key from the trustees' keys, and verifies each partial decryption with its author's key. It then
 * computes the counts from the decryptions and the encrypted tally. So a client need not trust the validators
 * to have decrypted the tally correctly. Checking that the tally is the sum of the ballots still requires an
 * audit of the archive.
 *
 * An election with rankings or grades cannot be recounted here, because its record has only the hashes of the
 * shuffles and decryptions. Only an audit of the archive verifies such a result.
 *
 * A dishonest quorum could have certified any data. So if the data is contradictory, this module returns a
 * refusal and never fails an assertion.
 */

import { equalBytes } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { isSameValue } from '../../base/same-value.ts'
import { encodePoint } from '../../crypto/group.ts'
import { decodeTrusteeCertificate } from '../../election/dkg/certificate.ts'
import { decodeMemberKey } from '../../election/dkg/member-key.ts'
import { decodePublicPolynomial } from '../../election/dkg/polynomial.ts'
import { decodeTrusteeKey, electionKey, verificationKeys } from '../../election/dkg/trustee-keys.ts'
import { decodePartialDecryption } from '../../election/formats/decryption-ssz.ts'
import { verifyCheckedFactors } from '../../election/proofs/factor-proof.ts'
import { decodeTally } from '../../election/tally/encrypted-tally.ts'
import { verifyPartialDecryption } from '../../election/tally/partial-decryption.ts'
import { computeResult } from '../../election/tally/result.ts'
import type { Counts, PartialDecryption } from '../../election/types.ts'
import { electionOf } from '../record/belenios-election.ts'
import { buildBeleniosTrustees } from '../record/trustees.ts'
import type { Ceremony, ElectionRecord } from '../types.ts'

type Recounted = Result<Counts, CodedError<'no-result' | 'result-wrong'>>

/**
 * Recomputes the result. Refuses with `no-result` if there is none yet, and with `result-wrong` if something
 * does not verify.
 */
export function recount(record: ElectionRecord, ceremony: Ceremony): Recounted {
  const { draft, tally: bytes, result } = record
  if (bytes === undefined || result === undefined)
    return refuse('no-result', 'the election has no result yet')
  if (record.mixing !== undefined) return ok(result)

  const election = electionOf(record)
  const tally = decodeTally(draft.questions, bytes)
  if (election === undefined || !tally.ok || !canDecodeCeremony(ceremony))
    return refuse('result-wrong', 'the record contradicts itself')

  const trustees = buildBeleniosTrustees(draft, ceremony)
  const key = encodePoint(electionKey(trustees))
  if (record.electionKey === undefined || !equalBytes(key, record.electionKey))
    return refuse('result-wrong', "the election's key does not follow from the trustees' keys")

  const decryptions: { readonly owner: number; readonly decryption: PartialDecryption }[] = []
  const keys = verificationKeys(trustees)
  for (const { owner, decryption } of record.decryptions) {
    const author = keys[owner - 1]
    const decoded = decodePartialDecryption(decryption)
    if (author === undefined || !decoded.ok)
      return refuse('result-wrong', `decryption ${owner} is unreadable`)
    const verified = verifyPartialDecryption(election, tally.value, author, decoded.value)
    if (!verified.ok)
      return refuse('result-wrong', `decryption ${owner} does not verify: ${verified.error.detail}`)

    const proof = record.safeguards?.factorProofs.find((given) => given.owner === owner)?.proof
    if (
      proof !== undefined &&
      !verifyCheckedFactors(election, tally.value, author, decoded.value.factors, proof)
    )
      return refuse('result-wrong', `decryption ${owner} has false factors`)
    decryptions.push({ owner, decryption: decoded.value })
  }

  const counts = computeResult(trustees, tally.value, decryptions, record.votedWeight)
  if (!counts.ok) return refuse('result-wrong', counts.error.detail)
  return isSameValue(counts.value, result)
    ? ok(counts.value)
    : refuse('result-wrong', 'the decryptions give other counts than the record has')
}

function canDecodeCeremony({ members, mandatory }: Ceremony): boolean {
  const canDecode = (
    bytes: Uint8Array | undefined,
    decode: (bytes: Uint8Array) => { readonly ok: boolean },
  ) => bytes !== undefined && decode(bytes).ok
  return (
    mandatory.every(({ key }) => canDecode(key, decodeTrusteeKey)) &&
    members.every(
      ({ certificate, dealing, key }) =>
        canDecode(certificate, decodeTrusteeCertificate) &&
        canDecode(dealing?.polynomial, decodePublicPolynomial) &&
        canDecode(key, decodeMemberKey),
    )
  )
}
