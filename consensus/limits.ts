/**
 * The limits of the consensus protocol, each with its reason. They also bound the sizes of encoded messages.
 */

/**
 * Maximum number of validators at one height: three times the 100 that the network is designed for. The
 * quorum formula is tested up to this number.
 */
export const MAX_VALIDATORS: number = 300

/** Maximum round, because encodings use uint32. At one round a second, a height could last 136 years. */
export const MAX_ROUND: number = 2 ** 32 - 1

/** Maximum height. Encodings use uint64, but JavaScript numbers are exact only up to 2^53 - 1. */
export const MAX_HEIGHT: number = Number.MAX_SAFE_INTEGER

/**
 * Maximum number of rounds ahead of our round for which we keep prepares and commits [R19]. While the network
 * delivers messages, working validators are at most one round apart (README, liveness). The limit is higher
 * than 1 because a vote may arrive before the round changes that lead to its round.
 */
export const MAX_ROUNDS_AHEAD: number = 8

/**
 * Maximum number of rounds behind our round for which we keep votes [R19], so that late commits still
 * finalise a block and late contradictions still become evidence. Older votes can be ignored: a block that
 * became final in an older round is proposed again in every later round, or fetched from other validators.
 */
export const MAX_ROUNDS_BEHIND: number = 16

/**
 * Maximum number of answers to `checkBlock` that the state keeps [R7]. The limit exceeds the number of rounds
 * whose votes are kept. If the answer for a block was dropped, the block is executed again.
 */
export const MAX_BLOCKS_REMEMBERED: number = 64

/** Maximum timeout, because timers take whole milliseconds up to 2^31 - 1. */
export const MAX_TIMEOUT_MS: number = 2 ** 31 - 1
