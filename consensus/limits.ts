/** Defines the limits of the consensus protocol. They also bound the sizes of encoded messages. */

/**
 * Maximum number of validators at one height: three times the 100 that the network is designed for. The
 * quorum formula is tested up to this number.
 */
export const MAX_VALIDATORS: number = 300

/**
 * Maximum round number, because rounds are encoded as uint32. Even at one round a second, reaching it would
 * take 136 years.
 */
export const MAX_ROUND: number = 2 ** 32 - 1

/** Maximum height. Encodings use uint64, but JavaScript numbers are exact only up to 2^53 - 1. */
export const MAX_HEIGHT: number = Number.MAX_SAFE_INTEGER

/**
 * Maximum number of rounds ahead of our round for which we keep prepares and commits [R19]. As long as the
 * network delivers messages, honest validators are at most one round apart (see "Liveness" in README.md). The
 * limit is higher than 1 because a vote can arrive before the round changes that move us to its round.
 */
export const MAX_ROUNDS_AHEAD: number = 8

/**
 * Maximum number of rounds behind our round for which we keep votes [R19]. We keep them so that late commits
 * can still finalise a block, and late conflicting votes can still become evidence.
 *
 * Older votes are safe to ignore. If a block became final in an older round, it is proposed again in every
 * later round, or we fetch it from other validators.
 */
export const MAX_ROUNDS_BEHIND: number = 16

/**
 * Maximum number of `checkBlock` results that the state keeps [R7]. It is higher than the number of rounds
 * for which we keep votes. If a dropped result is needed later, the block is executed again.
 */
export const MAX_BLOCKS_REMEMBERED: number = 64

/** Maximum timeout. JavaScript timers accept only whole milliseconds up to 2^31 - 1. */
export const MAX_TIMEOUT_MS: number = 2 ** 31 - 1

/** Minimum patience with a proposer that does not answer [R25], as a share of the round timeout: 0.75 s by default. */
export const PATIENCE_TIMEOUT_SHARE = 0.25
/** The patience is at least this many times the slowest recent round or answer [R25]. */
export const PATIENCE_FACTOR = 3
