/** Limits of the operators' HTTP server. */

/** Maximum number of HTTP connections: enough for a few monitoring programs and a few people. */
export const MAX_HTTP_CONNECTIONS = 64
/** How long a request may take to arrive. A request is only one line and some headers. */
export const HTTP_REQUEST_TIMEOUT_MS = 10_000
/** Maximum length of an HTTP token. A longer file is probably not a token. */
export const MAX_HTTP_TOKEN_LENGTH = 1024
/** How long the history waits between two samples. */
export const HISTORY_INTERVAL_MS = 5000
/** Maximum number of samples in the history: both ends of one hour. They take about 150 kB as JSON. */
export const MAX_HISTORY_SAMPLES: number = 3_600_000 / HISTORY_INTERVAL_MS + 1
