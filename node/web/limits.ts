/** Limits of the web server. */
import { assert } from '../../core/base/index.ts'
import { KIB, MIB } from '../system/limits.ts'

// ---- settings -------------------------------------------------------------------------------------------------------

// ---- connections ----------------------------------------------------------------------------------------------------
/**
 * Maximum number of connections. A low limit of open files lowers it
 * (`./open-file-limit.ts`).
 */
export const MAX_CONNECTIONS = 8192
/** Maximum number of connections at the port for ACME, which only answers challenges and redirects. */
export const MAX_CHALLENGE_CONNECTIONS = 1024
/** The share of a lowered maximum above which a port is crowded. */
export const CROWDED_SHARE = 0.5
/**
 * Maximum share of the connections for one client host (IP address). The limit is high because all voters in
 * a school or a mobile network may share one IP address.
 */
export const MAX_HOST_SHARE = 0.5
/** How long to wait before the next attempt to open a port. */
export const PORT_RETRY_MS = 2000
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

// ---- stopping -------------------------------------------------------------------------------------------------------
/**
 * How long a server that stops waits for its open responses. That is enough for the next block, which brings
 * the waiting voters their receipts, and far less than the 10 seconds after which Docker kills a process.
 */
export const STOP_GRACE_MS = 3000
/** How long the server then keeps its connections, so that its refusals are sent. */
export const STOP_REFUSAL_MS = 200
/** How long the node waits for the web server's thread after the grace period. Then it stops anyway. */
export const STOP_THREAD_MS = 5000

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
/**
 * How long a browser may take to read a response other than an election's archive: enough for a megabyte on
 * the slowest connection.
 */
export const READING_MS = 300_000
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
/** Maximum bytes of requests that the node has not answered yet. */
export const MAX_HELD_BYTES: number = 64 * MIB
/**
 * Each received chunk of a request's body counts as at least this many bytes, because holding even a one-byte
 * chunk costs this much memory.
 */
export const MIN_HELD_PART_BYTES = 256
/** Maximum bytes of unanswered requests from one IP address: enough for thousands of ballots. */
export const MAX_HELD_HOST_BYTES: number = MAX_HELD_BYTES / 4
/**
 * The limits of the queues in which queries wait for the node. They are chosen so that a query gets its turn
 * within `QUEUE_PATIENCE_MS`.
 *
 * - `short` is for queries that the node answers from memory. One client IP address gets at most half of the
 *   slots.
 * - `voters` is for `voter`. It has more slots, because these queries cross to the node in batches.
 * - `boards` is for queries about ballots, which wait for the disk if their election has ended. It has more
 *   slots than the node lets wait (`../chain/limits.ts`), so live elections keep some.
 * - `ballots` has many slots, because a ballot keeps its slot until it is final.
 * - `envelopes` is for return codes, which wait for the trustee's thread (`../trustee/envelopes.ts`).
 * - `watch` is for clients that wait for a change. A client that finds no slot asks again and again instead.
 * - `events` is for the proofs from which clients derive events.
 * - `long` is for responses that take as long as the client needs to read them, such as archives. The node
 *   serves sixteen archives at once, and drops a slow reader when another client asks for an archive. So
 *   `long` must let more than sixteen queries through, or the node would never learn that other clients are
 *   waiting.
 */
export const RPC_QUEUES = {
  short: { atOnce: 8, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  /**
   * The queue for the queries that the server itself makes to answer requests to `api/`. If these queries
   * used the `short` queue, a visitor could fill their own share of that queue directly, and also fill the
   * server's share through `api/`.
   */
  own: { atOnce: 4, atOncePerHost: 4, waiting: 2048, waitingPerHost: 2048 },
  voters: { atOnce: 256, atOncePerHost: 192, waiting: 4096, waitingPerHost: 2048 },
  boards: { atOnce: 56, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  ballots: { atOnce: 1024, atOncePerHost: 768, waiting: 4096, waitingPerHost: 2048 },
  envelopes: { atOnce: 256, atOncePerHost: 32, waiting: 4096, waitingPerHost: 2048 },
  watch: { atOnce: 4096, atOncePerHost: 3072, waiting: 0, waitingPerHost: 0 },
  events: { atOnce: 2, atOncePerHost: 1, waiting: 2048, waitingPerHost: 256 },
  long: { atOnce: 64, atOncePerHost: 8, waiting: 256, waitingPerHost: 64 },
} as const
/** How long a refused browser should wait before it asks again. */
export const RETRY_AFTER_S = 5
/** How long a response that is the same for all clients is reused, unless a further block is final sooner. */
export const SHARED_MS = 5000
/** Maximum bytes of shared answers in memory. */
export const MAX_SHARED_BYTES: number = 32 * MIB
/** How long voters' queries are gathered before they cross to the node, if they keep coming. */
export const GATHER_MS = 80
/** The node collects this many bytes of a response before it sends them to the server's thread. */
export const CROSSING_BYTES: number = 64 * KIB

// ---- the HTTP API ---------------------------------------------------------------------------------------------------
/** How long the server and its clients may cache a response of the HTTP API (`api/`). */
export const API_SECONDS = 5
/** Maximum total size of the responses in each of the HTTP API's two caches, in bytes. */
export const MAX_API_BYTES: number = 32 * MIB
/**
 * The limits of the queues for blocks and validators, and for ballots. A full block keeps this thread busy,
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
 * Maximum number of listeners that are woken at once, and the pause after them. Their thread also serves the voters,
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
 * Maximum number of chunks of all archives that are compressed at once. Compression shares four threads with
 * the node's database and files.
 */
export const MAX_COMPRESSED_CHUNKS = 1

// ---- the thread -----------------------------------------------------------------------------------------------------
/** How much the web server's thread lowers its priority, so that consensus gets the processor first. */
export const THREAD_NICENESS = 5
/** Maximum size of the thread's young generation. A larger one keeps ended streams in memory for longer. */
export const THREAD_YOUNG_MIB = 24
/**
 * Maximum size of the thread's old generation, far above its needs. With a larger one, V8 lets the heap grow
 * to four times its live objects, and closed connections keep their memory until they are collected. V8 has one
 * `--max-old-space-size` for all threads, so an operator who sets it replaces this limit.
 */
export const THREAD_OLD_MIB = 1024
/**
 * How long to wait before restarting the web server's thread after it has died. The wait doubles after each
 * failed restart, up to `RESTART_MAX_MS`.
 */
export const RESTART_MS = 1000
export const RESTART_MAX_MS = 60_000
/** How often the web server's thread reports its metrics. */
export const MEASUREMENTS_MS = 1000
/** How often the certificate's files are checked for changes. */
export const CERTIFICATE_CHECK_MS = 60_000
/**
 * How long before a certificate expires the server starts to log warnings. Let's Encrypt renews a certificate
 * 30 days before it expires, so if only 14 days are left, the renewal has probably failed.
 */
export const CERTIFICATE_WARNING_MS: number = 14 * 24 * 3_600_000

assert(
  API_QUEUES.blocks.atOnce + API_QUEUES.ballots.atOnce < RPC_QUEUES.own.atOnce,
  'results keep a slot of their own',
)
