/** Limits and delays of a trustee, with or without a validator. */
import { MIB } from '../limits.ts'

/** How long the trustee waits for its transaction to become final before it submits it again. */
export const TRUSTEE_RETRY_MS = 5000
/**
 * Maximum number of transactions that a trustee submits for one administrator before it looks for new duties.
 */
export const MAX_ACTS_PER_ADMINISTRATOR = 32
/**
 * Maximum administrators for which a trustee does one kind of work in parallel. Each recount or shuffle needs
 * threads.
 */
export const MAX_TRUSTEE_LANES = 4
/**
 * How long a trustee without a validator waits for one kind of read before it goes on with the data that it
 * has.
 */
export const TRUSTEE_READ_WAIT_MS = 500
/**
 * A trustee without a validator reads a long list of elections in full once in this many passes, which is
 * about ten minutes. In between it reads only the end.
 */
export const WHOLE_LIST_PASSES = 600
/** Maximum own elections that a trustee without a validator reads in one pass: about a second of requests. */
export const MAX_OWN_READS = 32
/**
 * Maximum unknown elections that a trustee without a validator reads in one pass. This limits the delay that
 * a peer can cause with invented elections.
 */
export const MAX_NEW_READS = 32
/**
 * Maximum requests for one transaction, to two peers each, before the trustee retries later. Nearly all peers
 * have the transaction.
 */
export const MAX_TRANSACTION_QUESTIONS = 4
/**
 * Maximum exchanges that a trustee without a validator keeps in memory while their tickets are opened: enough
 * for a few large elections.
 */
export const MAX_KNOWN_EXCHANGES = 64
/** Maximum remembered elections that are over or belong to other trustees. A forgotten one is read again. */
export const MAX_SETTLED_ELECTIONS = 65_536
/** How often a trustee without a validator stores the newest head. */
export const LIGHT_SYNC_MS = 60_000
/** Maximum of the setting `trusteeMinVoters`: the size of the largest roll. */
export const MAX_TRUSTEE_MIN_VOTERS: number = 2 ** 20
/** Maximum bytes of the record of decryptions that all elections share: about 10,000 elections. */
export const MAX_SHARED_RECORD_BYTES: number = 4 * MIB
/**
 * Maximum bytes of a file of a trustee's records. Earlier releases let the shared one grow just past 32 MiB.
 */
export const MAX_DECRYPTIONS_BYTES: number = 64 * MIB
/** How often a recount logs its progress. */
export const RECOUNT_PROGRESS_MS = 30_000
