/** Prepares a block for the store that comes from a peer or a backup, and that the node does not execute. */
import { type Block, encodeBlock, type State } from '../../core/ledger/index.ts'
import type { CertifiedBlock } from '../../network/index.ts'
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
