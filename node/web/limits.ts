/** The limits of the web server, each with its reason. */

// ---- settings -------------------------------------------------------------------------------------------------------
/** Maximum other hosts that a page asks: one for each institution of a large network. */
export const MAX_HOSTS = 32
/** Maximum enrolment desks: one for each registrar of several elections. */
export const MAX_DESKS = 32
/** Maximum length of a web address, a path, or a contact detail of the office. */
export const MAX_TEXT_LENGTH = 256

// ---- connections ----------------------------------------------------------------------------------------------------
/** Maximum connections. A browser opens up to six, so a thousand can load the page at the same moment. */
export const MAX_CONNECTIONS = 8192
/** From this many connections on, idle ones are closed. */
export const CROWDED_CONNECTIONS: number = MAX_CONNECTIONS / 2
/** Maximum connections of one host. A school or a mobile network has one address for all its voters. */
export const MAX_HOST_CONNECTIONS: number = MAX_CONNECTIONS / 2
/** How long a connection waits for the browser's next request. */
export const KEEP_ALIVE_MS = 10_000
/** Maximum bytes of a request's headers. Browsers send about 1 KiB, and the pages set no cookies. */
export const MAX_HEADER_BYTES: number = 8 * 1024
/** How long the headers may take to arrive. They fit into one packet. */
export const HEADERS_TIMEOUT_MS = 10_000
/** How long a whole request may take: the largest batch of ballots on a slow mobile line. */
export const REQUEST_TIMEOUT_MS = 60_000
/** How long a connection may be silent. Longer than any answer of the node takes. */
export const SILENCE_MS = 90_000
/** How long a browser may take to read an answer that is not an archive: a megabyte on the slowest line. */
export const READING_MS = 300_000
/** Maximum bytes of large answers that clients have not read yet. */
export const MAX_UNREAD_BYTES: number = 256 * 1024 * 1024
/** Maximum unread bytes of one host: about four of the longest lists of elections. */
export const MAX_UNREAD_HOST_BYTES: number = MAX_UNREAD_BYTES / 4
/**
 * Answers up to this size do not count as unread, so they are never refused. A connection holds one at a
 * time.
 */
export const SMALL_ANSWER_BYTES: number = 64 * 1024

// ---- questions to the node ------------------------------------------------------------------------------------------
/** Maximum bytes of requests that the node has not answered yet. */
export const MAX_HELD_BYTES: number = 64 * 1024 * 1024
/** Each part of a request counts as at least this many bytes, because even one byte needs so much memory. */
export const MIN_HELD_PART_BYTES = 256
/** Maximum held bytes of one host: thousands of ballots. */
export const MAX_HELD_HOST_BYTES: number = MAX_HELD_BYTES / 4
/**
 * The queues of questions, sized so that each moves on within `PATIENCE_MS`. `short` questions are answered
 * from the node's memory, and one host gets at most half of the places. `ballots` wait for their
 * verification, many together. `long` answers take as long as the client reads. The node itself serves
 * sixteen archives and displaces slow readers, so that queue must admit more.
 */
export const QUESTION_LINES = {
  short: { atOnce: 8, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  /**
   * The queue for the server's own questions for `api/`. In the `short` queue, they would give a visitor a
   * second share of the places.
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
 * How long an answer that does not depend on the voter is reused for others. Blocks are about as old when
 * they arrive.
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
/** How long to wait before a dead thread is replaced. The pause doubles each time, up to the maximum. */
export const RESTART_MS = 1000
export const RESTART_MAX_MS = 60_000
/** How often the thread reports figures for metrics. */
export const FIGURES_MS = 1000
/** How often the certificate's files are checked for changes. */
export const CERTIFICATE_LOOK_MS = 60_000
/**
 * How long before a certificate expires the log warns. Let's Encrypt renews 30 days before, so by then the
 * renewal has probably failed.
 */
export const CERTIFICATE_WARNING_MS: number = 14 * 24 * 3_600_000
