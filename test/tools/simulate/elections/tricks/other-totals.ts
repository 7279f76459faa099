import { agreedTotals } from '../../../../../core/ledger/paper/paper-totals.ts'
import { signedTotals } from '../parties/requests.ts'
import type { Trick } from './trick.ts'

export const otherTotals: Trick = {
  describe: 'states other paper totals after the registrars have agreed, also more than the roll has voters',
  roles: ['registrar'],
  needs: { hasPaper: [true] },
  play: ({ world, party, dice, tried }) => {
    const { draft, paper } = world.contests[0]!
    let number = 1
    return {
      step: async () => {
        const record = world.record(draft.uuid)
        if (record?.phase !== 'tallied' || agreedTotals(record) === undefined || number > 3) return
        const ballots = dice.pick([paper!.ballots + 1, 1_000_000])
        const details = paper!.details && { ...paper!.details, weight: BigInt(ballots) }
        const totals = { ballots, counts: [[BigInt(ballots), 0n]], ...(details && { details }) }
        number += 1
        tried()
        world.stayAwake()
        await world.deliver(party, signedTotals(world, party, draft.uuid, totals, number))
      },
    }
  },
}
