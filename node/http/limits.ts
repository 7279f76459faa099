/** Limits of the operators' HTTP server. */

/** HTTP connections: monitors and a few people, each with one or two. */
export const MAX_HTTP_CONNECTIONS = 64
/** A request is only one line and some headers, so it arrives quickly. */
export const HTTP_REQUEST_TIMEOUT_MS = 10_000
/** Characters of an HTTP token. A longer file is probably not a token. */
export const MAX_HTTP_TOKEN_LENGTH = 1024
