/** Limits of the recorder. */

/** How long a node waits between two saves of its views. A killed node's history ends at most this early. */
export const SAVE_INTERVAL_MS = 60_000
/** How long one view may take. The metrics read the home, whose disk may hang. */
export const VIEW_TIMEOUT_MS = 5000
/** How long the main thread may take for all views, before it counts as blocked. */
export const MAIN_THREAD_TIMEOUT_MS: number = VIEW_TIMEOUT_MS + 3000
/** How long a blocked main thread is profiled without a request, to show where it is. */
export const BLOCKED_PROFILE_SECONDS = 2
/** Maximum length of a profile. It has about 10 kB of samples a second. */
export const MAX_PROFILE_SECONDS = 120
/** Maximum size of each of the two log files. One holds about an hour of blocks at the level `info`. */
export const MAX_LOG_FILE_BYTES: number = 1024 * 1024
/** Maximum length of all messages that wait for the thread, whose disk may hang. Further ones are dropped. */
export const MAX_WAITING_CHARACTERS: number = 8 * 1024 * 1024
/** How long a process that ends waits for the recorder's last writes. */
export const RECORDER_STOP_MS = 2000
/** Maximum number of kept blocks whose heights are multiples of the same power of two. */
export const MAX_LANDMARKS_OF_A_LEVEL = 32
