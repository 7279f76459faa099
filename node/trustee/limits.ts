/** Limits and delays of a trustee, with or without a validator. */
import { MIB } from '../limits.ts'

/** How long the trustee waits for its transaction to become final before it submits it again. */
export const TRUSTEE_RETRY_MS = 5000
/**
 * Maximum number of transactions that a trustee submits for one administrator before it looks for new duties.
 */
export const MAX_ACTS_PER_ADMINISTRATOR = 32
/**
 * Administrators for which a trustee does one kind of work side by side. Each recount or shuffle needs
 * threads.
 */
export const MAX_TRUSTEE_LANES = 4
/**
 * How long a trustee without a validator waits for one kind of reads before it goes on with what it knows.
 */
export const TRUSTEE_READ_WAIT_MS = 500
/**
 * How many passes a trustee without a validator reads only the end of a long list of elections: about ten
 * minutes.
 */
export const WHOLE_LIST_PASSES = 600
/**
 * Elections with this trustee's key that a trustee without a validator reads in one pass: about a second of
 * requests. The next pass reads further ones.
 */
export const MAX_OWN_READS = 32
/**
 * Unknown listed elections that it reads in one pass. This limits the delay that a peer can cause with
 * invented elections.
 */
export const MAX_NEW_READS = 32
/**
 * How often it asks for a transaction, two peers each time, before it retries later. Nearly all peers have
 * the transaction.
 */
export const MAX_TRANSACTION_QUESTIONS = 4
/**
 * Exchanges that a trustee without a validator keeps in memory while their tickets are opened: those of a few
 * large elections.
 */
export const MAX_KNOWN_EXCHANGES = 64
/** Remembered elections that are over or belong to other trustees. A forgotten one is read once more. */
export const MAX_SETTLED_ELECTIONS = 65_536
/** How often a trustee without a validator stores the newest head. */
export const LIGHT_SYNC_MS = 60_000
/** Highest minimum number of voters that a trustee can set: the size of the largest roll. */
export const MAX_TRUSTEE_MIN_VOTERS: number = 2 ** 20
/** Maximum bytes of the record of decryptions that all elections share: about 10,000 elections. */
export const MAX_SHARED_RECORD_BYTES: number = 4 * MIB
/**
 * Maximum bytes of a file of a trustee's records. Earlier releases let the shared one grow just past 32 MiB.
 */
export const MAX_DECRYPTIONS_BYTES: number = 64 * MIB
/** How often a recount logs its progress. */
export const RECOUNT_PROGRESS_MS = 30_000
