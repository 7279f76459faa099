/** Limits of the operators' HTTP server. */

/** Maximum HTTP connections: monitors and a few people, each with one or two. */
export const MAX_HTTP_CONNECTIONS = 64
/** How long a request may take to arrive. It is only one line and some headers. */
export const HTTP_REQUEST_TIMEOUT_MS = 10_000
/** Maximum length of an HTTP token. A longer file is probably not a token. */
export const MAX_HTTP_TOKEN_LENGTH = 1024
