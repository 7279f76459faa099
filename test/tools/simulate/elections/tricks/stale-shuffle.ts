import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { Trick } from './trick.ts'

const MAX_REPLAYS = 2

export const staleShuffle: Trick = {
  describe: 'misses its turn to shuffle, and lets a stranger send that shuffle in its later turns',
  roles: ['trustee'],
  // Only a mandatory trustee gets another turn.
  needs: { kind: ['ranked'], trustees: ['two mandatory'], upgrades: [false] },
  weight: 0.4,
  play: ({ world, tried }) => {
    let stale: Transaction | undefined
    let replays = 0
    return {
      sends: async (transaction) => {
        const mixing = transaction.kind === 'mixingPart' ? world.record(transaction.uuid)?.mixing : undefined
        if (mixing === undefined || mixing.turn === 0 || replays === MAX_REPLAYS) return [transaction]
        stale ??= transaction
        if (mixing.faults.length === 0) return []
        replays += 1
        tried()
        const { code } = await world.deliver('stranger', stale)
        return code === 'accepted' ? [] : [transaction]
      },
    }
  },
}
