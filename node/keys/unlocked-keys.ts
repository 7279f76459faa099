/** Carries a home's keys from the command that has unlocked them to the validator, which cannot look inside. */
import { concat } from '../../core/base/index.ts'
import { PRIVATE_KEY_BYTES } from '../../core/crypto/index.ts'
import { derivePeerName } from '../../network/index.ts'
import { decodeKeySets, encodeKeySets, type HomeKeys, listKeySets } from './key-set.ts'

export type UnlockedKeys = HomeKeys & { readonly peerId: string }

/** Encodes the keys for a pipe. The bytes are secret. */
export function encodeUnlockedKeys(keys: HomeKeys): Uint8Array {
  return concat(keys.network, encodeKeySets(listKeySets(keys)))
}

/** Decodes the keys, and overwrites the bytes with zeros. Fails with `key-invalid`. */
export function decodeUnlockedKeys(bytes: Uint8Array): UnlockedKeys {
  const [first, ...later] = decodeKeySets(bytes.subarray(PRIVATE_KEY_BYTES))
  const network = Uint8Array.from(bytes.subarray(0, PRIVATE_KEY_BYTES))
  bytes.fill(0)
  return { network, ...first, later: new Map(later.entries()), peerId: derivePeerName(network) }
}
