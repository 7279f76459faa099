/** Limits of the operators' HTTP server. */

/** How long a request may take to arrive. A request is only one line and some headers. */
export const HTTP_REQUEST_TIMEOUT_MS = 10_000
/** How long an idle connection stays open. It outlasts the minute between two requests of Prometheus. */
export const HTTP_KEEP_ALIVE_MS = 72_000
/** How long the history waits between two samples. */
export const HISTORY_INTERVAL_MS = 5000
/** Maximum number of samples in the history: both ends of one hour. They take about 150 kB as JSON. */
export const MAX_HISTORY_SAMPLES: number = 3_600_000 / HISTORY_INTERVAL_MS + 1
