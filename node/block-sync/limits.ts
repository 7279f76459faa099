/** Limits and delays for catching up with the chain. */
import { assert } from '../../core/base/assert.ts'
import { MIB } from '../system/limits.ts'

/**
 * How often peers are asked for their height. If the node misses a gossiped block, it notices within this
 * time.
 */
export const STATUS_INTERVAL_MS = 2000
/**
 * How often a node asks a peer whose height it knows from gossip. The response also shows the peer's clock.
 */
export const ON_TIME_STATUS_INTERVAL_MS = 15_000
/** How often a resting node asks each peer for its height and clock. Pulses show a missed block sooner. */
export const RESTING_STATUS_INTERVAL_MS = 120_000
/**
 * Maximum number of validators and configured peers that are asked for their height at once. The same limit
 * applies separately to all other peers.
 */
export const MAX_STATUS_PEERS = 16
/**
 * How long a validator waits at startup for a quorum of validators to report their heights. After that, it
 * continues with the peers that it can reach.
 */
export const START_WAIT_MS = 3000
/** How often a validator asks its peers for their heights during startup. */
export const START_STATUS_INTERVAL_MS = 200
/**
 * How long the node waits before it asks a peer for its height again, if that peer has never answered. Most
 * such peers are clients.
 */
export const STATUS_SILENCE_MS = 30_000
/** Maximum number of a peer's status requests whose times are kept. They show a slow link within half a minute. */
export const MAX_TIMED_REQUESTS = 2
/** How long the node waits for a peer's response about its height. */
export const STATUS_TIMEOUT_MS = 2000
/** How long the node waits for each block that it has requested from a peer. */
export const BLOCKS_TIMEOUT_MS = 10_000
/**
 * How long the node waits for a piece of a state. The largest has 33 MiB, and takes this long at 1 Mbit/s. The
 * transport gives up sooner on a silent peer.
 */
export const PIECE_TIMEOUT_MS = 300_000
/** How long the node waits for a missing block to arrive by gossip before it requests the block. */
export const SYNC_GRACE_MS = 300
/** Maximum number of blocks in one request. It must not exceed the limit of the `blocks` protocol. */
export const SYNC_BATCH_BLOCKS = 64
/**
 * Maximum total size of the blocks that the node accepts in one response. An honest peer has the same limit
 * for sending (`MAX_BLOCKS_RESPONSE_BYTES`). If a response ends at this limit, the node requests the rest of
 * the range again, from any peer.
 */
export const SYNC_RANGE_BYTES: number = 16 * MIB
/**
 * Maximum number of block ranges that are fetched at once, each from a different peer. One extra range is
 * allowed if it contains the next block to import, because all later blocks are waiting for that block.
 */
export const SYNC_RANGES = 4
/**
 * Maximum total size of the downloaded blocks that are waiting for earlier blocks. It is enough for all
 * requested ranges.
 */
export const SYNC_BUFFER_BYTES: number = SYNC_RANGES * SYNC_RANGE_BYTES
/**
 * How far beyond its own height the node may request blocks. This allows two full requests for each of the
 * `SYNC_RANGES` peers. The window limits how many blocks are buffered when blocks are small.
 */
export const SYNC_WINDOW_BLOCKS: number = 2 * SYNC_RANGES * SYNC_BATCH_BLOCKS
/**
 * How long the node waits for the next range of blocks before it asks a second peer, so that one slow peer
 * does not delay the import.
 */
export const SYNC_HEDGE_MS = 3000
/**
 * If a node lacks at most this many blocks, it asks a second peer after `SYNC_GRACE_MS` instead of
 * `SYNC_HEDGE_MS`, because the other validators may need its vote soon.
 */
export const SYNC_NEAR_BLOCKS = 4
/**
 * How often a validator asks peers for their heights between seeing a commit vote and getting the final
 * block. The peers may have finalised the block without this validator.
 */
export const OVERDUE_STATUS_INTERVAL_MS = 500
/**
 * Maximum number of validators and configured peers that are asked for their height in each
 * `OVERDUE_STATUS_INTERVAL_MS`. The same limit applies separately to all other peers.
 */
export const OVERDUE_STATUS_PEERS = 4
/**
 * How long the node stops asking a peer for blocks after the peer has sent a wrong block. It also applies to
 * a peer that was so slow that another peer delivered the requested blocks first.
 */
export const SYNC_AVOID_MS = 30_000
/** How long the node stops asking a peer for blocks after the peer has answered a request with no blocks. */
export const SYNC_PATIENCE_MS = 2000
/** How long the node waits before it asks its peers again for a block that is damaged on its disk. */
export const MEND_RETRY_MS = 5000
/** Maximum number of peers that are asked for a damaged block in one attempt. */
export const MAX_MEND_PEERS = 16
/**
 * How long the node waits for f + 1 validators' copies of a cut block before it makes do with its other peers.
 * It is enough for a start, and for a validator's restart.
 */
export const CUT_PATIENCE_MS = 60_000
/** Maximum number of peers whose heights are remembered. */
export const MAX_KNOWN_PEERS = 1024

/**
 * Penalty points for a block with an invalid certificate. An honest node checks certificates before it
 * forwards a block, so one offence disconnects the peer.
 */
export const PENALTY_BAD_BLOCK = 100

/** Maximum bytes of blocks in one response. A peer that needs more blocks sends another request. */
export const MAX_BLOCKS_RESPONSE_BYTES: number = 16 * MIB

assert(START_STATUS_INTERVAL_MS < START_WAIT_MS, 'a starting validator asks before it gives up')
assert(SYNC_BUFFER_BYTES >= SYNC_RANGE_BYTES, 'a range fits the buffer')
assert(SYNC_RANGE_BYTES >= MAX_BLOCKS_RESPONSE_BYTES, 'an honest answer is taken whole')
assert(SYNC_WINDOW_BLOCKS >= SYNC_BATCH_BLOCKS, 'a range fits the window')
