import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { readRankings } from '../../../../apps/office/counting/ballots/read.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { aRankedArchive } from '../../../support/counting/ranked-archive.ts'

const BOARD = {
  question: 'Who?',
  answers: ['Ann', 'Bob'],
  extra: { type: 'PreferentialVoting', blank: true, seats: 2, method: 'STV' },
  rows: [
    [1, 2],
    [0, 0],
  ],
}
const PARKS = {
  question: 'Which park?',
  answers: ['North', 'South'],
  extra: { type: 'ScoreVoting', blank: true, method: 'MajorityJudgment', grades: ['Good', 'Poor'] },
  rows: [[1, 2]],
}

describe('the ranked questions of an archive', () => {
  it('bring their votes, and the method, seats and grades that the organiser chose', () => {
    const board = unwrap(readRankings(aRankedArchive(BOARD)))
    assert.deepEqual([board.title, board.answers, board.ballots], ['Who?', BOARD.answers, BOARD.rows])
    assert.deepEqual([board.method, board.seats], ['stv', 2])
    const parks = unwrap(readRankings(aRankedArchive(BOARD, PARKS), { question: 3 }))
    assert.deepEqual([parks.method, parks.grades], ['majority-judgment-belenios', ['Good', 'Poor']])
  })

  it('are read from an archive that the official tool made', () => {
    const archive = readFileSync('test/vectors/belenios/every-type-of-question.bel')
    const { answers, ballots, method } = unwrap(readRankings(new Uint8Array(archive)))
    assert.deepEqual([answers, ballots.length, method], [['X', 'Y', 'Z'], 2, 'schulze'])
  })

  it('must be chosen if there are several, and counted elsewhere if there is none', () => {
    const several = readRankings(aRankedArchive(BOARD, PARKS))
    assert.match(
      several.ok ? '' : several.error.detail,
      /: 2 "Who\?", 3 "Which park\?"; choose one with --question/,
    )
    const none = readRankings(aRankedArchive())
    assert.match(none.ok ? '' : none.error.detail, /ranked or graded nothing.*psephos audit shows its result/)
  })

  it('are refused if the result does not fit them', () => {
    const wrong = readRankings(aRankedArchive({ ...BOARD, rows: [[1, 2, 3]] }))
    assert.match(wrong.ok ? '' : wrong.error.detail, /the result of question 2 is malformed/)
  })
})
