/** Limits that several parts of a node share. Other limits are in the `limits.ts` of each folder. */

export const KIB = 1024
export const MIB: number = 1024 * KIB
export const GIB: number = 1024 * MIB

/** Maximum number of peers whose rate limits are tracked. A node never has this many connections. */
export const MAX_PEER_BUDGETS = 1024
