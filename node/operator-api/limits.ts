/** Limits of the operators' HTTP server. */

/** Maximum number of HTTP connections: enough for a few monitoring programs and a few people. */
export const MAX_HTTP_CONNECTIONS = 64
/** How long a request may take to arrive. A request is only one line and some headers. */
export const HTTP_REQUEST_TIMEOUT_MS = 10_000
/** Maximum length of an HTTP token. A longer file is probably not a token. */
export const MAX_HTTP_TOKEN_LENGTH = 1024
