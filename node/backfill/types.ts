/** Defines what the steps of a backfill work with. */
import type { ChainStore } from '../../storage/types.ts'
import type { OldBlockFetcher } from '../block-sync/old-blocks.ts'
import type { BoardArchive } from '../chain/ballot-archive.ts'
import type { CommonDependencies } from '../chain/chain.ts'
import type { StoredBlocks } from '../chain/stored-blocks.ts'
import type { PeerOrder } from './peer-order.ts'

export interface FillContext extends CommonDependencies {
  readonly store: Omit<ChainStore, 'loadBlock'>
  readonly blocks: StoredBlocks
  /** Reads only this node's disk. */
  readonly ballots: Pick<BoardArchive, 'loadBallot' | 'forget'>
  readonly peers: PeerOrder
  readonly fetcher: OldBlockFetcher
  /** Is called after each step. */
  readonly onProgress: () => void
  readonly signal: AbortSignal
}
