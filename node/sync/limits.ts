/** Limits and delays of catching up with the chain. */
import { assert } from '../../core/base/index.ts'
import { MAX_BLOCKS_ANSWER_BYTES } from '../peers/limits.ts'
import { MIB } from '../limits.ts'

/** How often peers are asked for their height. A block that gossip lost is noticed after this time. */
export const STATUS_INTERVAL_MS = 2000
/** Kept peers that are asked each time, and as many others. */
export const MAX_STATUS_PEERS = 16
/** How long a starting validator waits for a quorum's answers. Then it goes on with the peers it reaches. */
export const START_WAIT_MS = 3000
/** How often a starting validator asks for heights. */
export const START_STATUS_INTERVAL_MS = 200
/**
 * Peers that have never told their height are asked again after this time. Most are clients, which do not
 * answer.
 */
export const STATUS_SILENCE_MS = 30_000
/** How long the node waits for a peer's answer about its height. */
export const STATUS_TIMEOUT_MS = 2000
/** A peer that sends nothing for this time while it delivers blocks is given up. */
export const BLOCKS_TIMEOUT_MS = 10_000
/** How long a block may take by gossip before the node requests it. */
export const SYNC_GRACE_MS = 300
/** Blocks requested at once, within the network's limit. */
export const SYNC_BATCH_BLOCKS = 64
/**
 * Bytes accepted in one answer: what a peer sends at once (`MAX_BLOCKS_ANSWER_BYTES`). The node requests the
 * rest again, from any peer.
 */
export const SYNC_RANGE_BYTES: number = 16 * MIB
/**
 * Ranges of blocks that are fetched at once, each from another peer. One more is allowed for the next height,
 * which blocks all others.
 */
export const SYNC_RANGES = 4
/** Bytes of blocks that wait for blocks below them: room for all requested ranges. */
export const SYNC_BUFFER_BYTES: number = SYNC_RANGES * SYNC_RANGE_BYTES
/**
 * How far above the head blocks are requested: two ranges for each peer. This keeps the buffer short when
 * blocks are small.
 */
export const SYNC_WINDOW_BLOCKS: number = 2 * SYNC_RANGES * SYNC_BATCH_BLOCKS
/**
 * If the next range to import does not arrive in this time, a second peer is asked for it, so that one slow
 * peer does not delay the rest.
 */
export const SYNC_HEDGE_MS = 3000
/** A node that misses at most this many blocks asks the second peer after SYNC_GRACE_MS: a round may wait. */
export const SYNC_NEAR_BLOCKS = 4
/** How often a validator asks for heights while a height that has begun is not final. */
export const OVERDUE_STATUS_INTERVAL_MS = 500
/** Peers that it asks each time. */
export const OVERDUE_STATUS_PEERS = 4
/** How often sync logs its progress. */
export const SYNC_PROGRESS_MS = 5000
/** How long a peer is not asked again if it sent a wrong block or another peer delivered its range first. */
export const SYNC_AVOID_MS = 30_000
/** How long a peer that did not deliver is not asked again. */
export const SYNC_PATIENCE_MS = 2000
/** Peers whose heights are remembered. */
export const MAX_KNOWN_PEERS = 1024

/**
 * Points for a block with an invalid certificate. An honest node checks certificates before it forwards a
 * block, so one offence disconnects the peer.
 */
export const PENALTY_BAD_BLOCK = 100

assert(START_STATUS_INTERVAL_MS < START_WAIT_MS, 'a starting validator asks before it gives up')
assert(SYNC_BUFFER_BYTES >= SYNC_RANGE_BYTES, 'a range fits the buffer')
assert(SYNC_RANGE_BYTES >= MAX_BLOCKS_ANSWER_BYTES, 'an honest answer is taken whole')
assert(SYNC_WINDOW_BLOCKS >= SYNC_BATCH_BLOCKS, 'a range fits the window')
