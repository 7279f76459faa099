/**
 * Runs cheap checks on the block that is attached to a consensus message. The checks never decode or hash a
 * transaction.
 */

import type { Message } from '../../consensus/types.ts'
import { toHex } from '../../core/base/bytes.ts'
import { blockId, decodeHeaderOf } from '../../core/ledger/blocks/block.ts'
import type { ReferringBlock } from '../../core/ledger/blocks/compact-block.ts'
import { attachedBlockId } from '../chain/validators/consensus-message.ts'

/**
 * Whether `bytes` begin with the header of the block that the message names. If the message names no block,
 * `bytes` must be undefined.
 */
export function isNamedBlockAttached(message: Message, bytes: Uint8Array | undefined): boolean {
  const id = attachedBlockId(message)
  if (bytes === undefined) return id === undefined
  const header = decodeHeaderOf(bytes)
  return header.ok && toHex(blockId(header.value)) === id
}

/**
 * Whether a newly proposed block lists the same transaction twice. An honest proposer never builds such a
 * block, and an honest peer never forwards it. Returns false if a quorum has already prepared the block,
 * because this node must then follow the quorum.
 */
export function hasDuplicateTransaction(message: Message, { items }: ReferringBlock): boolean {
  if (message.kind !== 'proposal' || message.prepares.length > 0) return false
  // The ballots are sorted already, so sorting is several times as fast as a `Set`.
  const ids = items.map(idOfItem).sort()
  return ids.some((id, i) => i > 0 && id === ids[i - 1])
}

/** Returns the id of a transaction that a block contains or refers to. */
export function idOfItem(item: ReferringBlock['items'][number] | undefined): string | undefined {
  return typeof item === 'string' ? item : item?.id
}
