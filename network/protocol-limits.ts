/**
 * Defines the limits of all protocols. A request is one frame. A response is a series of
 * frames, and the last frame marks the response as complete.
 *
 * Validators' votes and voters' ballots share one connection. A second connection would deliver a proposed
 * block long before the ballots that it names.
 */
import { assert } from '../core/base/assert.ts'
import * as limits from './limits.ts'
import * as blocks from './messages/blocks.ts'
import * as queries from './messages/queries.ts'
import { PIECES_REQUEST } from './messages/snapshot.ts'
import { IDS, OUTCOMES } from './messages/transactions.ts'
import { CAST_REQUEST, CHANGES, VOTER_REQUEST, WATCH_REQUEST } from './messages/voting.ts'
import type { Protocol } from './types.ts'

export interface ProtocolLimits {
  readonly requestBytes: number
  readonly chunkBytes: number
  readonly chunks: number
  readonly responseBytes: number
  /**
   * Whether an oversized answer is cut short, so that the peer can ask for the rest. If false, an oversized
   * answer is refused.
   */
  readonly isList: boolean
  /** How long to wait for a peer to send its request, to send the next chunk, or to read a chunk. */
  readonly idleMs: number
  /**
   * Maximum number of concurrent requests. `streamsPerPeer` applies to each peer, and `streams` to all peers
   * together. Peers that this host stays connected to, such as validators, do not count towards `streams`.
   */
  readonly streams: number
  readonly streamsPerPeer: number
}

const MIB = 1024 * 1024

/** For requests whose responses cost the node much work. */
const FEW_STREAMS = { streams: 16, streamsPerPeer: 4 }

/**
 * Returns the limits for a response that is refused if it is too large, instead of being cut short. The
 * defaults suit a short response that is read from memory.
 */
function createAtomicResponseLimits(
  requestBytes: number,
  chunkBytes: number,
  more: Partial<ProtocolLimits> = {},
): ProtocolLimits {
  const defaults = { chunks: 1, isList: false, idleMs: 10_000, streams: 64, streamsPerPeer: 8 }
  return { requestBytes, chunkBytes, responseBytes: chunkBytes, ...defaults, ...more }
}

/**
 * Returns the limits for a response that is a list of large items read from disk. Only a few requests run at
 * once. An oversized answer is cut short, and the peer can then ask for the rest.
 */
function createListResponseLimits(
  requestBytes: number,
  chunkBytes: number,
  chunks: number,
  more: Partial<ProtocolLimits> = {},
): ProtocolLimits {
  const defaults = { responseBytes: 64 * MIB, isList: true, idleMs: 30_000, streams: 16, streamsPerPeer: 4 }
  return { requestBytes, chunkBytes, chunks, ...defaults, ...more }
}

