/**
 * The one rule of secrecy, for the ledger, the trustees, the registrars' plans and all texts.
 *
 * A *subtotal* is any count that the public can work out for some of the voters: a channel, a ballot box, a
 * district, late letters, or the voters of one weight in any of these. A subtotal of under ten voters is a
 * *disclosure*, however they voted. The whole result of equal votes is no subtotal.
 *
 * Voters of one weight in one count are interchangeable in all public figures. So an observer learns nothing
 * about one of them that is not equally true of the nine others.
 *
 * Remaining risks (docs/security/risks.md):
 * - A unanimous result or subtotal shows every vote in it.
 * - Voters who pool their own votes learn more.
 */
import { assert } from '../../base/assert.ts'

/** Minimum number of voters in a subtotal. Fewer agree too often, which shows each vote. */
export const MIN_SUBTOTAL_VOTERS = 10

export interface WeightGroup {
  readonly weight: number
  readonly voters: number
}

/** Groups voters by weight, lightest first. Omits weights of 0, which do not affect the totals. */
export function weightGroups(weights: ArrayLike<bigint | number>): readonly WeightGroup[] {
  const sorted = Float64Array.from(weights, Number).sort()
  assert((sorted.at(-1) ?? 0) <= Number.MAX_SAFE_INTEGER, 'weights are far below 2^53')
  const groups: WeightGroup[] = []
  for (let from = sorted.lastIndexOf(0) + 1, to = from; from < sorted.length; from = to) {
    while (to < sorted.length && sorted[to] === sorted[from]) to += 1
    groups.push({ weight: sorted[from]!, voters: to - from })
  }
  return groups
}

/** Returns the groups of so many voters who all have one weight. */
export function equalVoters(voters: number): readonly WeightGroup[] {
  return voters > 0 ? [{ weight: 1, voters }] : []
}

/** Whether a count of these voters is a disclosure. `isWhole` says that no other channel or district adds to it. */
export function isDisclosure(groups: readonly WeightGroup[], isWhole: boolean): boolean {
  return !(isWhole && groups.length === 1) && groups.some(({ voters }) => voters < MIN_SUBTOTAL_VOTERS)
}

/** Whether a roll of these voters makes a disclosure likely: it is one if half of them vote. */
export function isDisclosureLikely(groups: readonly WeightGroup[], isWhole: boolean): boolean {
  const halves = groups.map(({ weight, voters }) => ({ weight, voters: voters / 2 }))
  return isDisclosure(halves, isWhole)
}
