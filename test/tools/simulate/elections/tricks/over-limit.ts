/** A voter and a proposer try to get a ballot on the board that is one cent over a budget's limit. */

import { provedLimitsOf } from '../../../../../core/ledger/record/ballot-limits.ts'
import { electionOf } from '../../../../../core/ledger/record/belenios-election.ts'
import type { TransactionOf } from '../../../../../core/ledger/transactions/transaction.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { forgeWithFalseSum, forgeWithLargeDigit } from '../../../../support/election/limit-proofs.ts'
import { ballotIdIn } from '../checkers/chain.ts'
import { aBallotOf } from '../parties/voters.ts'
import { proposer } from './proposer.ts'
import type { Trick } from './trick.ts'

export const overLimit: Trick = {
  describe:
    'chooses one cent too much, with no proof, a forged or a copied one, and garbles the proofs of others',
  roles: ['voter'],
  accomplice: 'validator',
  needs: { hasSpendingLimit: [true], kind: ['plain', 'weighted'], hasLogIn: [false], upgrades: [false] },
  play: (scene) => {
    const { world, party, tried } = scene
    const { draft, people } = world.contests[0]!
    const copied: Uint8Array[] = []
    return {
      ...proposer.play(scene),
      sees: (transaction) => {
        if (transaction.kind !== 'ballot' || transaction.limitProof === undefined) return
        const { limitProof, ...stripped } = transaction
        copied.push(limitProof)
        for (const copy of [stripped, { ...stripped, limitProof: limitProof.toReversed() }])
          world.start(() => world.deliver(party, copy))
      },
      step: async () => {
        const record = world.record(draft.uuid)
        if (record?.phase !== 'open') return
        tried()

        const person = people.find(({ name }) => name === party)!
        const bare = aBallotOf(world, draft.uuid, person, [[1, 1]], 100) as TransactionOf<'ballot'>
        const opened = world.ballots.get(ballotIdIn(bare))!
        const forged = [forgeWithLargeDigit, forgeWithFalseSum].map((forge) =>
          forge(electionOf(record)!, provedLimitsOf(record), opened, seededRandom('forger')),
        )
        await world.deliver(party, bare)
        for (const limitProof of [...forged, ...copied.slice(-1)])
          await world.deliver(party, { ...bare, limitProof })
      },
    }
  },
}
