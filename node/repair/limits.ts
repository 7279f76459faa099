/** Limits for checking and recovering a home. */

/** Maximum number of faults that are listed. Further faults are only counted. */
export const MAX_REPORTED_ERRORS = 50
/** How long the commands wait for the other nodes, which they ask all at once. */
export const QUERY_OTHERS_MS = 20_000
/** How long a start waits for a twin's answer. Only a firewall that drops packets makes it wait so long. */
export const FIND_TWIN_MS = 5000
/** How long a validator waits for other nodes before it turns to the operator. */
export const PATIENCE_MS = 10_000
/** How long `repair --confirm-block` waits for the node to act. */
export const CONSENT_EFFECT_MS = 30_000
/** Maximum number of elections that are named before a consent. */
export const MAX_NAMED_ELECTIONS = 100
/** Maximum number of blocks that a running copy misses because its validator stops. */
export const MAX_COPY_LAG = 2
/** Maximum number of decryptions whose wait for a live copy is remembered. A forgotten one waits anew. */
export const MAX_AWAITED_DECRYPTIONS = 4096
/** Maximum size of a file that marks a home. The largest one lists the peers of the settings. */
export const MAX_MARK_BYTES = 1_048_576
/**
 * Maximum number of times that the chain may grow while a validator that every block needs is silent. Late
 * peers can explain a few.
 */
export const MAX_UNEXPLAINED_GROWTHS = 3
/** Maximum number of running elections that a backup's note lists. Later elections are verified each time. */
export const MAX_UNHASHED_ELECTIONS = 1024
