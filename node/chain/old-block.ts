/** Prepares a block for the store that comes from a peer or a backup, and that the node does not execute. */

import { encodeBlock } from '../../core/ledger/blocks/block.ts'
import type { State } from '../../core/ledger/state/state.ts'
import type { Block } from '../../core/ledger/types.ts'
import type { CertifiedBlock } from '../../network/messages/blocks.ts'
import { cutDisposed } from './disposed.ts'

/** A verified block, which may be cut, and its encoded certificate. */
export interface OldBlock {
  readonly block: Block
  readonly certificate: Uint8Array
}

/**
 * Encodes a block without the transactions that the state has disposed of. The caller must begin to write it before
 * the state changes, or an erasure could miss it.
 */
export function encodeKeptBlock(state: State, { block, certificate }: OldBlock): CertifiedBlock {
  return { block: encodeBlock(cutDisposed(state, block)), certificate }
}
