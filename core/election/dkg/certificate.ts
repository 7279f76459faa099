/**
 * Creates and verifies the certificates of the key ceremony, in which a group of trustees (the *members*)
 * generates a key together (specification 4.6.2). A certificate holds a member's two public keys. The member
 * signs them together with the ceremony's size, the threshold and the member's index, so the certificate is
 * invalid for any other size, threshold or index. Unlike the specification, this module refuses a key that is
 * the neutral element.
 *
 * A certificate does not prove that the member knows the decryption key. So a member could publish another
 * member's encryption key as its own. It would then be unable to read the shares sent to it, or to complain
 * about them. It would also gain nothing, because every share is signed and is valid for only one member's
 * index.
 */
import { assert } from '../../base/assert.ts'
import { bigEndian } from '../../base/bytes.ts'
import { GENERATOR, modOrder, type Point } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Random } from '../../crypto/random.ts'
import { multiplySecrets } from '../../crypto/secrets.ts'
import { type CompactDecode, type CompactEncode, compactForm } from '../formats/compact.ts'
import { isIntegerIn } from '../formats/json.ts'
import { MAX_THRESHOLD_COEFFICIENTS, MAX_TRUSTEES } from '../limits.ts'
import { signMessage, verifyMessage } from '../proofs/schnorr.ts'
import { base58Digits } from '../voters/base58.ts'
import { writeCertificate } from './messages.ts'
import type { CeremonyContext, CeremonyKeys, TrusteeCertificate } from './types.ts'

const FORM = compactForm('certificate', 'certificate-malformed', {
  verification: 'point',
  encryption: 'point',
  signature: 'proof',
})

const SEED_CHARACTERS = 22
const SEED_SOURCE_BYTES = 64

/**
 * Derives a seed of 22 base58 characters from 64 uniformly random secret bytes. The bytes are read as a
 * 512-bit number, and the seed is that number's lowest 22 base58 digits, lowest first. The resulting bias is
 * below 2^-380.
 */
export function trusteeSeedOf(bytes: Uint8Array): string {
  assert(bytes.length === SEED_SOURCE_BYTES, 'a seed is made of 64 bytes')
  return [...base58Digits(bigEndian(bytes), SEED_CHARACTERS)].reverse().join('')
}

/**
 * Derives a member's private keys from its seed (specification 4.6.1). Use a new seed for every attempt at a
 * ceremony, because a complaint reveals messages that were encrypted to the member's key.
 */
export function ceremonyKeys(seed: string): CeremonyKeys {
  const deriveKey = (purpose: 'sk' | 'dk'): bigint => modOrder(bigEndian(sha256(`${purpose}|${seed}`)))
  return { signing: deriveKey('sk'), decryption: deriveKey('dk') }
}

export function createCertificate(
  context: CeremonyContext,
  index: number,
  keys: CeremonyKeys,
  random: Random,
): TrusteeCertificate {
  const [verification, encryption] = multiplySecrets([
    [[GENERATOR, keys.signing]],
    [[GENERATOR, keys.decryption]],
  ]) as [Point, Point]

  const message = writeCertificate(context, index, { verification, encryption })
  return { verification, encryption, signature: signMessage(keys.signing, message, random) }
}

/**
 * Whether a ceremony of this size and threshold is allowed: 1 <= threshold <= size, and both are within the
 * limits that an audit accepts (`limits.ts`). Never throws.
 */
function isCeremonyContext({ size, threshold }: CeremonyContext): boolean {
  return (
    isIntegerIn(size, 1, MAX_TRUSTEES) &&
    isIntegerIn(threshold, 1, size) &&
    size * threshold <= MAX_THRESHOLD_COEFFICIENTS
  )
}

/**
 * Verifies that the context and index are in range, that neither key is the neutral element, and that the
 * member's signature is valid. Never throws.
 */
export function verifyCertificate(
  context: CeremonyContext,
  index: number,
  certificate: TrusteeCertificate,
): boolean {
  const { verification, encryption, signature } = certificate
  if (!isCeremonyContext(context) || !isIntegerIn(index, 1, context.size)) return false
  if (verification.is0() || encryption.is0()) return false
  return verifyMessage(verification, writeCertificate(context, index, certificate), signature)
}

/** Encodes a certificate in 128 bytes: verification key, encryption key and signature. */
export const encodeTrusteeCertificate: CompactEncode<TrusteeCertificate> = FORM.encode
export const decodeTrusteeCertificate: CompactDecode<TrusteeCertificate, 'certificate-malformed'> =
  FORM.decode
