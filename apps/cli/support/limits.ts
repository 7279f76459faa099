/** Limits of `psephos support`. */

/** How long one part may take that needs no answer of the node. Its disk or the journal may hang. */
export const PART_TIMEOUT_MS = 10_000
/** How long the recorder may take to notice a request, if this machine shows no process of the node. */
export const UNSEEN_NODE_TIMEOUT_MS = 2500
/** How long the command waits between two looks for the recorder's answer. */
export const ANSWER_POLL_MS = 50
/** Maximum number of bytes that are read from the end of one log. */
export const MAX_LOG_BYTES: number = 2 * 1024 * 1024
/** Maximum number of lines that are read from the journal. */
export const MAX_JOURNAL_LINES = 2000
/** Maximum size of a support file, and of each unpacked file of the recorder. A long profile has a few MB. */
export const MAX_SUPPORT_BYTES: number = 32 * 1024 * 1024
/** Maximum size of a part that is compared. It holds the largest status report. */
export const MAX_COMPARED_BYTES: number = 4 * 1024 * 1024
/** Maximum number of files in one comparison: one for each validator of the largest network. */
export const MAX_COMPARED_FILES = 256
/** Maximum length of a shown text from a support file. */
export const MAX_TEXT_LENGTH = 400
/** Maximum number of validators that are compared. */
export const MAX_COMPARED_ROWS = 256
/** How far apart two files may be written, and still describe the same moment. Waits cover half a minute. */
export const SAME_MOMENT_MS = 60_000
/** Maximum difference of two heights at the same moment that is no sign of a fault. */
export const MAX_USUAL_HEIGHT_GAP = 3
/** Minimum length of a private setting that is also searched in texts. Shorter ones are common words. */
export const MIN_HIDDEN_LENGTH = 12
/** Maximum number of functions that the summary of a profile or stack names. */
export const MAX_HOT_FUNCTIONS = 5
/** Maximum length of a name or value in the table. */
export const MAX_CELL_LENGTH = 40
