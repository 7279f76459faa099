import { strict as assert } from 'node:assert'
import type { CountedNumbers } from '../../../client/counting/count-numbers.ts'
import { explainCount, explainDetails, tabulateNumbers } from '../../../client/counting/explain.ts'
import { type CountPart, winnerLines } from '../../../client/counting/parts.ts'
import { PLAIN_ENGLISH } from '../../../client/counting/texts.ts'
import {
  type CountingMethod,
  type CountSettings,
  countBallots,
  METHODS,
} from '../../../core/election/counting/count.ts'
import { methodExtra } from '../../../core/election/numbers/stated-method.ts'

const ANSWERS = ['Cy', 'Bo', 'Ada']

/** Counts ballots such as `{ BA: 35 }`: 35 ballots that rank Bo, then Ada. */
function counted(
  method: CountingMethod,
  piles: Readonly<Record<string, number>>,
  more: Partial<CountSettings> = {},
): CountedNumbers {
  const ballots = Object.entries(piles).flatMap(([ranking, length]) =>
    Array.from({ length }, () => ANSWERS.map((name) => ranking.indexOf(name[0]!) + 1)),
  )
  const settings = { answers: 3, grades: 3, ...more }
  return {
    answers: ANSWERS,
    method,
    settings,
    grades: ['Good', 'Fair', 'Poor'],
    outcome: countBallots(method, ballots, settings),
  }
}

const explained = (count: CountedNumbers): readonly CountPart[] => explainCount(count, PLAIN_ENGLISH)
const linesOf = (count: CountedNumbers): readonly string[] =>
  explained(count).flatMap((part) => (part.kind === 'text' ? part.lines : []))
const rowsOf = (count: CountedNumbers): readonly string[] =>
  explained(count).flatMap((part) => (part.kind === 'table' ? part.rows.map((row) => row.join('|')) : []))

describe('the explanation of a count', () => {
  const runoff = counted('instant-runoff', { A: 38, BA: 35, CA: 2, C: 25 })

  it('begins with the winner, whom its details do not announce', () => {
    assert.equal(linesOf(runoff)[0], 'Winner: Ada')
    assert.deepEqual(winnerLines(explainDetails(runoff, PLAIN_ENGLISH)), [])
  })

  it('ends an instant runoff at a majority of the ballots that still count', () => {
    assert.deepEqual(rowsOf(runoff), [
      'Ada|elected in 2|38|40',
      'Bo|not elected|35|35',
      'Cy|out in 1|27|',
      '(nobody)||0|25',
    ])
    assert.equal(
      linesOf(runoff).at(-1),
      'Round 2: Ada has a majority of the ballots that still count: 40 of 75.',
    )
  })

  it('shows no majority if the last two answers are tied', () => {
    const tied = counted('instant-runoff', { AB: 2, BA: 2 })
    assert.deepEqual(rowsOf(tied), ['Bo|elected in 1|2', 'Ada|out in 1|2', 'Cy|never ranked|'])
    assert.match(linesOf(tied).at(-1)!, /^Tie between Bo and Ada/)
    assert.match(linesOf(tied).join(' '), /No answer has reached this.*Ada is tied for the fewest votes/)
  })

  it('does not deny a rank that comes after a mistake', () => {
    for (const mistakes of ['invalid', 'count-until'] as const) {
      const count = counted('stv', { A: 2, B: 2, 'A-C': 1 }, { seats: 3, mistakes })
      assert.match(rowsOf(count).find((row) => row.startsWith('Cy'))!, /^Cy\|not elected/)
      assert.equal(linesOf(count)[1], 'Empty seats: 1, because no other answer has support that counts.')
    }
  })

  it('says what the columns of the given numbers are', () => {
    const meanings = [
      ['borda', 'places'],
      ['majority-judgment', 'grades'],
      ['score', 'points'],
    ] as const
    for (const [method, meaning] of meanings) {
      const extra = methodExtra({ ...counted(method, {}), isBlankAllowed: true })
      const question = { type: 'NonHomomorphic', question: 'Who?', answers: ANSWERS, extra } as const
      const legend = tabulateNumbers(question, [[1, 2, 0]], PLAIN_ENGLISH).find(
        (part) => part.kind === 'text',
      )
      assert.match(legend!.lines[0]!, new RegExp(`are ${meaning}:.*0 means no`))
    }
  })

  it('has a chart with the transfers and the line of each round', () => {
    const { rounds, scale } = explained(runoff).find((part) => part.kind === 'rounds')!
    assert.equal(rounds[1]!.bars[0]!.fate?.label, 'elected in round 2')
    assert.deepEqual([scale, rounds.map(({ line }) => line.votes)], [51, [51, 38]])
    assert.deepEqual(
      rounds[0]!.bars.map(({ fate }) => fate?.kind),
      [undefined, undefined, 'excluded'],
    )
    assert.deepEqual(
      rounds[1]!.bars.map(({ gained }) => gained?.label),
      ['+2 from Cy', undefined],
    )
    assert.deepEqual(
      rounds.map(({ exhausted }) => exhausted?.votes),
      [undefined, 25],
    )
  })

  it('says that earlier rounds come before the order in a tie of three', () => {
    const said = (looksBack: boolean): string =>
      linesOf(counted('instant-runoff', { A: 1, B: 1, C: 1 }, { looksBack })).join()
    assert.match(said(true), /earlier rounds are compared/)
    assert.doesNotMatch(said(false), /earlier rounds/)
  })

  it('compares pairs in the order of the ranking', () => {
    assert.deepEqual(rowsOf(counted('schulze', { ABC: 2, BAC: 1 })).slice(3), [
      '1 Ada|–|2|3',
      '2 Bo|1|–|3',
      '3 Cy|0|0|–',
    ])
  })

  it('names the rule for mistakes only if the method uses it', () => {
    const namesRule = (method: CountingMethod): boolean =>
      linesOf(counted(method, { A: 1 }, { mistakes: 'skip-all' })).includes(
        PLAIN_ENGLISH.texts.mistakes['skip-all'],
      )
    assert.deepEqual(METHODS.filter(namesRule), ['instant-runoff', 'stv', 'scottish-stv'])
  })

  it('names a withdrawn answer once, and ranks nothing without a valid ballot', () => {
    for (const method of METHODS) {
      const count = counted(method, { ABC: 2, B: 1 }, { withdrawn: [2] })
      const naming = [...linesOf(count), ...rowsOf(count)].filter((line) => line.includes('Ada'))
      assert.deepEqual(naming, ['Withdrawn, and left out of the count: Ada.'], method)
      const empty = counted(method, { A: 1 }, { withdrawn: [0, 1, 2] })
      assert.deepEqual([winnerLines(explained(empty)), rowsOf(empty)], [['Nobody wins.'], []], method)
    }
  })
})
