/**
 * Computes the peer id of an Ed25519 key without libp2p, for programs that need only the name. By libp2p's
 * specification of peer ids, it is the base58 form of the identity multihash (0x00, length) of the key's
 * protobuf (type 1: Ed25519; 32 bytes).
 */

import { assert, bigEndian, concat } from '../../core/base/index.ts'
import { publicKeyOf } from '../../core/crypto/index.ts'
import type { PeerName } from '../types.ts'

const PREFIX = Uint8Array.of(0x00, 0x24, 0x08, 0x01, 0x12, 0x20)
const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'

export function peerNameOf(privateKey: Uint8Array): PeerName {
  assert(privateKey.length === 32, 'the seed of a host key has 32 bytes')
  const id = concat(PREFIX, publicKeyOf(privateKey))
  let text = ''
  for (let rest = bigEndian(id); rest > 0n; rest /= 58n) text = BASE58[Number(rest % 58n)]! + text
  // The first byte is zero, and base58 writes each leading zero byte as the digit for zero.
  return BASE58[0]! + text
}
