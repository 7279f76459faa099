/** Limits and delays of the pool. */
import { MIB } from '../limits.ts'

/** Maximum transactions in the pool: one minute of load at the rate that the design requires. */
export const MAX_POOL_TRANSACTIONS = 30_000
/**
 * Maximum bytes of the pool: a full pool of ordinary ballots (2 kB), or a few hundred of the largest ones.
 */
export const MAX_POOL_BYTES: number = 64 * MIB
/**
 * Maximum ballots that wait before clients are held back, as a multiple of the largest recent block. This
 * lets blocks grow. Under overload the pool holds only a few seconds of work, which all validators verify
 * before a proposal names it.
 */
export const WAITING_BLOCKS = 3
/** Number of recent blocks that `WAITING_BLOCKS` considers. */
export const WAITING_BLOCKS_MEMORY = 4
/** This many transactions may always wait: about a second of load. */
export const MIN_WAITING_TRANSACTIONS = 1024
/**
 * How long a client's transactions wait for a place in the pool. This is long because clients send refused
 * ballots again, and each costs as much as a new one.
 */
export const SUBMISSION_PATIENCE_MS = 20_000
/** How often a node looks for places while clients wait for them: several times in a block interval. */
export const SUBMISSION_LOOK_MS = 50
/**
 * Maximum transactions taken from one request while others wait. Verifying them takes a millisecond or two.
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
 * Maximum waiting ballots of one credential: a voter can change their mind twice within a block (T10). The
 * limit also applies to a trustee's transactions of one kind.
 */
export const MAX_POOL_PER_SLOT = 3
/**
 * Maximum number of ballots of one administrator's elections that wait for the next minute because their
 * voters cast too often. It is small, because they keep their space for long. Clients send further ones
 * again.
 */
export const MAX_POOL_EARLY = 64
/** Maximum waiting evidence against one validator. The first piece is enough to convict. */
export const MAX_POOL_EVIDENCE = 1
/** Maximum remembered ids of invalid transactions, so that a repeated one is not verified again. */
export const MAX_REFUSED_IDS = 8192
/**
 * Maximum transactions a second from one peer: four times the highest measured load, because one peer may
 * forward the load of the whole network.
 */
export const PEER_TRANSACTIONS_PER_SECOND = 4000
/** Maximum burst of transactions from one peer, for example after a delay: a few seconds at the full rate. */
export const PEER_TRANSACTIONS_BURST = 16_384
/**
 * A wrong accelerator costs its sender as much budget as this many transactions. That is about the cost of
 * the extra verification.
 */
export const WRONG_ACCELERATOR_TRANSACTIONS = 8

/**
 * The guaranteed minimum of each group, as a part of the pool: 58 transactions or 128 KiB. Minimums are in
 * addition to the pool's limits. An administrator has three groups, and a registrar or validator has one.
 */
export const GROUP_MINIMUM: number = 1 / 512
/**
 * Maximum bytes of peers' transactions in verification, apart from minimums. A new ballot waits behind them.
 */
export const MAX_VERIFYING_BYTES: number = 8 * 2 ** 20

/** Maximum waiting transactions of a costly kind that are checked again after one block (rechecks.ts). */
export const MAX_RECHECKS: ReadonlyMap<string, number> = new Map([
  ['draft', 32],
  ['ticketStrike', 2],
])
