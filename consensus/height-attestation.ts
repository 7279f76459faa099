/**
 * Defines the signed report in which a validator states the height that it has reached. If a validator has
 * lost the record of its own votes, it asks the other validators for these reports. From them it learns the
 * highest height at which it might already have voted (`node/safety/signing-recovery.ts`).
 *
 * The signature covers a nonce that the asking validator chose, so an old report cannot be replayed. Reports
 * have their own domain tag, so they can never be mistaken for a consensus statement.
 */
import { assert } from '../core/base/assert.ts'
import { concatAll, utf8 } from '../core/base/bytes.ts'
import { SIGNATURE_BYTES, verifySignature } from '../core/crypto/signatures.ts'
import type { ValidatorSet } from './types.ts'

/** The domain tag for signed reports of a height. It is padded with zeros to 32 bytes. */
const REACHED_DOMAIN: string = 'psephos/reached/1'

export const NONCE_BYTES = 32

/**
 * Returns the bytes to sign: domain tag, network id, the asker's nonce, and the height of the signer's last
 * block (8 bytes, little-endian).
 */
export function reachedBytes(networkId: Uint8Array, nonce: Uint8Array, height: number): Uint8Array {
  assert(networkId.length === 32 && nonce.length === NONCE_BYTES, 'network id and nonce have 32 bytes')
  const domain = new Uint8Array(32)
  domain.set(utf8(REACHED_DOMAIN))
  const number = new Uint8Array(8)
  new DataView(number.buffer).setBigUint64(0, BigInt(height), true)
  return concatAll([domain, networkId, nonce, number])
}

export function verifyReached(
  {
    validator,
    height,
    signature,
  }: { readonly validator: number; readonly height: number; readonly signature: Uint8Array },
  nonce: Uint8Array,
  validators: ValidatorSet,
  networkId: Uint8Array,
): boolean {
  const key = validators.keys[validator]
  if (key === undefined || signature.length !== SIGNATURE_BYTES) return false
  return verifySignature(reachedBytes(networkId, nonce, height), signature, key)
}
