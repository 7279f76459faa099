/** Limits of the failure tolerance. */

/** Maximum number of other nodes, such as observers, that are told the links. Anyone can run such nodes. */
export const MAX_TOLD_STRANGERS = 32
/** How long a node waits before it tells its links again, after a failed request. */
export const LINKS_RETRY_MS = 10_000
/** How long it takes until all neighbours have told a change. Each tells it at its next poll. */
export const LINKS_SETTLE_MS = 5000
/** How long a neighbour may take to answer a check. One that checks its own links has three times as long. */
export const CHECK_TIMEOUT_MS = 2000
/** Minimum time between two checks of the links, because any client can ask for one. */
export const MIN_CHECK_GAP_MS = 1000
/** Maximum number of surveyed servers that have never been validators, such as sentries. */
export const MAX_RELAYS = 64
/** Maximum number of sets of failures that one search tries. It covers every network of up to 14 servers. */
export const MAX_FAILURE_SETS = 4096
/** Maximum number of names in one list of a sentence. */
export const MAX_NAMES = 4
/** Maximum number of elections that sentences describe one by one. */
export const MAX_DESCRIBED_ELECTIONS = 3
