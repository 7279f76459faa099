/** Limits of the web server. */
import { assert } from '../../core/base/assert.ts'
import { KIB, MIB } from '../system/limits.ts'
import { MAX_CONNECTIONS, MAX_HELD_BYTES, RPC_QUEUES } from '../web-link/limits.ts'

// ---- connections ----------------------------------------------------------------------------------------------------
/** The share of a lowered maximum above which a port is crowded. */
export const CROWDED_SHARE = 0.5
/**
 * Maximum share of the connections for one client host (IP address). The limit is high because all voters in
 * a school or a mobile network may share one IP address.
 */
export const MAX_HOST_SHARE = 0.5
/** How long a TLS handshake may take. */
export const HANDSHAKE_MS = 10_000
/** Maximum bytes of a request's headers. The pages set no cookies, but browsers send those of a parent domain. */
export const MAX_HEADER_BYTES: number = 16 * KIB
/**
 * Maximum bytes of one write with TLS: one record. A connection keeps a buffer as large as its largest write,
 * so a script that is written at once would more than double its memory.
 */
export const TLS_CHUNK_BYTES = 16_000
/** Maximum bytes of one write without TLS. Each write shows that the client still reads. */
export const PLAIN_CHUNK_BYTES: number = 128 * KIB

export interface ConnectionLimits {
  readonly maxConnections: number
  /** Maximum number of connections before idle ones are closed. With TLS, each needs about 110 kB. */
  readonly crowdedConnections: number
  /** Maximum number of idle connections that will hardly be used again, beyond `crowdedIdleMs`. */
  readonly maxSpent: number
  /** Maximum number of requests beside the first of each connection, over all connections. */
  readonly maxParallelCalls: number
  /** How long an idle connection stays open: while a voter reads, and less than routers remember it. */
  readonly idleMs: number
  /** How long it stays open at a crowded port: long enough for the next request of a page that loads. */
  readonly crowdedIdleMs: number
  /** How long it stays open at a crowded port before its first request: longer than a slow handshake. */
  readonly crowdedUnusedMs: number
  /** How long it stays open at a crowded port that had room for it at first: while most voters read. */
  readonly crowdedReadingMs: number
  /** How long a client may take to read its last answer and leave, after GOAWAY. */
  readonly lingerMs: number
  /** How long headers of HTTP/1.1, or the response to the settings of HTTP/2, may take: one packet. */
  readonly headersMs: number
  /** How long a whole request may take to arrive: enough for a batch of ballots on a slow connection. */
  readonly requestMs: number
  /** How long a client may take to read one chunk, or to open its window for it. */
  readonly silenceMs: number
  /** How long the server waits between two checks of the time limits and the counts of frames. */
  readonly checkMs: number
}

export const CONNECTION_LIMITS: ConnectionLimits = {
  maxConnections: MAX_CONNECTIONS,
  crowdedConnections: 2048,
  maxSpent: 64,
  maxParallelCalls: 4096,
  idleMs: 180_000,
  crowdedIdleMs: 2000,
  crowdedUnusedMs: 2 * HANDSHAKE_MS,
  crowdedReadingMs: 60_000,
  lingerMs: 10_000,
  headersMs: 10_000,
  requestMs: 60_000,
  silenceMs: 90_000,
  checkMs: 1000,
}

// ---- one connection with HTTP/2 -------------------------------------------------------------------------------------
/** Maximum number of open requests. Clients assume this number until they know the server's settings. */
export const MAX_STREAMS = 100
/** Maximum number of reset streams between two checks. A page that closes resets all of its streams. */
export const MAX_RESETS: number = 2 * MAX_STREAMS
/** Maximum number of PING, SETTINGS and GOAWAY frames between two checks. Some proxies ping at each reset. */
export const MAX_CONTROL_FRAMES: number = MAX_STREAMS
/**
 * Maximum bytes between two checks that belong to no request. It exceeds a flow-control window, because that
 * much of a body may be on its way when its stream is reset.
 */
