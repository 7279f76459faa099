/** Limits of the web server. */

// ---- settings -------------------------------------------------------------------------------------------------------
/** Maximum number of other nodes that a web page may query: one for each institution of a large network. */
export const MAX_HOSTS = 32
/** Maximum number of enrolment desks in the settings: enough for the registrars of several elections. */
export const MAX_DESKS = 32
/** Maximum length of a setting that holds a URL, a path, or a contact detail of the election office. */
export const MAX_TEXT_LENGTH = 256

// ---- connections ----------------------------------------------------------------------------------------------------
/**
 * Maximum number of connections. A browser opens up to six, so over a thousand browsers can load the page at
 * the same moment. A low limit of open files lowers it (`../open-files.ts`).
 */
export const MAX_CONNECTIONS = 8192
/** Maximum number of connections at the port for ACME, which only answers challenges and redirects. */
export const MAX_CHALLENGE_CONNECTIONS = 1024
/** The share of the maximum at which the server starts to close idle connections. */
export const CROWDED_SHARE = 0.5
/**
 * Maximum share of the connections for one client host (IP address). The limit is high because all voters in
 * a school or a mobile network may share one IP address.
 */
export const MAX_HOST_SHARE = 0.5
/** How long to wait before the next attempt to open a port. */
export const PORT_RETRY_MS = 2000
/** How long an idle connection stays open for the browser's next request. */
export const KEEP_ALIVE_MS = 10_000
/** Maximum bytes of a request's headers. Browsers send about 1 KiB, and the pages set no cookies. */
export const MAX_HEADER_BYTES: number = 8 * 1024
/** How long a request's headers may take to arrive. The headers fit into one packet. */
export const HEADERS_TIMEOUT_MS = 10_000
/**
 * How long a whole request may take to arrive: enough for the largest batch of ballots on a slow mobile
 * connection.
 */
export const REQUEST_TIMEOUT_MS = 60_000
/**
 * How long a connection may be silent before it is closed. The node produces every answer in less time than
 * this.
 */
export const SILENCE_MS = 90_000
/**
 * How long a browser may take to read an answer other than an election's archive: enough for a megabyte on
 * the slowest connection.
 */
export const READING_MS = 300_000
/** Maximum total size, in bytes, of the large answers that clients have not read yet. */
export const MAX_UNREAD_BYTES: number = 256 * 1024 * 1024
/**
 * Maximum total size, in bytes, of the large answers that the clients at one IP address have not read yet. It
 * is about four times the size of the longest list of elections.
 */
export const MAX_UNREAD_HOST_BYTES: number = MAX_UNREAD_BYTES / 4
/**
 * Answers up to this size do not count towards the limits on unread bytes, so they are never refused. The
 * memory that they use is still bounded, because a connection holds only one answer at a time.
 */
export const SMALL_ANSWER_BYTES: number = 64 * 1024

// ---- queries to the node --------------------------------------------------------------------------------------------
/** Maximum bytes of requests that the node has not answered yet. */
export const MAX_HELD_BYTES: number = 64 * 1024 * 1024
/**
 * Each received piece of a request's body counts as at least this many bytes, because holding even a one-byte
 * piece costs this much memory.
 */
export const MIN_HELD_PART_BYTES = 256
/** Maximum bytes of unanswered requests from one IP address: enough for thousands of ballots. */
export const MAX_HELD_HOST_BYTES: number = MAX_HELD_BYTES / 4
/**
 * The limits of the queues in which queries wait for the node. They are chosen so that a query gets its turn
 * within `PATIENCE_MS`.
 *
 * - `short` is for queries that the node answers from memory. One client IP address gets at most half of the
 *   slots.
 * - `voters` is for `voter`. It has more slots, because these queries cross to the node in batches.
 * - `ballots` has many slots, because a ballot keeps its slot until it is final.
 * - `envelopes` is for return codes, which wait for the trustee's thread (`../trustee/envelopes.ts`).
 * - `watch` is for clients that wait for a change. A client that finds no slot asks again and again instead.
 * - `long` is for answers that take as long as the client needs to read them, such as archives. The node
 *   serves sixteen archives at once, and drops a slow reader when another client asks for an archive. So
 *   `long` must let more than sixteen queries through, or the node would never learn that other clients are
 *   waiting.
 */
export const QUESTION_LINES = {
  short: { atOnce: 8, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  /**
   * The queue for the queries that the server itself makes to answer requests to `api/`. If these queries
   * used the `short` queue, a visitor could fill their own share of that queue directly, and also fill the
   * server's share through `api/`.
   */
  own: { atOnce: 4, atOncePerHost: 4, waiting: 2048, waitingPerHost: 2048 },
  voters: { atOnce: 256, atOncePerHost: 192, waiting: 4096, waitingPerHost: 2048 },
  ballots: { atOnce: 1024, atOncePerHost: 768, waiting: 4096, waitingPerHost: 2048 },
  envelopes: { atOnce: 256, atOncePerHost: 32, waiting: 4096, waitingPerHost: 2048 },
  watch: { atOnce: 4096, atOncePerHost: 3072, waiting: 0, waitingPerHost: 0 },
  long: { atOnce: 64, atOncePerHost: 8, waiting: 256, waitingPerHost: 64 },
} as const
/** How long a query waits in its queue. After that, the browser should ask another node. */
export const PATIENCE_MS = 5000
/** How long a refused browser should wait before it asks again. */
export const RETRY_AFTER_S = 5
/** How long an answer that is the same for all clients is reused, unless a further block is final sooner. */
export const SHARED_MS = 5000
/** Maximum bytes of shared answers in memory. */
export const MAX_SHARED_BYTES: number = 32 * 1024 * 1024
/** How long voters' queries are gathered before they cross to the node, if they keep coming. */
export const GATHER_MS = 80
/** The node collects this many bytes of an answer before it sends them to the server's thread. */
export const CROSSING_BYTES: number = 64 * 1024

// ---- the HTTP API ---------------------------------------------------------------------------------------------------
/** How long the server and its clients may cache a response of the HTTP API (`api/`). */
export const API_SECONDS = 5
/** Maximum total size of the HTTP API's cached responses, in bytes. */
export const MAX_API_BYTES: number = 32 * 1024 * 1024

// ---- the thread -----------------------------------------------------------------------------------------------------
/** How much the web server's thread lowers its priority, so that consensus gets the processor first. */
export const THREAD_NICENESS = 5
/** Maximum size of the thread's young generation. Each collection copies all held requests, so it is large. */
export const THREAD_YOUNG_MIB = 96
/**
 * How long to wait before restarting the web server's thread after it has died. The wait doubles after each
 * failed restart, up to `RESTART_MAX_MS`.
 */
export const RESTART_MS = 1000
export const RESTART_MAX_MS = 60_000
/** How often the web server's thread reports its metrics. */
export const FIGURES_MS = 1000
/** How often the certificate's files are checked for changes. */
export const CERTIFICATE_LOOK_MS = 60_000
/**
 * How long before a certificate expires the server starts to log warnings. Let's Encrypt renews a certificate
 * 30 days before it expires, so if only 14 days are left, the renewal has probably failed.
 */
export const CERTIFICATE_WARNING_MS: number = 14 * 24 * 3_600_000
