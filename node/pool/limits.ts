/**
 * The limits that keep a place for each group (`space.ts`). The pool's other limits are in `../limits.ts`.
 */

/**
 * The minimum of each group, as a part of the pool: 58 transactions or 128 KiB. Minimums are in addition to
 * the pool's limits. An administrator has three groups, and a registrar or validator has one.
 */
export const GROUP_MINIMUM: number = 1 / 512
/**
 * Maximum bytes of peers' transactions in verification, without minimums. A new ballot waits behind all of
 * them.
 */
export const MAX_VERIFYING_BYTES: number = 8 * 2 ** 20

/** Maximum waiting transactions of a costly kind that are checked again after one block (rechecks.ts). */
export const MAX_RECHECKS: ReadonlyMap<string, number> = new Map([
  ['draft', 32],
  ['ticketStrike', 2],
])
