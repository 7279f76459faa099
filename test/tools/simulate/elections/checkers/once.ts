/** No transaction is in the chain twice, so a stranger gains nothing by sending one again. */
import type { CreateElectionChecker } from '../types.ts'
import { SAFE_VERSION } from '../world/cast.ts'

export const once: CreateElectionChecker = ({ fail }) => {
  const heights = new Map<string, number>()
  return {
    block: ({ height, version, transactions }) => {
      for (const { id, transaction } of transactions) {
        const before = heights.get(id)
        if (before !== undefined && version >= SAFE_VERSION)
          fail(`block ${height} has the ${transaction.kind} of block ${before} again`)
        heights.set(id, height)
      }
    },
  }
}
