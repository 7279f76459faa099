/**
 * Results of rankings and grades on the ledger: counted by the method of their question, and by the official
 * tool.
 */
import { strict as assert } from 'node:assert'
import { countNumbers } from '../../client/counting/count-numbers.ts'
import { recordFigures } from '../../client/queries/record-figures.ts'
import { methodExtra, type StatedMethod } from '../../core/election/numbers/stated-method.ts'
import { isNumbers, type NumbersQuestion } from '../../core/election/question-types.ts'
import { countByTool } from '../support/counting/tool-counts.ts'
import {
  aChain,
  anOpenElection,
  cast,
  closeElection,
  extend,
  recordOf,
  thresholdTrustees,
} from '../support/ledger/ledger-builders.ts'
import { aLongDecryption, anAnyBallot, aShuffle } from '../support/ledger/mixing-builders.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'

const ANSWERS = ['Ada', 'Bo', 'Cy']
const BALLOTS = [
  [1, 2, 3],
  [1, 3, 2],
  [2, 1, 3],
  [3, 1, 2],
  [3, 2, 1],
]

function asked(
  method: StatedMethod['method'],
  more: object = {},
  grades: readonly string[] = [],
): NumbersQuestion {
  const settings = { answers: ANSWERS.length, ...more }
  const extra = methodExtra({ method, settings, grades, isBlankAllowed: true })
  return { type: 'NonHomomorphic', question: method, answers: ANSWERS, extra }
}

/** The questions with the tool's options for each. */
const QUESTIONS: readonly (readonly [NumbersQuestion, readonly string[]])[] = [
  [asked('schulze'), ['schulze', '--blank-allowed', 'true']],
  [asked('stv', { seats: 2 }), ['stv', '--nseats', '2']],
  [
    asked('majority-judgment-belenios', {}, ['Good', 'Fair', 'Poor']),
    ['majority-judgment', '--ngrades', '3', '--blank-allowed', 'true'],
  ],
]

describe('rankings and grades of the ledger', () => {
  before(function () {
    requireBeleniosTool(this)
  })

  it('have the winners that the official tool finds', async () => {
    const chain = aChain()
    const questions = QUESTIONS.map(([question]) => question)
    const draft = { questions, ...thresholdTrustees(3, 2) }
    const uuid = anOpenElection(chain, { voters: BALLOTS.length, draft })
    extend(
      chain,
      BALLOTS.map((ballot, voter) => cast(anAnyBallot(chain, uuid, voter, [ballot, ballot, ballot]))),
    )
    closeElection(chain, uuid)
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, aShuffle(chain, uuid, name))
    for (const name of ['trustee 1', 'trustee 2']) extend(chain, aLongDecryption(chain, uuid, name))
    const figures = recordFigures(recordOf(chain, uuid))
    for (const [i, [question, args]] of QUESTIONS.entries()) {
      const ballots = figures.numbers?.[i] ?? []
      assert.ok(isNumbers(question) && ballots.length === BALLOTS.length)
      const outcome = countNumbers(question, ballots)?.outcome
      const { winners } = await countByTool(args, ballots)
      assert.deepEqual(
        outcome && ('ranking' in outcome ? outcome.ranking : outcome.winners),
        winners,
        question.question,
      )
    }
  })
})
