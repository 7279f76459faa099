import type { RollEntry } from '../../../../election/index.ts'
import { splitRoll, type TransactionOf, type Unsigned, withStep } from '../../../../ledger/index.ts'
import { keyOf } from '../../../support/parties.ts'
import { rollOf } from '../parties/registrars.ts'
import type { Trick } from '../types.ts'

export const withdrawnRoll: Trick = {
  describe: 'publishes the true roll, and replaces it whenever another registrar is about to sign it',
  roles: ['registrar'],
  needs: { kind: ['plain', 'weighted', 'paper'], hasLogIn: [false], upgrades: [false] },
  weight: 0.6,
  play: ({ world, party, tried }) => {
    const { draft, people } = world.contests[0]!
    const publish = (voters: readonly RollEntry[]): void => {
      const record = world.record(draft.uuid)
      if (record?.phase !== 'draft' || record.roll !== undefined) return
      const { entries, isWeighted } = rollOf(voters)
      const [chunk] = splitRoll(draft.uuid, keyOf(party), entries, isWeighted)
      const body = withStep(record, chunk as Unsigned<TransactionOf<'rollChunk'>>)
      world.start(() => world.deliver(party, world.sign(party, body)))
    }
    return {
      // It signs no roll itself.
      sends: (transaction) => (transaction.kind === 'rollSignature' ? [] : [transaction]),
      sees: (transaction) => {
        if (transaction.kind === 'rollChunk') publish(people)
        if (transaction.kind !== 'rollSignature') return
        tried()
        publish(people.slice(0, 1))
      },
    }
  },
}
