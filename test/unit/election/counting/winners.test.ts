import { strict as assert } from 'node:assert'
import { type CountingMethod, countBallots, METHODS } from '../../../../core/election/counting/count.ts'
import { listPreferences, MISTAKES } from '../../../../core/election/counting/preferences.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { drawing, randomGrades, randomRankings, shuffled } from '../../../support/counting/random-ballots.ts'

const SEEDS = Array.from({ length: 60 }, (_, i) => `winners ${i}`)
const GRADES = 3

const hasGrades = (method: CountingMethod): boolean => method.startsWith('majority-judgment')

function ballotsFor(method: CountingMethod, seed: string): readonly NumbersBallot[] {
  if (hasGrades(method)) return randomGrades(seed, GRADES)
  const ballots = randomRankings(seed)
  return method === 'approval' ? ballots.map((ballot) => ballot.map((place) => place % 2)) : ballots
}

for (const method of METHODS)
  describe(`the winners by ${method}`, () => {
    it('are none without a valid ballot', () => {
      const invalid = method === 'schulze' || method === 'borda' ? [] : [[9, 9]]
      for (const ballots of [[], [[0, 0]], invalid])
        for (const seats of [1, 2, 3]) {
          const { valid, winners, ties } = countBallots(method, ballots, {
            answers: 2,
            seats,
            grades: GRADES,
            most: 5,
          })
          assert.deepEqual([valid, winners, ties], [0, [], []])
        }
    })

    it('include no answer without support, even if seats stay empty', () => {
      const none = hasGrades(method) ? GRADES : 0
      for (const seats of [2, 5]) {
        const { winners, ties } = countBallots(method, [[none, 1, none]], {
          answers: 3,
          seats,
          grades: GRADES,
        })
        assert.deepEqual([winners, ties], [[1], []])
      }
    })

    it('depend on the order of ballots and answers only through a tie that the count names', () => {
      for (const seed of SEEDS) {
        const draw = drawing(`${seed}|order`)
        const ballots = ballotsFor(method, seed)
        const settings = {
          answers: ballots[0]!.length,
          seats: 1 + draw(3),
          grades: GRADES,
          mistakes: MISTAKES[draw(4)]!,
          looksBack: draw(2) === 0,
        }
        const order = shuffled(settings.answers, draw)
        const moved = shuffled(ballots.length, draw).map((i) => order.map((answer) => ballots[i]![answer]!))
        const { winners, ties } = countBallots(method, ballots, settings)
        const sameRule = ties.some(({ by }) => by === 'order') && {
          tieOrder: order.map((_, i) => order.indexOf(i)),
        }
        const other = countBallots(method, moved, { ...settings, ...sameRule })
        assert.deepEqual(new Set(other.winners.map((answer) => order[answer])), new Set(winners), seed)
      }
    })

    it('are the same with a withdrawn answer as without it', () => {
      const isRanked = !hasGrades(method) && method !== 'score' && method !== 'approval'
      for (const seed of SEEDS) {
        const draw = drawing(`${seed}|withdrawn`)
        const ballots = ballotsFor(method, seed)
        const settings = { answers: ballots[0]!.length, seats: 2, grades: GRADES }
        const longer = ballots.map((ballot) => {
          const given = draw(5)
          return [given, ...ballot.map((one) => (isRanked && given > 0 && one >= given ? one + 1 : one))]
        })
        const without = countBallots(method, ballots, settings)
        const { winners, blank, invalid } = countBallots(method, longer, {
          ...settings,
          answers: settings.answers + 1,
          withdrawn: [0],
        })
        assert.deepEqual(
          [winners.map((answer) => answer - 1), blank, invalid],
          [without.winners, without.blank, without.invalid],
          seed,
        )
      }
    })
  })

describe('an instant runoff', () => {
  it('elects the same answer as STV with one seat', () => {
    for (const seed of SEEDS) {
      const ballots = randomRankings(seed)
      const settings = { answers: ballots[0]!.length }
      assert.deepEqual(
        countBallots('instant-runoff', ballots, settings).winners,
        countBallots('stv', ballots, settings).winners,
        seed,
      )
    }
  })
})

describe('score voting', () => {
  it('has no maximum of points unless one is set', () => {
    assert.deepEqual(countBallots('score', [[400, 600]], { answers: 2 }).winners, [1])
  })
})

describe('a ranking with a mistake', () => {
  const byEachRule = (ballot: NumbersBallot): readonly (string | undefined)[] =>
    MISTAKES.map((rule) =>
      listPreferences(ballot, rule)
        ?.map((answer) => 'ABCDE'[answer])
        .join(''),
    )

  it('counts as far as its rule allows', () => {
    assert.deepEqual(byEachRule([1, 3, 4, 4, 200]), [undefined, 'A', 'AB', 'ABE'])
    assert.deepEqual(byEachRule([0, 2]), [undefined, undefined, 'B', 'B'])
    assert.deepEqual(byEachRule([1, 1, 2]), [undefined, undefined, undefined, 'C'])
  })

  it('follows the given rule in every method with rounds', () => {
    for (const method of ['instant-runoff', 'stv', 'scottish-stv'] as const) {
      assert.deepEqual(countBallots(method, [[0, 2]], { answers: 2, mistakes: 'skip-empty' }).winners, [1])
      assert.deepEqual(countBallots(method, [[1, 3]], { answers: 2, mistakes: 'invalid' }).winners, [])
    }
  })
})
