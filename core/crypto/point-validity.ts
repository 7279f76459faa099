/** The outcomes of checking a point, which all adapters of `GroupArithmetic` share. */

/**
 * The result of checking a received point. `GOOD_POINT` means the canonical encoding of a point in the
 * prime-order subgroup.
 */
export type PointValidity = 0 | 1 | 2
export const GOOD_POINT = 0
export const MALFORMED_POINT = 1
export const OUTSIDE_SUBGROUP = 2