export const MAX_OVERHEAD_BYTES: number = 96 * KIB
/** Maximum number of a request's header fields. Each cookie of a parent domain is one. */
export const MAX_HEADER_FIELDS = 256
/** Maximum memory of a session: enough for the headers and one unsent chunk of each stream. */
export const MAX_SESSION_MEGABYTES = 4

// ---- unread answers -------------------------------------------------------------------------------------------------
/** Maximum total size, in bytes, of the large responses and events that clients have not read yet. */
export const MAX_UNREAD_BYTES: number = 256 * MIB
/**
 * Maximum total size, in bytes, of the large responses that the clients at one IP address have not read yet.
 * It is about four times the size of the longest list of elections.
 */
export const MAX_UNREAD_HOST_BYTES: number = MAX_UNREAD_BYTES / 4
/**
 * Answers up to this size do not count towards the limits on unread bytes, so they are never refused. The
 * memory that they use is still bounded, by the limits on connections and parallel requests.
 */
export const SMALL_RESPONSE_BYTES: number = 64 * KIB

// ---- queries to the node --------------------------------------------------------------------------------------------
/**
 * Each received chunk of a request's body counts as at least this many bytes, because holding even a one-byte
 * chunk costs this much memory.
 */
export const MIN_HELD_PART_BYTES = 256
/** Maximum bytes of unanswered requests from one IP address: enough for thousands of ballots. */
export const MAX_HELD_HOST_BYTES: number = MAX_HELD_BYTES / 4
/** How long a refused browser should wait before it asks again. */
export const RETRY_AFTER_S = 5
/** How long a response that is the same for all clients is reused, unless a further block is final sooner. */
export const SHARED_MS = 5000
/** Maximum bytes of shared answers in memory. */
export const MAX_SHARED_BYTES: number = 32 * MIB

/** How long a translation, or its absence, is remembered. */
export const TRANSLATION_MS = 2000

// ---- the HTTP API ---------------------------------------------------------------------------------------------------
/** How long the server and its clients may cache a response of the HTTP API (`api/`). */
export const API_SECONDS = 5
/** Maximum total size of the responses in each of the HTTP API's two caches, in bytes. */
export const MAX_API_BYTES: number = 32 * MIB
/**
 * The limits of the queues for blocks and validators, and for ballots. A full block keeps the server busy,
 * and a ballot may wait for the lists of an ended election. Together they have fewer slots than the queue
 * `own`, so that results always find one there.
 */
export const API_QUEUES = {
  blocks: { atOnce: 1, atOncePerHost: 1, waiting: 1024, waitingPerHost: 256 },
  ballots: { atOnce: 2, atOncePerHost: 1, waiting: 1024, waitingPerHost: 256 },
} as const
/** Maximum number of listeners to `api/events`. At the limit, a newcomer displaces one of the host that has most. */
export const LISTENERS = { atOnce: 2048, atOncePerHost: 64, waiting: 0, waitingPerHost: 0 } as const
/**
 * Maximum number of listeners that are woken at once, and the pause after them. Their process also serves the voters,
 * and needs about 30 ms for a thousand writes. A round of all listeners takes 0.4 seconds.
 */
export const LISTENER_TURN = { listeners: 40, pauseMs: 8 } as const
/** How long a listener gets nothing at most: less than `silenceMs`, and than the time limits of proxies. */
export const LISTENER_PING_MS = 20_000
/** Maximum size of the events that wait for a listener to read them, without the last one. */
export const LISTENER_PART_BYTES: number = 16 * KIB
/** Maximum number of a block's transactions that are described between two pauses. */
export const TRANSACTIONS_PER_SLICE = 16
/**
 * Maximum number of chunks of all archives that are compressed at once. More would take the processor from the
 * node.
 */
export const MAX_COMPRESSED_CHUNKS = 1

assert(
  API_QUEUES.blocks.atOnce + API_QUEUES.ballots.atOnce < RPC_QUEUES.own.atOnce,
  'results keep a slot of their own',
)
