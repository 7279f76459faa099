/** Written ballots are read back as they were, and the order of rows or columns changes no winner. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { readRankings } from '../../../apps/office/counting/ballots/read.ts'
import { formatBallotsBlt, formatBallotsCsv } from '../../../apps/office/counting/ballots/write.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { csvLine } from '../../../core/base/csv.ts'
import { unwrap } from '../../../core/base/result.ts'
import { countBallots } from '../../../core/election/counting/count.ts'
import { MISTAKES } from '../../../core/election/counting/preferences.ts'

const ODD_NAMES = [
  'Ward',
  'Votes',
  'Total',
  '1st',
  '2',
  '0',
  'No',
  'Lund, Ann',
  '=A1',
  'a # b',
  'x; y > z',
  '李 [B]',
]
const NAMES = ['Ann', 'Bob', 'Cy', 'Mel']

const aMethod = fc.constantFrom('instant-runoff', 'stv', 'scottish-stv', 'schulze', 'borda')
const someAnswers = fc.shuffledSubarray(ODD_NAMES, { minLength: 4, maxLength: 4 })
const someBallots = fc.array(fc.array(fc.nat(4), { minLength: 4, maxLength: 4 }), { maxLength: 30 })
const anOrder = <T>(items: T[]): fc.Arbitrary<T[]> => fc.shuffledSubarray(items, { minLength: items.length })

describe('ballot files', () => {
  it('in CSV give back every answer and ballot', async () => {
    await fc.assert(
      fc.property(someAnswers, someBallots, (answers, ballots) => {
        fc.pre(ballots.length > 0)
        const read = unwrap(readRankings(utf8(formatBallotsCsv({ answers, ballots }))))
        assert.deepEqual(
          [read.answers, read.ballots, read.leftOut, read.warnings],
          [answers, ballots, [], []],
        )
      }),
    )
  })

  it('in BLT give the same count without the rule for mistakes', async () => {
    const someSettings = fc.record({
      answers: fc.constant(4),
      seats: fc.integer({ min: 1, max: 3 }),
      mistakes: fc.constantFrom(...MISTAKES),
      withdrawn: fc.subarray([0, 2]),
    })
    await fc.assert(
      fc.property(someAnswers, someBallots, aMethod, someSettings, (answers, ballots, method, settings) => {
        const read = unwrap(readRankings(utf8(formatBallotsBlt({ answers, ballots, method, settings })!)))
        const withdrawn = read.withdrawn!
        assert.deepEqual(read.answers, answers)
        assert.deepEqual(countBallots(method, read.ballots, { answers: 4, seats: read.seats!, withdrawn }), {
          ...countBallots(method, ballots, settings),
          invalid: [],
        })
      }),
    )
  })

  it('give the same winners in any order of rows and columns, under one order for ties', async () => {
    const someRankings = fc
      .array(fc.shuffledSubarray(NAMES, { minLength: 2 }), { minLength: 1, maxLength: 20 })
      .chain((rankings) => fc.tuple(fc.constant(rankings), anOrder(rankings)))
    await fc.assert(
      fc.property(someRankings, anOrder([0, 1, 2, 3, 4]), aMethod, ([rankings, mixed], columns, method) => {
        const placesOf = (ranking: readonly string[]) => NAMES.map((name) => ranking.indexOf(name) + 1)
        const { winners } = countBallots(method, [NAMES, ...rankings].map(placesOf), { answers: 4, seats: 2 })
        const all = [...mixed, NAMES]
        const byAnswer = [NAMES, ...all.map((ranking) => placesOf(ranking).map(String))]
        for (const rows of [byAnswer, [['1st', '2nd', '3rd', '4th'], ...all]]) {
          const wide = rows.map((row, i) => [i === 0 ? 'Precinct' : 'Hill', ...row])
          const text = wide.map((row) => csvLine(columns.map((at) => row[at] ?? ''))).join('\n')
          const { answers, ballots } = unwrap(readRankings(utf8(text), { method }))
          const tieOrder = NAMES.map((name) => answers.indexOf(name))
          const outcome = countBallots(method, ballots, { answers: 4, seats: 2, tieOrder })
          assert.deepEqual(
            outcome.winners.map((answer) => answers[answer]).sort(),
            winners.map((answer) => NAMES[answer]).sort(),
          )
        }
      }),
    )
  })
})
