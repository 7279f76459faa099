/** Warns if browsers may delete voters' keys between enrolment and the vote. */

/**
 * How long Safari keeps the data of a site that its user does not visit (MDN, "Storage quotas and eviction
 * criteria").
 */
const KEY_KEPT_MS = 7 * 86_400_000

/** Whether a key that is made at `madeAt` may be gone from the browser when voting opens. */
export function isKeyGapLong(madeAt: number, opensAt: number): boolean {
  return opensAt - madeAt > KEY_KEPT_MS
}

/** Returns the commands' warning about a long gap, or nothing. */
export function keyGapWarnings(madeAt: number, opensAt: number): readonly string[] {
  if (!isKeyGapLong(madeAt, opensAt)) return []
  return [
    'voters can get their keys more than a week before voting opens, and Safari can delete a key after a ' +
      'week. These voters then need the copy that they saved, or cannot vote electronically. ' +
      'Shorten the gap, or remind voters to keep the copy',
  ]
}
