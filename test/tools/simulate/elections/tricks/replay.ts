import { checkTransaction } from '../../../../../core/ledger/kinds/check.ts'
import type { Trick } from './trick.ts'

/** Maximum times that one transaction is sent again. */
const MAX_REPLAYS = 3

export const replay: Trick = {
  describe: 'sends any earlier or held-back transaction again, whenever the ledger might take it',
  roles: ['stranger'],
  weight: 4,
  play: ({ world, party, dice, tried }) => {
    const times = new Map<string, number>()
    return {
      step: async () => {
        const all = [...world.seen.values()].filter(({ id }) => (times.get(id) ?? 0) < MAX_REPLAYS)
        const promising = all.filter(
          ({ id, transaction }) =>
            world.site.node.mempool.findWaiting(id) === undefined &&
            checkTransaction(world.state, transaction, world.clock.now()).ok,
        )
        const any = all.length === 0 ? [] : [dice.pick(all)]
        for (const { id, transaction } of [...promising.filter(() => dice.chance(0.7)), ...any]) {
          times.set(id, (times.get(id) ?? 0) + 1)
          tried()
          await world.deliver(party, transaction)
        }
      },
    }
  },
}
