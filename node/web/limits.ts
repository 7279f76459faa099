/** The limits of the web server, each with its reason. */

// ---- settings -------------------------------------------------------------------------------------------------------
/** Other hosts that a page asks: one for each institution of a large network. */
export const MAX_HOSTS = 32
/** Enrolment desks: one for each registrar of several elections. */
export const MAX_DESKS = 32
/** Characters of a web address, of a path, and of what the page shows of the office. */
export const MAX_TEXT_LENGTH = 256

// ---- connections ----------------------------------------------------------------------------------------------------
/**
 * Connections at once. A browser opens up to six, so this is enough for a thousand that load the page at the
 * same moment.
 */
export const MAX_CONNECTIONS = 8192
/** From this many connections on, those that wait for a browser's next request are closed. */
export const CROWDED_CONNECTIONS: number = MAX_CONNECTIONS / 2
/** Connections of one host. A school or a mobile network has one address for all its voters. */
export const MAX_HOST_CONNECTIONS: number = MAX_CONNECTIONS / 2
/** How long a connection waits for the browser's next request. */
export const KEEP_ALIVE_MS = 10_000
/** Bytes of all headers of a request. Browsers send about 1 KiB, and the pages set no cookies. */
export const MAX_HEADER_BYTES: number = 8 * 1024
/** How long the headers may take, which fit into one packet. */
export const HEADERS_TIMEOUT_MS = 10_000
/** How long a whole request may take: the largest batch of ballots on a slow mobile line. */
export const REQUEST_TIMEOUT_MS = 60_000
/** How long nothing may move on a connection. Longer than any answer of the node takes. */
export const SILENCE_MS = 90_000
/** How long a browser may take to read an answer that is not an archive: a megabyte on the slowest line. */
export const READING_MS = 300_000
/** Bytes of large answers that are held until their clients have read them. */
export const MAX_UNREAD_BYTES: number = 256 * 1024 * 1024
/** How many of them one host may use: about four of the longest lists of elections. */
export const MAX_UNREAD_HOST_BYTES: number = MAX_UNREAD_BYTES / 4
/** Answers up to this size do not count, so they are never refused. A connection holds one at a time. */
export const SMALL_ANSWER_BYTES: number = 64 * 1024

// ---- questions to the node ------------------------------------------------------------------------------------------
/** Bytes of requests that are held until the node has answered them. */
export const MAX_HELD_BYTES: number = 64 * 1024 * 1024
/** What each part of a request counts at least. A part of one byte needs about this much memory. */
export const MIN_HELD_PART_BYTES = 256
/** How many of the held bytes one host may use: thousands of ballots. */
export const MAX_HELD_HOST_BYTES: number = MAX_HELD_BYTES / 4
/**
 * The lines in which questions wait, so that a line moves on within its patience.
 * Short ones are answered from the node's memory, and one host has at most half of their places.
 * Ballots wait for their verification, many together. Long ones go as fast as they are read.
 * The node itself gives archives to sixteen readers, and takes the place of a slow one,
 * so this line must let more through.
 */
export const QUESTION_LINES = {
  short: { atOnce: 8, atOncePerHost: 4, waiting: 4096, waitingPerHost: 2048 },
  /** The server's own questions for `api/`. In the short line, one visitor would have two shares. */
  own: { atOnce: 4, atOncePerHost: 4, waiting: 2048, waitingPerHost: 2048 },
  ballots: { atOnce: 512, atOncePerHost: 256, waiting: 4096, waitingPerHost: 2048 },
  long: { atOnce: 64, atOncePerHost: 8, waiting: 256, waitingPerHost: 64 },
} as const
/** How long a question waits in line. After that, the browser had better ask another node. */
export const PATIENCE_MS = 5000
/** When a browser that was refused may ask again. */
export const RETRY_AFTER_S = 5
/**
 * How long an answer that does not depend on the asking voter is given to others, too. Blocks are about as
 * old when they arrive.
 */
export const SHARED_MS = 1000
/** Bytes of such answers in memory. */
export const MAX_SHARED_BYTES: number = 32 * 1024 * 1024
/** Bytes of an answer that cross to the server's thread together. */
export const CROSSING_BYTES: number = 64 * 1024

// ---- addresses for software -----------------------------------------------------------------------------------------
/** How long an answer below `api/` is kept, here and by its readers. */
export const API_SECONDS = 5
/** Bytes of such answers in memory. */
export const MAX_API_BYTES: number = 32 * 1024 * 1024

// ---- the thread -----------------------------------------------------------------------------------------------------
/** How much nicer the thread is than the node, so that agreement gets a core first. */
export const THREAD_NICENESS = 5
/** Pause before a thread that died is replaced. It doubles each time, up to the longest. */
export const RESTART_MS = 1000
export const RESTART_MAX_MS = 60_000
/** How often the thread reports figures for metrics. */
export const FIGURES_MS = 1000
/** How often the files of the certificate are looked at. */
export const CERTIFICATE_LOOK_MS = 60_000
/**
 * A certificate that is still in use this long before its end was probably not renewed. Certificates of Let's
 * Encrypt are renewed 30 days before.
 */
export const CERTIFICATE_WARNING_MS: number = 14 * 24 * 3_600_000
