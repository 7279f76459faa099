/** The limits of publishing a roll. Like those in `../limits.ts`, they are protocol constants. */

/**
 * Number of roll entries that count as one unit of `MAX_BLOCK_POINTS`, from protocol version 4 on. Checking
 * the entries of a full block takes about 50 ms with the fast arithmetic of `core/crypto/kernel`. Without it,
 * the checks take two seconds, which is still less than the default timeout of the first round.
 */
export const ROLL_ENTRIES_PER_POINT = 4
