/** Saves time in scenarios whose nodes all verify the same proofs, and whose tests repeat a key ceremony. */
import { startMemoizing } from '../../tools/simulate/elections/world/memoized.ts'

/** Lets the tests of a `describe` compute each group operation only once. */
export function shareArithmetic(): void {
  let stop: () => void
  before(() => {
    stop = startMemoizing()
  })
  after(() => stop())
}
