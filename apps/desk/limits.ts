/** The size limits and timeouts of the clerk's desk. */

/**
 * Maximum size of a form without files. The longest draft has 70 kB of text, and URL encoding can turn one
 * character into six bytes (`%D0%96`).
 */
export const FORM_BYTES_MAX: number = 2 * 1024 * 1024
/** Maximum size of a file that the desk reads synchronously. Other requests wait meanwhile. */
export const SMALL_FILE_BYTES_MAX: number = 64 * 1024
/** How long a page waits for the network before it shows the last known answer. */
export const READING_WAIT_MS = 4_000
/**
 * How long a page waits for the network if the previous request got no answer. The new request continues in
 * the background, so a later page can use its answer.
 */
export const SILENT_WAIT_MS = 500
/**
 * How long a response from the network is reused. Reuse helps because handling a form and drawing the next
 * page need the same data.
 */
export const READING_FRESH_MS = 1_500
/** How long to wait for a transaction to become final. The `psephos` commands use the same timeout. */
export const FINALITY_TIMEOUT_S = 60
/**
 * How long the desk waits for a form's background work before it shows a progress page. If the work finishes
 * sooner, the clerk sees no progress page.
 */
export const QUICK_WORK_MS = 1_000
/** How long a page waits for the next one before it says that the desk is still working. People notice longer waits. */
export const LATE_ANSWER_MS = 100
/**
 * How long an election can be contested after voting closes, unless the clerk sets a deadline. Most towns
 * allow less than 30 days.
 */
export const CONTEST_MS: number = 30 * 86_400_000
/**
 * How long to wait for an answer from the desk that holds the folder's lock. That desk may be busy reading a
 * long list of voters.
 */
export const OTHER_DESK_WAIT_MS = 5_000
/**
 * How long the desk keeps its peers after it has dropped some, unless they fall silent. Each new list takes a
 * new connection, which does not know which peers have lied.
 */
export const PEERS_RETAINED_MS: number = 10 * 60_000
/** How long an answer about a meeting is used. It is short, because the whole hall waits for each step. */
export const MEETING_FRESH_MS = 200
/** Maximum number of elections whose logo and booklet stay in memory. Each has up to 2 MB. */
export const CACHED_APPEARANCES_MAX = 128
/** How long a passphrase unlocks the keys: for a few steps in a row, but not for a lunch break. */
export const KEYS_OPEN_MS: number = 15 * 60_000
/** Maximum number of answers to forms that the desk keeps for the browser's "Back". */
export const ANSWERS_MAX = 32
/** How long the desk keeps the input of a form that is never sent. */
export const UNSENT_MS: number = 30 * 86_400_000
/** Maximum size of all such input. It has room for a pasted list of about a million voters. */
export const UNSENT_BYTES_MAX: number = 64 * 1024 * 1024
/** Maximum number of removed questions and answers that a draft can bring back. */
export const REMOVED_MAX = 20
/** How long keys stay unlocked for a meeting. */
export const UNLOCKED_MS: number = 4 * 3_600_000
/** Maximum number of records in which the list of elections looks for requests. Each is one read. */
export const REQUESTS_READ_MAX = 24
/** The numbers of newest elections that "Show earlier elections" lists, click by click. */
export const LIST_LENGTHS: readonly number[] = [50, 200, 800, Number.POSITIVE_INFINITY]
/** Maximum number of voters on one page of their table. */
export const TABLE_ROWS_MAX = 100
/** Maximum number of rows at the top of a list that the desk offers as its heading. Titles take a few. */
export const HEADING_ROWS_MAX = 30
/** Maximum number of characters that the desk shows of a sample cell. */
export const CELL_LENGTH_MAX = 40
/** Maximum number of kinds of files whose columns the desk remembers. An office has a few sources. */
export const KNOWN_LISTS_MAX = 50

/** How long before its opening a corrected copy must be published to keep that opening. */
export const COPY_LEAD_MIN_MS: number = 2 * 60_000
/** How long a copy with a new opening leaves the registrars to sign its roll. Without a roll it lapses. */
export const COPY_LEAD_MS: number = 30 * 60_000

/** Maximum number of unclear names about which one page asks. Each question lists all missing voters. */
export const MAX_NAME_QUESTIONS = 20
/** Maximum number of a budget's projects whose fields the form shows unfolded. */
export const UNFOLDED_PROJECTS_MAX = 12
/** How long a verified dossier counts as just verified. The clerk has time to read the preview, and to ask. */
export const DOSSIER_FRESH_MS: number = 3_600_000
