/** Limits of the clerk's desk, each with its reason. */

/**
 * A form without files: the longest draft, 70 kB of text, with each letter of a foreign script as `%D0%96`.
 */
export const FORM_BYTES_MAX: number = 2 * 1024 * 1024
/**
 * How long a page waits for the network before it shows what it knew before. People wait so long without
 * doubt.
 */
export const READING_WAIT_MS = 4_000
/**
 * The same while the network is away, so that the other work goes on quickly. The question stays open, and
 * the next page has its answer.
 */
export const SILENT_WAIT_MS = 500
/**
 * Readings of the network that are younger are not repeated, because a page and its next one ask the same.
 */
export const READING_FRESH_MS = 1_500
/** Seconds to wait until a transaction is final, as in the commands. */
export const FINALITY_TIMEOUT_S = 60
/**
 * Milliseconds that a request waits for work that ends quickly, so that people do not see a page of waiting
 * for a moment.
 */
export const QUICK_WORK_MS = 1_000
/**
 * How long people can contest an election, unless the clerk knows better: in most towns, less than 30 days.
 */
export const CONTEST_MS: number = 30 * 86_400_000
/** How long another desk may take to answer. It may be reading a long list of voters. */
export const DOOR_WAIT_MS = 5_000
/** A page of a few hundred bytes is written in this time. */
export const DOOR_WRITING_MS = 500
