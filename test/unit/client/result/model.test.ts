/** The model of a result. */
import { strict as assert } from 'node:assert'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { resultModel } from '../../../../client/result/model.ts'
import { voteRows } from '../../../../client/result/rows.ts'

const MOTION = { question: 'Build it?', answers: ['Yes', 'No'], blank: true, min: 1, max: 1 }
const RANKING = { type: 'NonHomomorphic', question: 'Who?', answers: ['Ada', 'Ben'] } as const
const ROLL = { voters: 20, totalWeight: 20n, isWeighted: false }
const STRUCK = { struck: 3, undecided: 0, leftOut: 1 }
const COUNTED = { ...STRUCK, totals: { ballots: 4, counts: [[1n, 2n, 0n], []] } }

function someFigures(changes: Partial<ElectionFigures> = {}): ElectionFigures {
  return {
    uuid: '',
    name: '',
    description: '',
    questions: [MOTION, RANKING],
    result: [[1n, 4n, 2n], []],
    numbers: [[], [[1, 2]]],
    roll: ROLL,
    ballots: 10,
    voted: 7,
    votedWeight: 7n,
    ...changes,
  }
}

describe('the model of a result', () => {
  it('puts the blank vote last, and keeps its index in the counts', () => {
    assert.deepEqual(voteRows(MOTION, [1n, 4n, 2n], [1n, 2n, 0n]), [
      { kind: 'answer', name: 'Yes', choice: 1, electronic: 4n, paper: 2n, sum: 6n },
      { kind: 'answer', name: 'No', choice: 2, electronic: 2n, paper: 0n, sum: 2n },
      { kind: 'blank', choice: 0, electronic: 1n, paper: 1n, sum: 2n },
    ])
  })

  it('links each candidate to its list', () => {
    const answers = [
      ['Red', 'Ada', 'Ben'],
      ['Blue', 'Cy'],
    ]
    const rows = voteRows({ type: 'Lists', question: 'Council', answers })
    assert.deepEqual(
      rows.map((row) => (row.kind === 'candidate' ? row.list : row.kind)),
      ['list', 0, 0, 'list', 3],
    )
  })

  it('takes shares of all who voted, and says if votes on paper are not among them', () => {
    const baseOf = (...from: Parameters<typeof resultModel>): unknown => resultModel(...from).base
    assert.deepEqual(baseOf(someFigures()), { votes: 7n, scope: 'all' })
    assert.deepEqual(baseOf(someFigures({ paper: COUNTED })), { votes: 11n, scope: 'all' })
    assert.deepEqual(baseOf(someFigures({ paper: STRUCK })), { votes: 7n, scope: 'electronic' })
    assert.deepEqual(baseOf(someFigures({ mayLackPaper: true })), { votes: 7n, scope: 'electronic' })
  })

  it('gives no shares if the weight of the paper ballots is unknown', () => {
    const roll = { ...ROLL, isWeighted: true }
    assert.equal(resultModel(someFigures({ roll, votedWeight: 15n })).base?.votes, 15n)
    assert.equal(resultModel(someFigures({ roll, paper: COUNTED })).base, undefined)
  })

  it('counts a voter who is struck off only on paper', () => {
    assert.deepEqual(resultModel(someFigures({ paper: COUNTED })).turnout, {
      roll: 20,
      eligible: 20,
      voters: { electronic: 7n, paper: 3n, sum: 10n },
      ballots: { electronic: 9n, paper: 4n, sum: 13n },
      cast: 10,
      replaced: 2,
      struck: 3n,
      isByBallots: false,
    })
  })

  it('tells the count of a ranking whether people voted on paper, unless only an archive is known', () => {
    const results = [
      resultModel(someFigures()),
      resultModel(someFigures({ paper: STRUCK })),
      resultModel(someFigures({ mayLackPaper: true })),
    ]
    const rankings = results.flatMap(({ questions }) => questions.filter((one) => one.kind === 'numbers'))
    assert.deepEqual(
      rankings.map(({ lacksPaper }) => lacksPaper),
      [false, true, false],
    )
  })
})
