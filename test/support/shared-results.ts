/**
 * A plugin of mocha that computes each group operation and signature only once in a process, because most
 * tests repeat the same keys, ceremonies and ballots.
 */
import { startMemoizing } from './basics/memoized-arithmetic.ts'
import { memoizeSignatures } from './consensus/memoized-signatures.ts'

export const mochaHooks: Mocha.RootHookObject = {
  beforeAll(): void {
    memoizeSignatures()
    startMemoizing()
  },
}
