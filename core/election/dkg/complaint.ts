/**
 * Creates and judges complaints about bad shares in the key ceremony. In Belenios, a member that receives a
 * bad share can only stop (specification 4.6.5, step 5). The other members cannot tell whether the sender
 * (the *dealer*) or the recipient is at fault.
 *
 * In psephos, the recipient publishes the shared secret alpha^dk for that one share, where alpha comes from
 * the encrypted share and dk is the recipient's decryption key. The recipient also proves that this secret
 * matches its encryption key. Anyone can then decrypt the share and check it.
 *
 * This module assumes that a complaint ends the attempt at the ceremony, and that every member uses new keys
 * and a new polynomial in the next attempt. Otherwise the following attack would work. A dealer derives its
 * alpha from another dealer's alpha, by copying it or multiplying it by a known power of g. It then sends a
 * bad share on purpose. The victim's complaint reveals the other dealer's share, too. Checking for equal
 * alphas cannot prevent this attack.
 */
import { toHex } from '../../base/bytes.ts'
import { GENERATOR, type Point, pointsToHex } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { type CompactDecode, type CompactEncode, compactForm } from '../formats/compact.ts'
import { proveSamePowers, verifySamePower } from '../proofs/schnorr.ts'
import { decryptShare } from './share.ts'
import type { Complaint, EncryptedShare, SharePlace } from './types.ts'

const FORM = compactForm('complaint', 'complaint-malformed', { sharedSecret: 'point', proof: 'proof' })

/** Creates a complaint with the member's decryption key. Does not check that the share is bad. */
export function createComplaint(decryption: bigint, share: EncryptedShare, random: Random): Complaint {
  const [ek, sharedSecret] = multiplySecrets([[[GENERATOR, decryption]], [[share.alpha, decryption]]]) as [
    Point,
    Point,
  ]
  const text = buildComplaintText(ek, share, sharedSecret)
  return { sharedSecret, proof: proveSamePowers(decryption, [share.alpha], text, random)[0]! }
}

/**
 * Decides who is at fault: the dealer if the share is bad, the complainer if the share is good. Never throws.
 */
export function judgeComplaint(
  place: SharePlace,
  share: EncryptedShare,
  complaint: Complaint,
): 'dealer' | 'complainer' | 'proof-invalid' {
  const { sharedSecret, proof } = complaint
  const ek = place.recipient.encryption
  const statement = { key: ek, base: share.alpha, power: sharedSecret }

  if (!verifySamePower(statement, proof, buildComplaintText(ek, share, sharedSecret))) return 'proof-invalid'
  return decryptShare(place, share, sharedSecret).ok ? 'complainer' : 'dealer'
}

function buildComplaintText(
  ek: Point,
  { alpha, beta, data }: EncryptedShare,
  sharedSecret: Point,
): (commitments: readonly Point[]) => string {
  const prefix = `psephos/complaint/1|Ed25519|${toHex(sha256(data))}|`
  return (commitments) => prefix + pointsToHex([ek, alpha, beta, sharedSecret, ...commitments]).join(',')
}

export const encodeComplaint: CompactEncode<Complaint> = FORM.encode
export const decodeComplaint: CompactDecode<Complaint, 'complaint-malformed'> = FORM.decode
