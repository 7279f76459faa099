/** The limits of the agreement core, each with its reason. The limits of the encodings follow from these. */

/**
 * Most validators at one height: three times the 100 that the network is designed for. The quorum formula is
 * tested up to here.
 */
export const MAX_VALIDATORS: number = 300

/** Rounds are uint32 in every encoding. At one round a second, that lasts for 136 years within one height. */
export const MAX_ROUND: number = 2 ** 32 - 1

/**
 * Heights are uint64 in every encoding, but the core uses JavaScript numbers, which are exact up to 2^53 - 1.
 */
export const MAX_HEIGHT: number = Number.MAX_SAFE_INTEGER

/**
 * The core keeps prepares and commits of rounds up to this many above its own [R19]. Once messages arrive,
 * working validators are at most one round apart (README, liveness). The rest is a margin for votes that
 * arrive before the round changes sent earlier.
 */
export const MAX_ROUNDS_AHEAD: number = 8

/**
 * The core keeps votes of rounds down to this many below its own [R19], so that late commits still finalise a
 * block and late contradictions still convict. It ignores older votes: a block that became final there is
 * proposed again in every later round, or fetched from other validators.
 */
export const MAX_ROUNDS_BEHIND: number = 16

/**
 * Answers to `checkBlock` that the core remembers [R7]: one for each round whose votes are kept, and more.
 * Older blocks are executed again.
 */
export const MAX_BLOCKS_REMEMBERED: number = 64

/** Longest timeout: timers take whole milliseconds up to 2^31 - 1. */
export const MAX_TIMEOUT_MS: number = 2 ** 31 - 1
