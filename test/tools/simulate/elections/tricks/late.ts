import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import { encodeWithId } from '../../../../support/ledger/plain-transactions.ts'
import { WAITING_MS } from '../world/cast.ts'
import type { Trick } from './trick.ts'

export const late: Trick = {
  describe: 'holds transactions back for some blocks, or until about their deadline',
  roles: ['voter', 'administrator', 'registrar', 'trustee', 'validator'],
  weight: 0.7,
  play: ({ world, party, dice, tried }) => {
    /** When each transaction is due, by id. */
    const due = new Map<string, number>()
    const held = new Map<string, Transaction>()
    const timeFor = (transaction: Transaction): number => {
      const { record, ceremony } = ('uuid' in transaction && world.election(transaction.uuid)) || {}
      const deadline = record?.mixing?.deadline || ceremony?.deadline
      return deadline && dice.chance(0.4)
        ? deadline - WAITING_MS * dice.between(0, 2)
        : world.clock.now() + dice.pick([0, 1000, 3000, 10_000])
    }
    return {
      sends: (transaction) => {
        const { id } = encodeWithId(transaction)
        if (!due.has(id)) due.set(id, timeFor(transaction))
        if (due.get(id)! <= world.clock.now()) return [transaction]
        held.set(id, transaction)
        tried()
        return []
      },
      step: async () => {
        for (const [id, transaction] of held) {
          if (due.get(id)! > world.clock.now()) continue
          held.delete(id)
          await world.deliver(party, transaction)
        }
      },
    }
  },
}
