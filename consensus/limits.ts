/** The limits of the agreement core, each with its reason. The limits of the encodings follow from these. */

/**
 * Maximum validators at one height: three times the 100 that the network is designed for. The quorum formula
 * is tested up to here.
 */
export const MAX_VALIDATORS: number = 300

/** Maximum round, because encodings use uint32. At one round a second, a height could last 136 years. */
export const MAX_ROUND: number = 2 ** 32 - 1

/** Maximum height. Encodings use uint64, but JavaScript numbers are exact only up to 2^53 - 1. */
export const MAX_HEIGHT: number = Number.MAX_SAFE_INTEGER

/**
 * Maximum rounds above our own whose prepares and commits are kept [R19]. Once messages arrive, working
 * validators are at most one round apart (README, liveness). The rest is a margin for votes that overtake
 * earlier round changes.
 */
export const MAX_ROUNDS_AHEAD: number = 8

/**
 * Maximum rounds below our own whose votes are kept [R19], so that late commits still finalise a block and
 * late contradictions still convict. Older votes can be ignored, because a block that became final there is
 * proposed again in every later round, or fetched from other validators.
 */
export const MAX_ROUNDS_BEHIND: number = 16

/**
 * Maximum answers to `checkBlock` that the core remembers [R7]: one for each round whose votes are kept, and
 * more. Older blocks are executed again.
 */
export const MAX_BLOCKS_REMEMBERED: number = 64

/** Maximum timeout, because timers take whole milliseconds up to 2^31 - 1. */
export const MAX_TIMEOUT_MS: number = 2 ** 31 - 1
