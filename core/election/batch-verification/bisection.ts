/**
 * Finds the wrong items in a list by repeated halving, using a test that only says whether a whole group is
 * right. The total cost of the tests is limited.
 */

/**
 * The search's finding for one item. `unknown` means that the search reached its limit before it could
 * decide.
 */
export type BisectionResult = 'right' | 'wrong' | 'unknown'

/**
 * Classifies each item as right, wrong or unknown.
 *
 * The cost of a test is the number of items that it covers. The search stops when the total cost reaches
 * `passes * items.length`. The first test covers the whole list, so it uses one pass. Finding one wrong item
 * takes up to two more passes.
 */
export function findInvalid<T>(
  items: readonly T[],
  areAllRight: (part: readonly T[]) => boolean,
  passes: number,
): readonly BisectionResult[] {
  const results: BisectionResult[] = items.map(() => 'unknown')
  let budget = passes * items.length

  /**
   * Returns whether the items from..to-1 are all right. `hasWrongItem` means that the group is known to have
   * a wrong item, so the test of the whole group is skipped.
   */
  const search = (from: number, to: number, hasWrongItem: boolean): boolean => {
    if (!hasWrongItem) {
      budget -= to - from
      if (budget < 0) return false
      if (areAllRight(items.slice(from, to))) {
        results.fill('right', from, to)
        return true
      }
    }

    if (to - from === 1) {
      results[from] = 'wrong'
      return false
    }

    const middle = (from + to) >> 1
    const isLeftRight = search(from, middle, false)
    search(middle, to, isLeftRight)
    return false
  }

  if (items.length > 0) search(0, items.length, false)
  return results
}
