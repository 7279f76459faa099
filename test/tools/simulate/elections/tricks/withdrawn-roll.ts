/** A registrar replaces its own roll. */
import type { RollEntry } from '../../../../../core/election/types.ts'
import { rollEntries } from '../../../../../core/election/voters/roll.ts'
import { withStep } from '../../../../../core/ledger/transactions/steps.ts'
import type { TransactionOf } from '../../../../../core/ledger/transactions/transaction.ts'
import type { Unsigned } from '../../../../../core/ledger/transactions/transaction-ssz.ts'
import { keyOf } from '../../../../support/basics/parties.ts'
import { splitRoll } from '../../../../support/ledger/plain-transactions.ts'
import { rollOf } from '../parties/registrars.ts'
import type { Trick, TrickScene } from './trick.ts'

export const withdrawnRoll: Trick = {
  describe: 'publishes the true roll, and replaces it whenever another registrar is about to sign it',
  roles: ['registrar'],
  needs: { kind: ['plain', 'weighted', 'paper'], hasLogIn: [false], upgrades: [false] },
  weight: 0.6,
  play: (scene) => {
    const { people } = scene.world.contests[0]!
    return {
      // It signs no roll itself.
      sends: (transaction) => (transaction.kind === 'rollSignature' ? [] : [transaction]),
      sees: (transaction) => {
        if (transaction.kind === 'rollChunk') publish(scene, people)
        if (transaction.kind === 'rollSignature') publish(scene, people.slice(0, 1))
      },
    }
  },
}

export const rollFlood: Trick = {
  describe: 'publishes another roll in every block, while the others wait for the exchange',
  roles: ['registrar'],
  needs: { kind: ['exchanged'] },
  weight: 0.3,
  play: (scene) => {
    const { world } = scene
    return { step: () => publish(scene, [world.contests[0]!.people[world.height % 2]!]) }
  },
}

function publish({ world, party, tried }: TrickScene, voters: readonly RollEntry[]): void {
  const record = world.record(world.contests[0]!.draft.uuid)
  if (record?.phase !== 'draft' || record.roll !== undefined) return
  const roll = rollOf(voters)
  const [chunk] = splitRoll(record.draft.uuid, keyOf(party), rollEntries(roll), roll.isWeighted)
  const body = withStep(record, chunk as Unsigned<TransactionOf<'rollChunk'>>)
  tried()
  world.start(() => world.deliver(party, world.sign(party, body)))
}
