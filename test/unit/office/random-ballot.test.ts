import { strict as assert } from 'node:assert'
import { makeRandomBallot } from '../../../apps/office/base/random-ballot.ts'
import { aBudget } from '../../support/election/budgets.ts'
import {
  aChain,
  anOpenElection,
  extend,
  recordOf,
  secretOf,
  seededRandom,
} from '../../support/ledger/ledger-builders.ts'
import { aBudgetDraft } from '../../support/ledger/limited-election.ts'

describe('a random ballot', () => {
  it('keeps the limits of each kind of budget', () => {
    const chain = aChain()
    const draft = aBudgetDraft([
      aBudget({ spending: { min: 950, max: 1000 } }),
      aBudget({}, { kind: 'points', min: 7, max: 7, most: 3 }),
      aBudget({ spending: { max: 500 } }, { kind: 'ranks', min: 2, max: 2, values: [2, 1] }),
    ])
    const record = recordOf(chain, anOpenElection(chain, { draft }))
    const random = seededRandom('random ballots')
    extend(
      chain,
      [0, 1, 2].map((voter) => makeRandomBallot(record, secretOf(voter), random)),
    )
    assert.equal(recordOf(chain, draft.uuid).voted, 3)
  })
})
