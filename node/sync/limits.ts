/** Limits and delays of catching up with the chain. */
import { assert } from '../../core/base/index.ts'
import { MIB } from '../limits.ts'
import { MAX_BLOCKS_ANSWER_BYTES } from '../peers/limits.ts'

/** How often peers are asked for their height. A block that gossip lost is noticed after this time. */
export const STATUS_INTERVAL_MS = 2000
/** Maximum kept peers that are asked in each round. As many other peers are asked, too. */
export const MAX_STATUS_PEERS = 16
/** How long a starting validator waits for a quorum's answers. Then it goes on with the peers it reaches. */
export const START_WAIT_MS = 3000
/** How often a starting validator asks for heights. */
export const START_STATUS_INTERVAL_MS = 200
/** How long a peer that has never told its height is not asked again. Most such peers are clients. */
export const STATUS_SILENCE_MS = 30_000
/** How long the node waits for a peer's answer about its height. */
export const STATUS_TIMEOUT_MS = 2000
/** How long the node waits for the next block of an answer. */
export const BLOCKS_TIMEOUT_MS = 10_000
/** How long a block may take by gossip before the node requests it. */
export const SYNC_GRACE_MS = 300
/** Maximum blocks in one request, within the network's limit. */
export const SYNC_BATCH_BLOCKS = 64
/**
 * Maximum bytes accepted in one answer: as many as a peer sends (`MAX_BLOCKS_ANSWER_BYTES`). The node
 * requests the rest again, from any peer.
 */
export const SYNC_RANGE_BYTES: number = 16 * MIB
/**
 * Maximum ranges of blocks fetched at once, each from a different peer. One more is allowed for the next
 * height, because all others wait for it.
 */
export const SYNC_RANGES = 4
/** Maximum bytes of blocks that wait for earlier blocks: room for all requested ranges. */
export const SYNC_BUFFER_BYTES: number = SYNC_RANGES * SYNC_RANGE_BYTES
/**
 * How far above the head blocks are requested: two ranges for each peer. This keeps the buffer short when
 * blocks are small.
 */
export const SYNC_WINDOW_BLOCKS: number = 2 * SYNC_RANGES * SYNC_BATCH_BLOCKS
/**
 * How long the node waits for the next range before it asks a second peer, so that one slow peer does not
 * delay the rest.
 */
export const SYNC_HEDGE_MS = 3000
/** A node that lacks at most this many blocks waits only SYNC_GRACE_MS, because a round may need its vote. */
export const SYNC_NEAR_BLOCKS = 4
/** How often a validator asks for heights while a height that has begun is not final. */
export const OVERDUE_STATUS_INTERVAL_MS = 500
/** Maximum kept peers that are asked each time a height is overdue. As many other peers are asked, too. */
export const OVERDUE_STATUS_PEERS = 4
/** How often sync logs its progress. */
export const SYNC_PROGRESS_MS = 5000
/** How long a peer is not asked again if it sent a wrong block or another peer delivered its range first. */
export const SYNC_AVOID_MS = 30_000
/** How long a peer that did not deliver is not asked again. */
export const SYNC_PATIENCE_MS = 2000
/** Maximum peers whose heights are remembered. */
export const MAX_KNOWN_PEERS = 1024

/**
 * Penalty points for a block with an invalid certificate. An honest node checks certificates before it
 * forwards a block, so one offence disconnects the peer.
 */
export const PENALTY_BAD_BLOCK = 100

assert(START_STATUS_INTERVAL_MS < START_WAIT_MS, 'a starting validator asks before it gives up')
assert(SYNC_BUFFER_BYTES >= SYNC_RANGE_BYTES, 'a range fits the buffer')
assert(SYNC_RANGE_BYTES >= MAX_BLOCKS_ANSWER_BYTES, 'an honest answer is taken whole')
assert(SYNC_WINDOW_BLOCKS >= SYNC_BATCH_BLOCKS, 'a range fits the window')
