/** A result in a terminal and in `--json`. */
import { strict as assert } from 'node:assert'
import { barText } from '../../../../apps/office/base/terminal/result-drawing.ts'
import { resultFields, resultText } from '../../../../apps/office/base/terminal/result-text.ts'
import { ballotsText } from '../../../../apps/office/documents/text/election-text.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { figuresWithoutPaper, ruledFigures } from '../../../support/client/ruled-figures.ts'
import { aTalliedStage, stageRecord } from '../../../support/ledger/ceremony-stage.ts'

describe('a result in a terminal', () => {
  it('has the verdict first, then seats, answers by their votes, the base, and one turnout', () => {
    const text = resultText(decide(ruledFigures()))
    assert.match(text, /^Build it\?\n\n {2}The motion is carried\./)
    assert.match(text, /Yes +4 +exactly 2\/3 +█+\|·+\n +No +2 .*\n +Blank +1\n\n.*needed: 4\n.*against \(6\)/)
    assert.match(text, /● +Ada: 1 seat\n +\? +undecided: 1 seat\n/)
    assert.match(text, /Ada +3 .* elected\n +007 +2 .* tied\n/)
    assert.match(text, /\n {2}Right +5 .*\n {4}Di +4 +elected\n {4}Cy +1 +substitute 1\n/)
    assert.deepEqual(text.match(/Turnout: \d+ of \d+/g), ['Turnout: 7 of 10'])
  })

  it('lets a bar touch a line only if it has reached the line', () => {
    for (const line of [0.1, 5, 50.1, 66.7, 100]) {
      assert.match(barText(line, [line]), /^█+\|·*$/)
      assert.match(barText(line - 0.1, [line]), /^█*·\|·*$/)
    }
    assert.match(barText(50.5, [50, 51]), /^█+\|·\|·+$/)
  })

  it('draws at most 50 seats of a list', () => {
    const textOf = (seats: number): string => {
      const rule = {
        kind: 'lists',
        seats,
        method: 'dhondt',
        candidates: 'list-order',
        unfilled: 'stay-empty',
      } as const
      return resultText(decide({ ...ruledFigures(), result: [[0n, 7n, 0n]], rules: { questions: [rule] } }))
    }
    assert.match(textOf(50), / ●{50} +Yes: 50 seats\n/)
    assert.match(textOf(51), / ●{50}… +Yes: 51 seats\n/)
  })

  it('says how many of the ballots count', () => {
    assert.equal(
      ballotsText({ ...stageRecord(aTalliedStage()), ballots: 5, voted: 3 }),
      'Electronic ballots: 5 cast, 3 counting, 2 replaced by a later ballot.',
    )
  })
})

describe('a decision for programs', () => {
  it('has the winners and the figures of each kind of rule', () => {
    const { questions, quorum, turnout } = decisionJson(decide(ruledFigures()))
    assert.deepEqual(
      questions.map(({ status, winners }) => [status, ...winners.map(({ name }) => name)].join(' ')),
      ['carried Yes', 'tied Ada', 'elected Right', 'funded Park Path', 'elected Red'],
    )
    const [motion, board, council, budget] = questions
    assert.deepEqual(motion?.needed, [{ votes: 4, base: 'forAndAgainst', of: 6 }])
    assert.deepEqual(board?.answers?.[0], { number: 2, name: 'Ada', votes: 3 })
    assert.deepEqual(board?.ties, [
      {
        answers: [
          { number: 0, name: '007' },
          { number: 1, name: '=1+1' },
        ],
        seats: 1,
      },
    ])
    assert.deepEqual(board?.seats, { all: 2, undecided: 1, empty: 0 })
    assert.deepEqual(council?.lists?.[1]?.elected, [{ number: 1, name: 'Di' }])
    assert.deepEqual(council?.lists?.[1]?.substitutes, [{ number: 0, name: 'Cy' }])
    assert.deepEqual(budget?.money, { currency: 'EUR', budget: 1000, spent: 900, left: 100 })
    assert.deepEqual(quorum, { counts: 'people', needed: 7, reached: 7, isReached: true })
    assert.deepEqual([turnout.voted, turnout.eligible], [7, 10])
  })

  it('has counts that follow the rule for mistakes', () => {
    assert.match(JSON.stringify(resultFields(decide(ruledFigures()))), /"winners":\["Red"\]/)
  })

  for (const [status, figures] of Object.entries({
    'no-quorum': ruledFigures(8),
    withheld: figuresWithoutPaper(),
  }))
    it(`elects nobody in any field if its status is ${status}`, () => {
      const json = JSON.stringify(resultFields(decide(figures)))
      assert.deepEqual(json.match(/(?<="status":")[^"]+/g), Array(5).fill(status))
      assert.doesNotMatch(json, /"(winners|elected)":\[[^\]]/)
    })
})
