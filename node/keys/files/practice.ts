/**
 * Makes and recognises the private keys of practice networks. Such a key begins with a mark, which stays with
 * it when its file is copied or encrypted. Real networks admit parties by their cards, and a marked key
 * cannot sign a card.
 */
import { equalBytes, utf8 } from '../../../core/base/bytes.ts'
import type { Random } from '../../../core/crypto/random.ts'
import { PRIVATE_KEY_BYTES } from '../../../core/crypto/signatures.ts'
import { NodeError } from '../../system/error.ts'

const MARK: Uint8Array = utf8('practice')

export function createPracticeKey(random: Random): Uint8Array {
  return Uint8Array.of(...MARK, ...random(PRIVATE_KEY_BYTES - MARK.length))
}

/** Fails with `key-invalid` if a private key was made for a practice network. */
export function requireNonPracticeKey(key: Uint8Array): void {
  if (equalBytes(key.subarray(0, MARK.length), MARK))
    throw new NodeError('key-invalid', 'this key is only for practice; make a new key for a real network')
}
