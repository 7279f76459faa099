/** Limits and delays of a trustee, with or without a validator. */
import { MIB } from '../limits.ts'

/** How long the trustee waits for its transaction to become final before it submits it again. */
export const TRUSTEE_RETRY_MS = 5000
/**
 * Maximum number of transactions that a trustee submits for one administrator before it looks for new duties.
 */
export const MAX_ACTS_PER_ADMINISTRATOR = 32
/**
 * Maximum number of administrators for which a trustee does the same kind of work in parallel. It is small
 * because each recount or shuffle needs threads.
 */
export const MAX_TRUSTEE_LANES = 4
/**
 * How long a trustee without a validator waits for one kind of request to its peers. Then it continues with
 * the data that it already has.
 */
export const TRUSTEE_READ_WAIT_MS = 500
/**
 * A trustee without a validator reads the whole of a long list of elections only once in this many passes,
 * which is about every ten minutes. In the other passes it reads only the end of the list.
 */
export const WHOLE_LIST_PASSES = 600
/**
 * Maximum number of its own elections that a trustee without a validator reads in one pass. The requests take
 * about a second.
 */
export const MAX_OWN_READS = 32
/**
 * Maximum number of unknown elections that a trustee without a validator reads in one pass. This limits the
 * delay that a peer can cause with invented elections.
 */
export const MAX_NEW_READS = 32
/**
 * Maximum number of requests for one transaction before the trustee gives up and retries later. Each request
 * goes to two peers, and nearly all peers have the transaction.
 */
export const MAX_TRANSACTION_QUESTIONS = 4
/**
 * Maximum number of exchanges that a trustee without a validator keeps in memory while their tickets are
 * opened: enough for a few large elections.
 */
export const MAX_KNOWN_EXCHANGES = 64
/**
 * Maximum number of remembered elections that are over or belong to other trustees. A forgotten election is
 * read again.
 */
export const MAX_SETTLED_ELECTIONS = 65_536
/** How often a trustee without a validator stores the newest block header. */
export const LIGHT_SYNC_MS = 60_000
/** Maximum of the setting `trusteeMinVoters`: the size of the largest roll. */
export const MAX_TRUSTEE_MIN_VOTERS: number = 2 ** 20
/** Maximum bytes of `decrypted.json`, which all elections share: enough for about 10,000 elections. */
export const MAX_SHARED_RECORD_BYTES: number = 4 * MIB
/**
 * Maximum bytes of any file of a trustee's records. It exceeds `MAX_SHARED_RECORD_BYTES` because earlier
 * releases let `decrypted.json` grow just past 32 MiB.
 */
export const MAX_DECRYPTIONS_BYTES: number = 64 * MIB
/** How often a recount logs its progress. */
export const RECOUNT_PROGRESS_MS = 30_000
