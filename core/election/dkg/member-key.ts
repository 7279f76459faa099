/**
 * Creates and verifies the public keys of the key ceremony's members (specification 4.6.6). Member j's
 * private key is S_j, the sum of the shares that it received. The member signs and publishes g^(S_j), with a
 * proof that it knows S_j. This proof shows that the member has decrypted its shares.
 *
 * The specification also has each member publish `private_key`, which is S_j encrypted to the member itself.
 * Here members omit that field, because the ledger keeps the shares.
 */
import { assert } from '../../base/assert.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { type Point, pointToHex } from '../../crypto/group.ts'
import type { Random } from '../../crypto/random.ts'
import { type CompactDecode, compactForm } from '../formats/compact.ts'
import { signMessage, verifyMessage } from '../proofs/schnorr.ts'
import type { TrusteePublicKey } from '../types.ts'
import { evaluateCommitments } from './coefficients.ts'
import { createTrusteeKey, verifyTrusteeKey } from './trustee-keys.ts'
import type { TrusteeCertificate } from './types.ts'

const FORM = compactForm('member key', 'member-key-malformed', {
  publicKey: 'point',
  proof: 'proof',
  signature: 'proof',
})

/**
 * The data needed to verify a member's key: the member's verified certificate, the member's index (starting
 * at 1), and the {@link combinedCoefficients} of all dealers.
 */
export interface MemberKeyPlace {
  readonly certificate: TrusteeCertificate
  readonly index: number
  readonly combined: readonly Point[]
}

/** Creates a member's signed public key. `privateKey` is S_j, in 1..q-1. */
export function createMemberKey(signing: bigint, privateKey: bigint, random: Random): TrusteePublicKey {
  const key = createTrusteeKey(privateKey, random)
  return { ...key, signature: signMessage(signing, pointToHex(key.publicKey), random) }
}

/**
 * Verifies a member's key. The key must match the dealers' commitments and must not be the neutral element.
 * Its proof and signature must be valid. Never throws.
 */
export function verifyMemberKey(
  { certificate, index, combined }: MemberKeyPlace,
  key: TrusteePublicKey,
): Result<void, CodedError<'member-key-invalid'>> {
  const { publicKey, signature } = key
  if (!evaluateCommitments(combined, index).equals(publicKey))
    return refuse('member-key-invalid', 'the key does not follow from the coefficients')
  if (!verifyTrusteeKey(key))
    return refuse('member-key-invalid', 'the key is neutral, or its proof of knowledge does not verify')
  return signature !== undefined && verifyMessage(certificate.verification, pointToHex(publicKey), signature)
    ? ok(undefined)
    : refuse('member-key-invalid', "the key's signature does not verify")
}

/** Encodes a key in 160 bytes: the key, its proof of knowledge and its signature. */
export function encodeMemberKey({ publicKey, proof, signature }: TrusteePublicKey): Uint8Array {
  assert(signature !== undefined, "a member's key is signed")
  return FORM.encode({ publicKey, proof, signature })
}

export const decodeMemberKey: CompactDecode<TrusteePublicKey, 'member-key-malformed'> = FORM.decode
