/**
 * Maximum number of transactions that a trustee submits for one administrator's elections before it rereads
 * its duties.
 */
export const MAX_ACTS_PER_ADMINISTRATOR = 32
/**
 * How long a standalone trustee (one without a validator) waits for its peers to answer one kind of request.
 * After that time it continues with the data that it already has.
 */
export const TRUSTEE_READ_WAIT_MS = 500
/**
 * How many times a standalone trustee looks for duties between two full reads of a long list of elections.
 * This amounts to about ten minutes. In between, it reads only the end of the list.
 */
export const WHOLE_LIST_PASSES = 600
/**
 * Maximum number of its own elections that a standalone trustee reads each time it looks for duties. Reading
 * this many takes about a second.
 */
export const MAX_OWN_READS = 32
/**
 * Maximum number of unknown elections that a standalone trustee reads each time it looks for duties. The
 * limit bounds the delay that a peer can cause by listing elections that do not exist.
 */
export const MAX_NEW_READS = 32
/**
 * Maximum number of requests for one transaction before the trustee gives up and retries later. Each request
 * goes to two peers, and nearly all peers have the transaction.
 */
export const MAX_TRANSACTION_REQUESTS = 4
/**
 * Maximum number of ticket exchanges (docs/guides/exchange.md) that a standalone trustee caches while it
 * decrypts their tickets. This is enough for a few large elections.
 */
export const MAX_KNOWN_EXCHANGES = 64
/**
 * Maximum number of elections that a trustee remembers as finished or as belonging to other trustees. If the
 * trustee forgets such an election, it only has to read the election again.
 */
export const MAX_SETTLED_ELECTIONS = 65_536
/** How often a standalone trustee stores the newest block header. */
export const LIGHT_SYNC_MS = 60_000

// ---- return codes -----------------------------------------------------------------------------------------

/**
 * Maximum number of ballots whose envelopes go first and are cached. That is ten minutes at 13 ballots a
 * second, and at most 68 MB.
 */
export const MAX_LATEST_BALLOTS = 8192
/**
 * Maximum number of requests for the latest ballots that are at the thread. More would keep the thread busy
 * through longer pauses of the node, but another administrator waits for all of them: 0.7 s with 64 lines.
 */
export const MAX_SEALING = 32
/**
 * Maximum number of requests for the latest ballots that wait for the thread. Together with `MAX_SEALING` and
 * `MAX_OLDER_REQUESTS`, they are fewer than a port lets in, so another administrator's voters still get in.
 */
export const MAX_LATEST_REQUESTS = 144
/**
 * Maximum number of waiting requests for older ballots, in total and from one host. The total is a quarter of
 * the requests that a port lets in, so that older ballots never take all its slots.
 */
export const MAX_OLDER_REQUESTS = 64
export const MAX_OLDER_HOST_REQUESTS = 4
/** Maximum bytes of a board that a recount reads at once. */
export const RECOUNT_CHUNK_BYTES = 65_536
