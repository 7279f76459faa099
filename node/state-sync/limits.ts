/** Limits and delays of state sync. */
import { assert } from '../../core/base/assert.ts'
import { MIB } from '../system/limits.ts'

// ---- serving --------------------------------------------------------------------------------------------------
/**
 * Maximum number of the newest states that a node remembers, so that all peers still have the height that one of
 * them has offered. They share nearly all their memory.
 */
export const MAX_RECENT_STATES = 8
/** Maximum number of older states that a node keeps for peers. Each can hold a copy of the live elections. */
export const MAX_KEPT_STATES = 3
/** How long a node keeps a state after the last request for it. */
export const KEPT_IDLE_MS = 60_000
/** How long a state that is in use is safe from another taking its place. */
export const KEPT_SAFE_MS = 600_000
/** How long a node keeps a state at most. A slower peer goes on at a later height, and keeps its pieces. */
export const KEPT_LIFE_MS = 3_600_000
/** A response ends with the piece that reaches this size. */
export const PIECES_RESPONSE_BYTES: number = MIB

// ---- fetching -------------------------------------------------------------------------------------------------
/** Minimum number of blocks that an empty chain must lack. One request fetches fewer. */
export const MIN_LAG_OF_EMPTY = 64
/**
 * Minimum number of blocks that any other chain must lack. Executing fewer takes a few minutes even if all are
 * full, and spares the trustee a recount.
 */
export const MIN_LAG = 1024
/** How long the next block may be served only cut, or refused as lacking, before the node fetches a state instead. */
export const BLOCKED_WAIT_MS = 5000
/** Maximum number of peers that one attempt asks. */
export const MAX_SOURCES = 4
/** Maximum number of requests for pieces that one peer gets at once. It must fit the limits of `snapshot`. */
export const REQUESTS_PER_SOURCE = 2
/** How long the node waits for the height that a peer offers, and for a peer's header to compare. */
export const OFFER_TIMEOUT_MS = 5000
/** How long one peer may take to prove its head. A block of 1 MiB takes a third of it at 1 Mbit/s. */
export const HEAD_TIMEOUT_MS = 30_000
/** How long the node waits for pieces before it asks a second peer for them. */
export const PIECES_HEDGE_MS = 3000
/** How long the node waits before it asks a peer again that has sent no piece. */
export const PIECES_RETRY_MS = 500
/** Maximum number of requests in a row that a peer may fail in one attempt. */
export const MAX_FAILED_REQUESTS = 4
/**
 * How long the first attempt goes on after it has lost a source, or found a new one. A slow peer could otherwise hold
 * the node with a height that no other peer has. The time doubles whenever it runs out, so every state arrives in the end.
 */
export const FIRST_PATIENCE_MS = 60_000
/** How long the node executes blocks after its first failed attempt, and after any. The time doubles in between. */
export const FIRST_RETRY_MS = 2000
export const MAX_RETRY_MS = 60_000

assert(KEPT_IDLE_MS < KEPT_SAFE_MS && KEPT_SAFE_MS < KEPT_LIFE_MS, 'a state in use is safe for a while')
assert(HEAD_TIMEOUT_MS < KEPT_IDLE_MS, 'a state is kept while its head is verified')
