/** The limits of the searches through other counts. Declared results depend on them, so they never change. */

/** Maximum number of piles and pairs of answers that a search through rounds looks at: about a second. */
export const MAX_ROUND_STEPS = 5_000_000

/** Maximum number of counts with other orders for ties. Each pair of them is compared. */
export const MAX_TIE_COUNTS = 400

/** Maximum number of ballots in all these counts together: a few seconds. */
export const MAX_TIE_BALLOTS = 4_000_000

/** Maximum number of tries of Add1, after which it searches by halving. A try passes over many shares, so cities need about 50. */
export const MAX_ADD1_TRIES = 5000
/** Maximum work for trying the ways to decide the ties of Equal Shares: a few seconds. A lot then decides them. */
export const MAX_TIE_WORK = 5_000_000
/** Minimum number of such ways that are tried in an election of any size: all orders of three projects. */
export const MIN_TIE_WAYS = 6
/** Maximum number of tries that test whether uncertain ballots could change the result of Add1. */
export const MAX_FIRM_TRIES = 1000
