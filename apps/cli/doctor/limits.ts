/** Limits of `psephos doctor`. */

export { BACKUP_AGE_MS } from '../../../node/monitoring/health/limits.ts'

/** How long a connection or a TLS handshake may take. */
export const CONNECT_MS = 10_000
/** Maximum number of addresses that are tried for a name or for a validator. */
export const ADDRESSES_MAX = 8
/** Maximum number of differences or health problems that are listed. */
export const LISTED_ERRORS_MAX = 12
/** Maximum length of a result's text, which may quote a server. */
export const TEXT_LENGTH_MAX = 700
/** How long the newest block may be overdue: enough for several rounds with absent proposers. */
export const BLOCK_DELAY_MS = 120_000
/** The sizes of the requests that stand in for a ballot with a few answers, and for one with hundreds. */
export const SMALL_BALLOT_BYTES = 4096
export const LARGE_BALLOT_BYTES: number = 256 * 1024
