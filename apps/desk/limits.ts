/** Limits of the clerk's desk, each with its reason. */

/**
 * Maximum size of a form without files. The longest draft has 70 kB of text, and URL encoding can turn one
 * character into six bytes (`%D0%96`).
 */
export const FORM_BYTES_MAX: number = 2 * 1024 * 1024
/** How long a page waits for the network before it shows the last known answer. */
export const READING_WAIT_MS = 4_000
/**
 * How long a page waits while the network is unreachable. The request stays open, so a later page gets its
 * answer.
 */
export const SILENT_WAIT_MS = 500
/**
 * How long an answer of the network is reused. Handling a form and drawing the next page need the same data.
 */
export const READING_FRESH_MS = 1_500
/** How long to wait until a transaction is final, as in the commands. */
export const FINALITY_TIMEOUT_S = 60
/**
 * How long a form waits for its work before it shows a progress page, so that quick work needs no such page.
 */
export const QUICK_WORK_MS = 1_000
/** How long an election can be contested, unless the clerk sets a day. Most towns allow less than 30 days. */
export const CONTEST_MS: number = 30 * 86_400_000
/** How long another desk may take to answer, even while it reads a long list of voters. */
export const OTHER_DESK_WAIT_MS = 5_000
/** How long to wait for another desk to finish writing its lock file. */
export const LOCK_WRITING_MS = 500
