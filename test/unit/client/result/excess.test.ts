/** More ballots than voters give no verdict. */
import assert from 'node:assert/strict'
import { addFigures } from '../../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionField } from '../../../../client/verdict/json.ts'
import { ENGLISH_VERDICTS } from '../../../../client/verdict/texts.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import { aDraft } from '../../../support/ledger/ledger-builders.ts'

const HALF = { comparison: 'more-than', numerator: 1, denominator: 2, base: 'valid' } as const

interface Count {
  readonly voted: number
  readonly onPaper: number
  readonly offRoll?: number
  readonly stated?: number
  readonly isWeighted?: boolean
}

/** A motion with seven voters on its roll. All ballots say yes. */
function aMotion({ voted, onPaper, offRoll, stated, isWeighted = false }: Count): ElectionFigures {
  const { uuid, name, description, questions } = aDraft()
  const details = { weight: BigInt(onPaper), invalid: [0n], numbers: [[]] }
  const totals = { ballots: onPaper, counts: [[BigInt(onPaper), 0n]], details }
  return {
    uuid,
    name,
    description,
    questions,
    result: [[BigInt(voted), 0n]],
    roll: { voters: 7, totalWeight: 7n, isWeighted },
    ballots: voted,
    voted,
    votedWeight: BigInt(voted),
    paper: { struck: offRoll ?? 0, ...(offRoll && { offRoll }), undecided: 0, leftOut: 0, totals },
    rules: {
      questions: [{ kind: 'motion', yes: 0, no: 1, majorities: [HALF] }],
      ...(stated && { eligible: { people: stated, weight: stated } }),
    },
  }
}

function outcomeOf(figures: ElectionFigures): string {
  const { verdict } = decide(figures).questions[0]!
  return verdict.kind === 'withheld' ? verdict.gap : verdict.status
}

describe('a count with more ballots than voters', () => {
  /** Each row has as many ballots as voters. `others` are the further electorates of a poll. */
  const FULL: Readonly<Record<string, Count & { readonly others?: readonly Count[] }>> = {
    'on the roll': { voted: 4, onPaper: 3 },
    'with those who did not exchange their tickets': { voted: 7, onPaper: 2, offRoll: 2, stated: 8 },
    'that the rules state': { voted: 7, onPaper: 3, stated: 10 },
    'of one electorate': { voted: 4, onPaper: 3, others: [{ voted: 1, onPaper: 0 }] },
    'that a poll states beyond its rolls': {
      voted: 7,
      onPaper: 1,
      stated: 23,
      others: [
        { voted: 7, onPaper: 1 },
        { voted: 1, onPaper: 0 },
      ],
    },
  }
  for (const [which, { others, ...full }] of Object.entries(FULL))
    it(`has no verdict from one ballot above the voters ${which}`, () => {
      for (const isWeighted of [false, true]) {
        const outcomes = [full.onPaper, full.onPaper + 1].map((onPaper) => {
          const parts = [{ onPaper }, ...(others ?? [])].map((one) =>
            aMotion({ ...full, isWeighted, ...one }),
          )
          return outcomeOf(others ? addFigures(parts.map((one) => ({ ...one, isPart: true })))! : parts[0]!)
        })
        assert.deepEqual(outcomes, ['carried', 'paper-weight'])
      }
    })

  it('has none only beside half-signed strikes, if the roll may lack voters', () => {
    const { rules: _, ...unruled } = aMotion({ voted: 6, onPaper: 2 })
    for (const figures of [unruled, aMotion({ voted: 6, onPaper: 3, offRoll: 1 })])
      for (const undecided of [0, 1]) {
        const one = { ...figures, paper: { ...figures.paper!, undecided } }
        for (const whole of [one, addFigures([one, one])!])
          assert.equal(outcomeOf(whole) === 'paper-weight', undecided > 0)
      }
  })

  it('says why without speaking of weights', () => {
    const [view] = resultView(decide(aMotion({ voted: 7, onPaper: 3 })), ENGLISH_VERDICTS).questions
    assert.deepEqual(view!.headline, [
      'No decision: with the paper ballots, more votes were cast than the voters have.',
    ])
  })
})

describe('figures without a roll or a result', () => {
  it('give programs no decision', () => {
    const figures = aMotion({ voted: 0, onPaper: 0 })
    const { result: _result, roll: _roll, ...early } = figures
    assert.deepEqual(Object.keys(decisionField(decide(figures))), ['decision'])
    assert.deepEqual(decisionField(decide(early)), {})
  })
})
