/**
 * Finds the wrong items among many by halving, with a test that only says whether all items of a group are
 * right. The cost has a limit.
 */

/** `unknown`: the search reached its limit before it could decide. */
export type Found = 'right' | 'wrong' | 'unknown'

/**
 * Searches until the tests have cost `passes` times a test of all items. One wrong item costs up to two
 * passes besides the first.
 */
export function findWrong<T>(
  items: readonly T[],
  areAllRight: (part: readonly T[]) => boolean,
  passes: number,
): readonly Found[] {
  const found: Found[] = items.map(() => 'unknown')
  let left = passes * items.length
  /** Returns whether all of from..to-1 are right. With `isOneWrong`, it skips the test of the whole group. */
  const search = (from: number, to: number, isOneWrong: boolean): boolean => {
    if (!isOneWrong) {
      left -= to - from
      if (left < 0) return false
      if (areAllRight(items.slice(from, to))) {
        found.fill('right', from, to)
        return true
      }
    }
    if (to - from === 1) {
      found[from] = 'wrong'
      return false
    }
    const middle = (from + to) >> 1
    const isLeftRight = search(from, middle, false)
    search(middle, to, isLeftRight)
    return false
  }
  if (items.length > 0) search(0, items.length, false)
  return found
}
