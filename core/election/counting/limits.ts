/** The limits of the searches through other counts. Declared results depend on them, so they never change. */

/** Maximum number of piles and pairs of answers that a search through rounds looks at: about a second. */
export const MAX_ROUND_STEPS = 5_000_000

/** Maximum number of counts with other orders for ties. Each pair of them is compared. */
export const MAX_TIE_COUNTS = 400

/** Maximum number of ballots in all these counts together: a few seconds. */
export const MAX_TIE_BALLOTS = 4_000_000
