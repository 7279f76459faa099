/**
 * Computes the peer id of an Ed25519 key without loading libp2p, for programs that need only the id. libp2p
 * specifies three steps:
 * - Encode the public key as a protobuf (type 1 for Ed25519, then 32 bytes).
 * - Prefix the protobuf with 0x00 and its length (the identity multihash).
 * - Write the result in base58.
 */

import { assert } from '../../core/base/assert.ts'
import { bigEndian, concat } from '../../core/base/bytes.ts'
import { publicKeyOf } from '../../core/crypto/signatures.ts'
import type { PeerName } from '../types.ts'

const PREFIX = Uint8Array.of(0x00, 0x24, 0x08, 0x01, 0x12, 0x20)
const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'

export function derivePeerName(privateKey: Uint8Array): PeerName {
  assert(privateKey.length === 32, 'the seed of a host key has 32 bytes')
  const id = concat(PREFIX, publicKeyOf(privateKey))
  let text = ''
  for (let rest = bigEndian(id); rest > 0n; rest /= 58n) text = BASE58.charAt(Number(rest % 58n)) + text
  // The first byte is zero, and base58 writes each leading zero byte as the digit for zero.
  return BASE58.charAt(0) + text
}
