/** Limits and delays of responses to peers. */

import { assert } from '../../core/base/assert.ts'
import { MAX_BLOCKS_RESPONSE_BYTES } from '../block-sync/limits.ts'
import { KIB } from '../system/limits.ts'

/**
 * Maximum number of elections for which the node builds Merkle proofs without pausing, while it serves the
 * list of elections. This many proofs take a few milliseconds.
 */
export const LISTED_AT_ONCE = 64
/** Maximum number of elections whose encoded proofs the node keeps until the next block. */
export const MAX_CACHED_ELECTION_PROOFS = 8
/** How often the node checks whether a response to `cast` has waited long enough, if no block comes. */
export const CAST_LOOK_MS = 250
/** Maximum number of ballots that wait for one batch. More could not all reach the proposer in time. */
export const MAX_HELD_CASTS = 64
/** Maximum number of held answers that the node proves without a pause: about ten milliseconds of work. */
export const PROOFS_AT_ONCE = 64
/** How long other answers to `watch` wait if many telephones get their proofs. */
export const HALL_LEAD_MS = 700
/**
 * Maximum number of elections whose last change the node remembers for `watch`, in each scope. A client that
 * asks about older changes is told to read everything again.
 */
export const MAX_RECENT_CHANGES = 1024
/**
 * Bytes of each chunk in which an election's archive is sent. Small chunks keep the stream's buffers small.
 */
export const ARCHIVE_CHUNK_BYTES: number = 64 * KIB
/**
 * Maximum number of archives that are served at once. Each archive needs memory for a few chunks and part of
 * a processor core.
 */
export const MAX_ARCHIVES_AT_ONCE = 16
/** Minimum speed at which a client must read an archive while other clients wait: half a megabit a second. */
export const MIN_ARCHIVE_BYTES_PER_SECOND: number = 64 * KIB
/**
 * How long a client may read an archive more slowly than `MIN_ARCHIVE_BYTES_PER_SECOND`. The node also
 * assumes that a refused client keeps waiting for this long.
 */
export const ARCHIVE_PATIENCE_MS = 60_000

assert(ARCHIVE_CHUNK_BYTES <= MAX_BLOCKS_RESPONSE_BYTES, 'pieces are smaller than answers')

/** How long a relay waits for each hop. All hops fit into the time that the asker gives one peer. */
export const RELAY_HOP_MS = 800
/** Maximum number of nodes that a relay asks besides the validators and the peers of its settings. */
export const MAX_RELAY_STRANGERS = 16
/**
 * Maximum size of the proof of offices in the response to `voter`, which is small. A client requests a larger
 * one.
 */
export const MAX_ENCLOSED_OFFICES_BYTES = 131_072
