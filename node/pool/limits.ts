/** Limits and delays of the pool. */
import { MIB } from '../limits.ts'

/** Transactions in the pool: one minute of load at the rate that the design requires. */
export const MAX_POOL_TRANSACTIONS = 30_000
/** Bytes of the pool: a full pool of ordinary ballots (2 kB), or a few hundred of the largest ones. */
export const MAX_POOL_BYTES: number = 64 * MIB
/**
 * Clients' transactions are accepted while fewer wait than this many times the largest of the last blocks. So
 * blocks can grow from one to the next, and under overload the pool holds the work of a few seconds, which
 * all validators have verified before a proposal names it.
 */
export const WAITING_BLOCKS = 3
/** How many of the last blocks count for that. */
export const WAITING_BLOCKS_MEMORY = 4
/** Transactions that may always wait: about a second of load. */
export const MIN_WAITING_TRANSACTIONS = 1024
/**
 * How long a client's transactions wait for a place in the pool. This is long because clients send refused
 * ballots again, and each costs as much as a new one.
 */
export const SUBMISSION_PATIENCE_MS = 20_000
/** How often a node looks for places while clients wait for them: several times in a block interval. */
export const SUBMISSION_LOOK_MS = 50
/**
 * Transactions that a request may bring in its turn while others wait. Verifying them takes a millisecond or
 * two.
 */
export const SUBMISSION_TURN = 32
/**
 * An election, an institution or a sender may use this many times the free space of the pool. A single busy
 * one can fill eight ninths of the pool, two of them nearly half each.
 */
export const ROOM_SHARE = 8
/**
 * The part of the pool that only governance and evidence may use, because several busy elections can fill the
 * rest.
 */
export const VALIDATORS_RESERVE: number = 1 / 64
/**
 * Ballots of one credential that may wait at once: a voter can change their mind twice within a block (T10).
 * Also a trustee's transactions of one kind.
 */
export const MAX_POOL_PER_SLOT = 3
/**
 * Maximum number of ballots of one administrator's elections that wait for the next minute because their
 * voters cast too often. It is small, because they keep their space for long. Clients send further ones
 * again.
 */
export const MAX_POOL_EARLY = 64
/** Evidence against one validator that may wait at once. Only the first one convicts. */
export const MAX_POOL_EVIDENCE = 1
/** Remembered ids of ballots with invalid proofs, so that a repeated ballot is not verified again. */
export const MAX_REFUSED_IDS = 8192
/**
 * Transactions a second that one peer may send: four times the highest measured load, because one peer may
 * forward the load of the whole network.
 */
export const PEER_TRANSACTIONS_PER_SECOND = 4000
/** Transactions that one peer may send at once, for example after a delay: a few seconds at that rate. */
export const PEER_TRANSACTIONS_BURST = 16_384
/**
 * Transactions that a wrong accelerator takes from the budget of the peer that sent it, about as costly as
 * the verification that it caused.
 */
export const WRONG_ACCELERATOR_TRANSACTIONS = 8

/**
 * The minimum of each group, as a part of the pool: 58 transactions or 128 KiB. Minimums are in addition to
 * the pool's limits. An administrator has three groups, and a registrar or validator has one.
 */
export const GROUP_MINIMUM: number = 1 / 512
/**
 * Maximum bytes of peers' transactions in verification, without minimums. A new ballot waits behind all of
 * them.
 */
export const MAX_VERIFYING_BYTES: number = 8 * 2 ** 20

/** Maximum waiting transactions of a costly kind that are checked again after one block (rechecks.ts). */
export const MAX_RECHECKS: ReadonlyMap<string, number> = new Map([
  ['draft', 32],
  ['ticketStrike', 2],
])
