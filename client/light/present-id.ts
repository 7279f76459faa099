/**
 * People compare a checkpoint by its *present id*, which they read to each other in place of the network id.
 * Its last 56 digits are a hash of the ids of all its blocks, because former validators can put false changes
 * before a true one. The blocks name the network, so one number is enough. The first 8 digits are the
 * complement of the network id's. They tell a present id from a mistyped or foreign network id, so that such
 * an id does not make psephos dial unverified addresses.
 */
import { fromHex, toHex, utf8 } from '../../core/base/bytes.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import type { Checkpoint, TrustRoot } from '../types.ts'
import { NO_CHANGES } from './checkpoint.ts'

/** Number of digits by which a present id is recognised. */
export const MARK_DIGITS = 8

/** Returns the digits with which each present id of a network begins. */
export function markOf(networkId: Uint8Array): string {
  return toHex(networkId.map((byte) => ~byte)).slice(0, MARK_DIGITS)
}

/** Returns the present id after each change of a checkpoint, in hexadecimal. */
export function presentIds(networkId: Uint8Array, { changes }: Checkpoint = NO_CHANGES): readonly string[] {
  const ids = changes.map(({ id }) => id)
  return ids.map((_, index) => {
    const hash = sha256(utf8(`psephos/present-id/1|${ids.slice(0, index + 1).join()}`))
    return markOf(networkId) + toHex(hash).slice(MARK_DIGITS)
  })
}

/** Returns the present id, or the network id if the validators have never changed. */
export function presentId({ networkId, checkpoint }: TrustRoot): Uint8Array {
  const id = presentIds(networkId, checkpoint).at(-1)
  return id === undefined ? networkId : fromHex(id)!
}
