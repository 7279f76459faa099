import { strict as assert } from 'node:assert'
import type { Voter } from '../../../client/api.ts'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createCredential } from '../../../core/election/voters/credentials.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aVoterOf } from '../../support/client/chain-voter.ts'
import { aBudget } from '../../support/election/budgets.ts'
import { aChain, anOpenElection, seededRandom } from '../../support/ledger/ledger-builders.ts'
import {
  AT_LIMIT,
  aBudgetDraft,
  LIMITED_BUDGET,
  ONE_CENT_OVER,
} from '../../support/ledger/limited-election.ts'

const credential = createCredential(seededRandom('budget'))

async function aVoterIn(draft: Partial<ElectionDraft>): Promise<Voter> {
  const chain = aChain()
  anOpenElection(chain, { draft, code: credential })
  return aVoterOf(chain)
}

describe("a voter's answers to a budget", () => {
  const draft = aBudgetDraft([
    LIMITED_BUDGET,
    aBudget({}, { kind: 'points', min: 2, max: 5, most: 3 }),
    aBudget({}, { kind: 'ranks', min: 1, max: 2, values: [2, 1] }),
    aBudget({ spending: { max: 500 } }, { kind: 'approvals', min: 1, max: 5 }),
  ])
  const answers = [AT_LIMIT, [0, 3, 0, 0, 2], [0, 0, 2, 0, 1], [0, 0, 1, 1, 0]]

  it('come back from a challenge as projects', async () => {
    await using voter = await aVoterIn(draft)
    const file = (await voter.prepare({ election: draft.uuid, credential, answers })).challenge()

    const { choices } = unwrap(verifyChallenge(file, {}))
    assert.deepEqual(
      choices.map(({ marks }) => marks),
      [undefined, ...answers.slice(1)],
    )
    assert.deepEqual(
      choices.slice(1).map(({ chosen }) => chosen.join()),
      ['Project 2: 3,Project 5: 2', '1. Project 5,2. Project 3', 'Project 3,Project 4'],
    )
    assert.equal(verifyChallenge(file.replace('Project 5\\"],\\"min', 'Project 6\\"],\\"min'), {}).ok, false)
  })

  it('are refused if they break a limit', async () => {
    await using voter = await aVoterIn(draft)
    for (const [question, answer, message] of [
      [0, ONE_CENT_OVER, /1000.01 EUR chosen, allowed are at most 1000 EUR/],
      [1, [3, 3, 0, 0, 0], /6 points/],
      [1, [0, 0, 0, 0, 0], /at least 2/],
      [2, [1, 1, 0, 0, 0], /its place/],
      [3, [1, 0, 0, 0, 0], /600 EUR/],
    ] as const)
      await assert.rejects(
        voter.prepare({ election: draft.uuid, credential, answers: answers.with(question, [...answer]) }),
        { code: 'answers-invalid', message },
      )
  })

  it('are refused if the question states a method that the client does not know', async () => {
    const extra = '{"type":"Budget","method":"PackedApprovals"}'
    await using voter = await aVoterIn({
      questions: [{ type: 'NonHomomorphic', question: 'Q', answers: ['A'], extra }],
    })
    await assert.rejects(voter.prepare({ election: draft.uuid, credential, answers: [[1]] }), {
      code: 'answers-invalid',
      message: /counting method/,
    })
  })
})
