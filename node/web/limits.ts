/** The limits of the web server, each with its reason. */

// ---- settings -------------------------------------------------------------------------------------------------------
/** Maximum number of other nodes that a page asks: one for each institution of a large network. */
export const MAX_HOSTS = 32
/** Maximum number of enrolment desks: one for each registrar of several elections. */
export const MAX_DESKS = 32
/** Maximum length of a web address, a path, or a contact detail of the office. */
export const MAX_TEXT_LENGTH = 256

// ---- connections ----------------------------------------------------------------------------------------------------
/**
 * Maximum number of connections. A browser opens up to six, so over a thousand browsers can load the page at
 * the same moment.
 */
export const MAX_CONNECTIONS = 8192
/** Number of open connections at which the server starts to close idle connections. */
export const CROWDED_CONNECTIONS: number = MAX_CONNECTIONS / 2
/**
 * Maximum number of connections from one host. It is high because all voters in a school or a mobile network
 * may share one IP address.
 */
export const MAX_HOST_CONNECTIONS: number = MAX_CONNECTIONS / 2
/** How long a connection waits for the browser's next request. */
export const KEEP_ALIVE_MS = 10_000
/** Maximum bytes of a request's headers. Browsers send about 1 KiB, and the pages set no cookies. */
export const MAX_HEADER_BYTES: number = 8 * 1024
/** How long the headers may take to arrive. They fit into one packet. */
export const HEADERS_TIMEOUT_MS = 10_000
/**
 * How long a whole request may take to arrive: enough for the largest batch of ballots on a slow mobile
 * connection.
 */
export const REQUEST_TIMEOUT_MS = 60_000
/** How long a connection may be silent. This is longer than the node needs for any answer. */
export const SILENCE_MS = 90_000
/**
 * How long a browser may take to read an answer that is not an archive: enough for a megabyte on the slowest
 * connection.
 */
export const READING_MS = 300_000
/** Maximum bytes of large answers that clients have not read yet. */
export const MAX_UNREAD_BYTES: number = 256 * 1024 * 1024
/** Maximum unread bytes of one host: about four of the longest lists of elections. */
export const MAX_UNREAD_HOST_BYTES: number = MAX_UNREAD_BYTES / 4
/**
 * Answers up to this size do not count towards the limits on unread bytes, so they are never refused. Their
 * memory is bounded because a connection holds only one answer at a time.
 */
export const SMALL_ANSWER_BYTES: number = 64 * 1024

// ---- questions to the node ------------------------------------------------------------------------------------------
/** Maximum bytes of requests that the node has not answered yet. */
export const MAX_HELD_BYTES: number = 64 * 1024 * 1024
/**
 * Each received piece of a request's body counts as at least this many bytes, because even a piece of one
 * byte needs that much memory.
 */
export const MIN_HELD_PART_BYTES = 256
/** Maximum bytes of one host's unanswered requests: enough for thousands of ballots. */
export const MAX_HELD_HOST_BYTES: number = MAX_HELD_BYTES / 4
/**
 * The limits of each queue of questions, chosen so that a question gets its turn within `PATIENCE_MS`.
 * `short` questions are answered from the node's memory, and one host gets at most half of the places.
 * `ballots` has many places, because ballots wait to be verified together. A `long` answer lasts as long as
 * the client reads. The node itself serves sixteen archives at once and displaces slow readers, so `long`
 * must admit more than sixteen for that to work.
 */
export const QUESTION_LINES = {
  short: { atOnce: 8, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  /**
   * The queue for the questions that the server itself asks to answer `api/`. If they used the `short` queue,
   * a visitor could occupy a second host's share of it through `api/`.
   */
  own: { atOnce: 4, atOncePerHost: 4, waiting: 2048, waitingPerHost: 2048 },
  ballots: { atOnce: 512, atOncePerHost: 256, waiting: 4096, waitingPerHost: 2048 },
  long: { atOnce: 64, atOncePerHost: 8, waiting: 256, waitingPerHost: 64 },
} as const
/** How long a question waits in its queue. After that, the browser should ask another node. */
export const PATIENCE_MS = 5000
/** How long a refused browser should wait before it asks again. */
export const RETRY_AFTER_S = 5
/**
 * How long an answer that is the same for all clients is reused. The delay hardly matters, because a block is
 * already about this old when it arrives.
 */
export const SHARED_MS = 1000
/** Maximum bytes of shared answers in memory. */
export const MAX_SHARED_BYTES: number = 32 * 1024 * 1024
/** The node collects this many bytes of an answer before it sends them to the server's thread. */
export const CROSSING_BYTES: number = 64 * 1024

// ---- addresses for software -----------------------------------------------------------------------------------------
/** How long the server and its clients may cache an answer below `api/`. */
export const API_SECONDS = 5
/** Maximum bytes of cached answers below `api/`. */
export const MAX_API_BYTES: number = 32 * 1024 * 1024

// ---- the thread -----------------------------------------------------------------------------------------------------
/** How much the server's thread lowers its priority, so that agreement gets a core first. */
export const THREAD_NICENESS = 5
/**
 * How long to wait before a dead thread is replaced. The wait doubles after each failed attempt, up to
 * `RESTART_MAX_MS`.
 */
export const RESTART_MS = 1000
export const RESTART_MAX_MS = 60_000
/** How often the thread reports figures for metrics. */
export const FIGURES_MS = 1000
/** How often the certificate's files are checked for changes. */
export const CERTIFICATE_LOOK_MS = 60_000
/**
 * How long before a certificate expires the log starts to warn. Let's Encrypt renews 30 days before the
 * expiry, so if only 14 days are left, the renewal has probably failed.
 */
export const CERTIFICATE_WARNING_MS: number = 14 * 24 * 3_600_000
