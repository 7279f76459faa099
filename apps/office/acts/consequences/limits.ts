/** Maximum number of ballots that are too few for any secrecy: each of two voters knows the other's vote. */
export const MAX_FEW_BALLOTS = 2

/** Maximum number of unanimous paper ballots that are a disclosure. More are a result, as they would be online. */
export const MAX_UNANIMOUS_BALLOTS = 9

/** Maximum work of the subset sums, as total weight times the square of the number of weights. Takes 0.1 s. */
export const MAX_SUBSET_SUM_BITS = 2 ** 30

/** Maximum number of voters that are looked up to learn the weights of the online ballots. Takes about a second. */
export const MAX_WEIGHT_LOOKUPS = 500