/** The limits of every protocol. The compiler reports a protocol that has no entry. */
export const PROTOCOL_LIMITS: Readonly<Record<Protocol, ProtocolLimits>> = {
  status: createAtomicResponseLimits(0, blocks.STATUS.maxBytes),
  statement: createAtomicResponseLimits(blocks.STATEMENT_REQUEST.maxBytes, limits.MAX_STATEMENT_BYTES),
  // Allow only a few requests at once, because each response costs a signature, and only validators that were
  // restored from a backup send this request.
  reached: createAtomicResponseLimits(blocks.REACHED_REQUEST.maxBytes, blocks.REACHED.maxBytes, {
    streams: 8,
    streamsPerPeer: 2,
  }),
  // Each request makes the node ask its neighbours. A chunk has the responses of one of up to 256 validators.
  around: createListResponseLimits(blocks.AROUND_REQUEST.maxBytes, blocks.RELAYED.maxBytes, 256, {
    responseBytes: 4 * MIB,
    idleMs: 10_000,
    streams: 4,
    streamsPerPeer: 2,
  }),
  // Enough for the prepares of 256 validators and the ids of a block's transactions.
  prepared: createAtomicResponseLimits(limits.MAX_STATEMENT_BYTES, MIB, { streamsPerPeer: 2 }),
  blocks: createListResponseLimits(
    blocks.BLOCKS_REQUEST.maxBytes,
    blocks.CERTIFIED_BLOCK.maxBytes,
    limits.MAX_BLOCKS_PER_REQUEST,
  ),
  'keep-state': createAtomicResponseLimits(blocks.LIGHT_REQUEST.maxBytes, queries.HEIGHTS.maxBytes),
  // The largest piece is an election's record. The lists of an ended election are first loaded from disk.
  snapshot: createListResponseLimits(
    PIECES_REQUEST.maxBytes,
    queries.CERTIFIED_RESPONSE.maxBytes,
    limits.MAX_PIECES_PER_REQUEST,
    {
      responseBytes: queries.CERTIFIED_RESPONSE.maxBytes + MIB,
    },
  ),
  transactions: createListResponseLimits(
    IDS.maxBytes,
    limits.MAX_TRANSACTION_BYTES,
    limits.MAX_BATCH_TRANSACTIONS,
  ),
  // Enough for one block's transactions (1 MiB), plus 3 MiB of data that speeds up their verification.
  offered: createListResponseLimits(IDS.maxBytes, limits.MAX_BATCH_BYTES, limits.MAX_BATCH_TRANSACTIONS, {
    responseBytes: 8 * MIB,
  }),
  // The response comes only after the ballots' proofs are verified, so it may take a while.
  submit: createAtomicResponseLimits(limits.MAX_BATCH_BYTES, OUTCOMES.maxBytes, { idleMs: 60_000 }),
  // Enough for the summaries of 1,000 live elections, with their proofs. To list more, a client sends further
  // requests.
  elections: createListResponseLimits(
    queries.ELECTIONS_REQUEST.maxBytes,
    queries.MAX_SMALL_RESPONSE_BYTES,
    4096,
    {
      responseBytes: 16 * MIB,
      idleMs: 10_000,
    },
  ),
  summary: createAtomicResponseLimits(queries.UUID.maxBytes, queries.MAX_SMALL_RESPONSE_BYTES),
  growth: createAtomicResponseLimits(queries.GROWTH_REQUEST.maxBytes, queries.MAX_SMALL_RESPONSE_BYTES),
  validators: createAtomicResponseLimits(0, queries.MAX_SMALL_RESPONSE_BYTES),
  governance: createAtomicResponseLimits(0, queries.CERTIFIED_RESPONSE.maxBytes),
  election: createAtomicResponseLimits(queries.UUID.maxBytes, queries.CERTIFIED_RESPONSE.maxBytes, {
    idleMs: 20_000,
  }),
  ballot: createAtomicResponseLimits(queries.BALLOT_REQUEST.maxBytes, queries.MAX_SMALL_RESPONSE_BYTES),
  // Each voter gets a copy of the election. A larger one is read by `election`, whose response voters share.
  voter: createAtomicResponseLimits(VOTER_REQUEST.maxBytes, MIB / 4, {
    chunks: 3,
    responseBytes: MIB / 2,
    idleMs: 20_000,
  }),
  voters: createAtomicResponseLimits(queries.VOTERS_REQUEST.maxBytes, MIB / 4, FEW_STREAMS),
  // These two hold their responses back, so many of them are open at once.
  cast: createAtomicResponseLimits(CAST_REQUEST.maxBytes, queries.MAX_SMALL_RESPONSE_BYTES, {
    chunks: 2,
    responseBytes: 2 * queries.MAX_SMALL_RESPONSE_BYTES,
    idleMs: 60_000,
    streams: 256,
  }),
  watch: createAtomicResponseLimits(WATCH_REQUEST.maxBytes, limits.MAX_WATCHED_VOTER_BYTES, {
    chunks: 4,
    responseBytes: CHANGES.maxBytes + limits.MAX_WATCHED_VOTER_BYTES,
    idleMs: limits.MAX_WATCH_MS + 10_000,
    streams: 256,
  }),
  // Enough for 64 lines of 128 bytes each. Requests wait for the trustee's thread in queues of their own.
  envelopes: createAtomicResponseLimits(queries.ENVELOPES_REQUEST.maxBytes, 16_384, { streams: 256 }),
  // Heights are read from an index on disk, a limited number at a time.
  acts: createAtomicResponseLimits(queries.PAGE_REQUEST.maxBytes, queries.HEIGHTS.maxBytes, FEW_STREAMS),
  // These two serve the listeners to events. A response reads many records, or blocks from disk.
  records: createAtomicResponseLimits(
    queries.RECORDS_REQUEST.maxBytes,
    queries.CERTIFIED_RESPONSE.maxBytes,
    FEW_STREAMS,
  ),
  'count-end': createAtomicResponseLimits(queries.UUID.maxBytes, MIB, FEW_STREAMS),
  // An archive's size has no limit here: voters can make an archive grow, so a fixed limit would let them
  // prevent a recount. The client derives its own limits on size and time from the election's certified
  // record (client/archive/download-limits.ts).
  archive: createAtomicResponseLimits(queries.UUID.maxBytes + 1, queries.CERTIFIED_RESPONSE.maxBytes, {
    chunks: Number.MAX_SAFE_INTEGER,
    responseBytes: Number.MAX_SAFE_INTEGER,
    idleMs: 60_000,
    streams: 32,
    streamsPerPeer: 2,
  }),
  'left-out': createListResponseLimits(
    queries.PAGE_REQUEST.maxBytes,
    queries.INDEXED_BALLOT.maxBytes,
    limits.MAX_BATCH_TRANSACTIONS,
    {
      streams: 4,
      streamsPerPeer: 2,
    },
  ),
  // Answers are kept short, because reading a header from disk means reading its whole block.
  light: createAtomicResponseLimits(blocks.LIGHT_REQUEST.maxBytes, blocks.LIGHT_BLOCK.maxBytes, {
    chunks: limits.MAX_LIGHT_BLOCKS,
    responseBytes: limits.MAX_LIGHT_BLOCKS * blocks.LIGHT_BLOCK.maxBytes,
    streams: 32,
    streamsPerPeer: 4,
  }),
  diagnostics: createAtomicResponseLimits(0, MIB, { streams: 4, streamsPerPeer: 2 }),
  links: createAtomicResponseLimits(limits.MAX_LINKS_REQUEST_BYTES, 0, {
    streams: 8,
    streamsPerPeer: 4,
    idleMs: 20_000,
  }),
  lost: createAtomicResponseLimits(0, limits.MAX_PEER_NAME_BYTES, {
    chunks: limits.MAX_LINKS,
    responseBytes: limits.MAX_LINKS * limits.MAX_PEER_NAME_BYTES,
  }),
}

for (const bounds of Object.values(PROTOCOL_LIMITS)) {
  assert(bounds.responseBytes >= bounds.chunkBytes, 'a response holds its largest chunk')
  assert(bounds.streams >= bounds.streamsPerPeer, 'the limit for one peer is within the limit for all')
}
