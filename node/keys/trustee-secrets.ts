/**
 * Derives a trustee's secrets from its 32-byte seed. For the secrets of a key ceremony, the key of a month
 * can take the place of the seed (`trustee-months.ts`).
 *
 * A secret for a key ceremony also depends on everything that the trustee is shown before it uses the secret:
 * the network, the whole draft, the draft's administrator, the attempt number and the ceremony's members. The
 * secret polynomial depends on the members' keys as well. As a result, a forged ceremony never yields the
 * same secrets as a real one. A trustee that has lost everything but its keys can continue, because it can
 * recompute the rest from them and the finalised chain (T23).
 *
 * Older releases derived secrets from only the seed, the network, the uuid and the attempt number. That
 * derivation (version 1) is still used for the elections whose keys were made with it.
 */
import { assert } from '../../core/base/assert.ts'
import { concat, toHex } from '../../core/base/bytes.ts'
import { sha256Hex } from '../../core/base/sha256.ts'
import { deriveBytes, deriveScalar } from '../../core/crypto/hash.ts'
import { PRIVATE_KEY_BYTES, publicKeyOf } from '../../core/crypto/signatures.ts'
import { trusteeSeedOf } from '../../core/election/dkg/certificate.ts'

/** Derives the Ed25519 private key that signs the trustee's transactions. */
export function deriveTrusteeSigningKey(seed: Uint8Array): Uint8Array {
  return deriveBytes(seed, 'psephos/trustee/signing/1', PRIVATE_KEY_BYTES)
}

/** Derives the Ed25519 public key that identifies the trustee in drafts. */
export function deriveTrusteePublicKey(seed: Uint8Array): Uint8Array {
  return publicKeyOf(deriveTrusteeSigningKey(seed))
}

/** The inputs from which older releases derived a trustee's secrets (derivation version 1). */
export interface ElectionKeyContext {
  readonly networkId: Uint8Array
  readonly uuid: string
}

/** The inputs from which the secrets of one attempt at a key ceremony are derived. */
export interface CeremonyKeyContext {
  /** The hash of the network id, the draft and the administrator's key (`node/safety/view-hashes.ts`). */
  readonly draftHash: Uint8Array
  /** For each member of the ceremony, its index in the draft's list of trustees. */
  readonly members: readonly number[]
}

/** The inputs from which a trustee's secret polynomial for a key ceremony is derived. */
export interface DealingKeyContext extends CeremonyKeyContext {
  /** For each member, the two public keys from its certificate (64 bytes in total). */
  readonly memberKeys: readonly Uint8Array[]
}

function formatKeyDerivationContext(
  context: ElectionKeyContext | CeremonyKeyContext | DealingKeyContext,
): string {
  if (!('draftHash' in context)) return `1|${toHex(context.networkId)}|${context.uuid}`
  const text = `2|${toHex(context.draftHash)}|${context.members.join(',')}`
  return 'memberKeys' in context ? `${text}|${sha256Hex(concat(...context.memberKeys))}` : text
}

/** Derives the private key of a mandatory trustee (Belenios' `Single`) for one attempt at a key ceremony. */
export function deriveMandatoryTrusteeKey(
  seed: Uint8Array,
  context: CeremonyKeyContext | ElectionKeyContext,
  attempt: number,
): bigint {
  return deriveScalar(seed, `psephos/trustee/single/${formatKeyDerivationContext(context)}|${attempt}`)
}

/**
 * Derives the 22-character seed that Belenios defines for a trustee (specification 4.6.1), for one attempt at
 * a key ceremony.
 */
export function deriveCeremonySeed(
  seed: Uint8Array,
  context: CeremonyKeyContext | ElectionKeyContext,
  attempt: number,
): string {
  return trusteeSeedOf(
    deriveBytes(seed, `psephos/trustee/ceremony/${formatKeyDerivationContext(context)}|${attempt}`, 64),
  )
}

/**
 * Derives the secret polynomial for one attempt. Returns `threshold` coefficients, starting with the constant
 * term.
 */
export function derivePolynomial(
  seed: Uint8Array,
  context: DealingKeyContext | ElectionKeyContext,
  attempt: number,
  threshold: number,
): readonly bigint[] {
  const domain = `psephos/trustee/polynomial/${formatKeyDerivationContext(context)}|${attempt}`
  return Array.from({ length: threshold }, (_, k) => deriveScalar(seed, `${domain}|${k}`))
}

/**
 * Derives the number (0 to 255) of the file in which the trustee records an election's key ceremony. The
 * number is secret, so that an administrator cannot fill up one file by choosing uuids that all map to it.
 */
export function deriveCeremonyFileNumber(seed: Uint8Array, uuid: string): number {
  const [number] = deriveBytes(seed, `psephos/trustee/record/1|${uuid}`, 1)
  assert(number !== undefined, 'one byte was derived')
  return number
}
