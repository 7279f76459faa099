/**
 * A plugin of mocha that computes each group operation and signature only once in a process, because most
 * tests repeat the same keys, ceremonies and ballots. The tests of these operations compute every result.
 */
import { startMemoizing } from './basics/memoized-arithmetic.ts'
import { memoizeSignatures, stopMemoizingSignatures } from './consensus/memoized-signatures.ts'

const COMPUTING = /[\\/]test[\\/](?:unit[\\/]crypto|integration[\\/](?:contract|kernel))[\\/]/

let stopMemoizing: (() => void) | undefined

export const mochaHooks: Mocha.RootHookObject = {
  beforeEach(this: Mocha.Context): void {
    if (!COMPUTING.test(this.currentTest?.file ?? '')) {
      memoizeSignatures()
      stopMemoizing ??= startMemoizing()
      return
    }
    stopMemoizingSignatures()
    stopMemoizing?.()
    stopMemoizing = undefined
  },
}
