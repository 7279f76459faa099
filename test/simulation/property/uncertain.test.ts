/** Compares the tests for uncertain ballots and for decisive ties with trying out every possibility. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { addFigures } from '../../../client/queries/record-figures.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { listDecidingTies } from '../../../client/verdict/count.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { openTieOf } from '../../../client/verdict/lots.ts'
import type { DecidedNumbers, QuestionVerdict } from '../../../client/verdict/types.ts'
import { present } from '../../../core/base/present.ts'
import { type CountingMethod, countBallots, METHODS } from '../../../core/election/counting/count.ts'
import { findDecisiveTie } from '../../../core/election/counting/decisive-tie.ts'
import { testMargin } from '../../../core/election/counting/margins.ts'
import { listPreferences, MISTAKES } from '../../../core/election/counting/preferences.ts'
import type { NumbersBallot } from '../../../core/election/counting/types.ts'
import type { AnyQuestion } from '../../../core/election/question-types.ts'
import { APPORTIONMENTS, BASES, COMPARISONS } from '../../../core/election/rules/keywords.ts'
import { parseRules } from '../../../core/election/rules/parse.ts'
import type { ElectionRules } from '../../../core/election/rules/types.ts'
import { byDepth } from '../../support/basics/depth.ts'

const RUNS = { numRuns: byDepth(60, 120) }
const perhaps = <T>(one: fc.Arbitrary<T>) => fc.option(one, { nil: undefined, freq: 2 })
const sorted = (answers: readonly number[]): string => [...answers].sort().join()

/** Lists all rows of `length` numbers from `min` to `max`. */
function rows(length: number, min: number, max: number): readonly NumbersBallot[] {
  if (length === 0) return [[]]
  return rows(length - 1, min, max).flatMap((row) =>
    Array.from({ length: max - min + 1 }, (_, i) => [...row, min + i]),
  )
}

/** Makes a ballot box from a few piles of equal ballots. */
function boxOf(
  kinds: readonly NumbersBallot[],
  maxPile: number,
  maxPiles: number,
): fc.Arbitrary<readonly NumbersBallot[]> {
  const pile = fc.tuple(fc.constantFrom(...kinds), fc.integer({ min: 1, max: maxPile }))
  const piles = fc.noBias(fc.array(pile, { maxLength: maxPiles }))
  return piles.map((all) => all.flatMap(([ballot, length]) => Array.from({ length }, () => ballot)))
}

/** Yields every box with up to `tooMany` ballots less, and up to `tooFew` ballots more. */
function* boxesNear(
  box: readonly NumbersBallot[],
  kinds: readonly NumbersBallot[],
  tooMany: number,
  tooFew: number,
): Generator<readonly NumbersBallot[]> {
  if (tooMany > 0) {
    yield* boxesNear(box, kinds, 0, tooFew)
    for (const ballot of new Set(box))
      yield* boxesNear(
        box.filter((_, i) => i !== box.indexOf(ballot)),
        kinds,
        tooMany - 1,
        tooFew,
      )
    return
  }
  yield box
  if (tooFew > 0)
    for (const [i, ballot] of kinds.entries())
      yield* boxesNear([...box, ballot], kinds.slice(i), 0, tooFew - 1)
}

describe('uncertain ballots among summed votes', () => {
  const ballotsFor = (max: number): readonly NumbersBallot[] => [
    [1, 0, 0, 0],
    ...rows(3, 0, 1)
      .filter((row) => row.filter(Boolean).length <= max)
      .map((row) => [0, ...row]),
  ]
  const plain = (max: number) => ({
    question: { question: 'Who?', answers: ['A', 'B', 'C'], min: 1, max, blank: true },
    kinds: ballotsFor(max),
  })
  const PARTIES = {
    question: {
      type: 'Lists',
      question: 'Who?',
      answers: [
        ['A', 'a'],
        ['B', 'b', 'c'],
        ['C', 'd', 'e'],
      ],
    },
    kinds: [
      '11000000',
      '00110000',
      '00101000',
      '00111000',
      '00000110',
      '00000101',
      '00000111',
      '00000000',
    ].map((row) => [...row].map(Number)),
  } as const
  const majority = (...counts: readonly string[]) =>
    fc.record({
      comparison: fc.constantFrom(...COMPARISONS),
      numerator: fc.integer({ min: 1, max: 2 }),
      denominator: fc.integer({ min: 3, max: 6 }),
      base: fc.oneof(
        fc.constantFrom(...BASES),
        fc.record({
          counts: fc.constantFrom('ballots', ...counts),
          plus: fc.subarray(['abstentions', 'blank', 'invalid']),
        }),
      ),
    })
  const contest = { tieOrder: perhaps(fc.shuffledSubarray([0, 1, 2], { minLength: 3 })) }
  const seats = { ...contest, seats: fc.integer({ min: 1, max: 3 }), cannotWin: perhaps(fc.constant([2])) }
  const lists = {
    ...seats,
    method: fc.constantFrom(...APPORTIONMENTS),
    threshold: perhaps(majority('votes-per-seat')),
    candidates: fc.constantFrom('list-order', 'personal-votes'),
    unfilled: fc.constantFrom('stay-empty', 'pass-on'),
  }
  const budget = {
    ...contest,
    amount: fc.constant(6),
    currency: fc.constant('EUR'),
    costs: fc.tuple(fc.nat(6), fc.nat(6), fc.nat(6)),
    tooCostly: fc.constantFrom('skip', 'stop'),
    minimumVotes: perhaps(fc.integer({ min: 1, max: 4 })),
  }
  const motion = { yes: fc.constant(0), no: fc.constant(1), majorities: fc.tuple(majority()) }
  const perSeat = { ...seats, majority: majority('votes-per-seat') }

  /** Returns the figures of a ward that voted on paper. A ballot without a mark is invalid. */
  function ward(
    question: AnyQuestion,
    rules: ElectionRules,
    box: readonly NumbersBallot[],
    zeros: readonly bigint[],
  ): ElectionFigures {
    const counts = [zeros.map((_, i) => BigInt(box.filter((ballot) => ballot[i]).length))]
    const invalid = [BigInt(box.filter((ballot) => !ballot.includes(1)).length)]
    const details = { weight: BigInt(box.length), invalid, numbers: [[]] }
    return {
      ...{ uuid: '', name: '', description: '', questions: [question], rules, result: [zeros] },
      ...{ ballots: 0, voted: 0, votedWeight: 0n, roll: { voters: 20, totalWeight: 20n, isWeighted: false } },
      paper: {
        struck: box.length,
        undecided: 0,
        leftOut: 0,
        totals: { ballots: box.length, counts, details },
      },
      isReconciled: true,
    }
  }

  function outcomeOf(verdict: QuestionVerdict): string {
    const winners = 'elected' in verdict ? verdict.elected : 'funded' in verdict ? verdict.funded : []
    const shares = 'lists' in verdict && verdict.lists.map((list) => [list.seats, sorted(list.elected)])
    return JSON.stringify([verdict.status, sorted(winners), shares, openTieOf(verdict)])
  }

  for (const [name, kind, fields, { question, kinds }, isExact] of [
    ['a motion', 'motion', motion, plain(1), true],
    [
      'a double majority',
      'motion',
      { ...motion, majorities: fc.tuple(majority(), majority()) },
      plain(1),
      false,
    ],
    ['seats', 'seats', { ...seats, majority: perhaps(majority()) }, plain(1), true],
    ['a majority of the votes per seat', 'seats', perSeat, plain(1), false],
    ['seats with two votes', 'seats', perSeat, plain(2), false],
    ['lists with two votes', 'lists', lists, plain(2), false],
    ['lists with candidates', 'lists', lists, PARTIES, false],
    ['a budget', 'budget', budget, plain(2), false],
  ] as const)
    it(`withhold the verdict ${isExact ? 'exactly if' : 'if'} they can change it: ${name}`, async () => {
      const zeros = kinds[0]!.map(() => 0n)
      const cases = fc.record({
        rule: fc.record<Record<string, unknown>>(fields),
        needs: perhaps(fc.integer({ min: 1, max: 12 })),
        boxes: fc.tuple(boxOf(kinds, 5, 3), boxOf(kinds, 7, 4)),
        surplus: fc.nat(2),
        missing: fc.nat(kinds.length > 5 ? 1 : 2),
      })
      let standing = 0
      const property = fc.property(cases, ({ rule, needs, boxes: [first, second], surplus, missing }) => {
        const quorum = needs && { quorum: { counts: 'weights', needs } }
        const rules = parseRules({ questions: [{ kind, ...present(rule) }], ...quorum }, [question])
        fc.pre(rules.ok && surplus <= first.length && surplus + missing > 0)
        const differing = (by: number): Partial<ElectionFigures> => {
          const paper = { surplus: Math.max(0, by), missing: Math.max(0, -by), weightDifference: BigInt(by) }
          return by === 0 ? {} : { uncertain: { ...paper, sealed: 0, sealedWeight: 0n } }
        }
        const verdictOf = (box: readonly NumbersBallot[], tooMany = 0, tooFew = 0): QuestionVerdict => {
          const one = { ...ward(question, rules.value, box, zeros), ...differing(tooMany) }
          const other = { ...ward(question, rules.value, second, zeros), ...differing(-tooFew) }
          return decide(addFigures([other, one])!).questions[0]!.verdict
        }
        const stands = verdictOf(first, surplus, missing).kind !== 'withheld'
        if (!stands && !isExact) return
        const outcomes = new Set(
          [...boxesNear(first, kinds, surplus, missing)].map((box) => outcomeOf(verdictOf(box))),
        )
        assert.equal(stands, outcomes.size === 1, [...outcomes].join('\n'))
        standing += Number(stands)
      })
      await fc.assert(property, RUNS)
      assert.ok(standing > RUNS.numRuns / 10, `only ${standing} verdicts stand`)
    })
})

const ORDERS = rows(4, 0, 3).filter((row) => new Set(row).size === 4)

/** Lists the ballots for four answers. Rankings can end early, and one of them has a mistake. */
function kindsOf(method: CountingMethod): readonly NumbersBallot[] {
  if (method.startsWith('majority')) return rows(4, 1, 3)
  if (method === 'score' || method === 'approval') return rows(4, 0, method === 'score' ? 2 : 1)
  const isRanking = (row: NumbersBallot): boolean =>
    row
      .filter(Boolean)
      .sort()
      .every((place, i) => place === i + 1)
  return [...rows(4, 0, 3).filter(isRanking), [1, 2, 2, 3]]
}

/** Counts rankings in rounds, tries every choice at every tie, and returns the winners of each course. */
function winnersOfAllCourses(
  rankings: readonly (readonly number[])[],
  seats: number,
  quota: number,
  isScottish: boolean,
): readonly string[] {
  type Papers = readonly { readonly at: number | undefined; readonly weight: bigint }[]
  const follow = (
    papers: Papers,
    unit: bigint,
    before: number[],
    held: number[],
    earlier: number[],
  ): string[] => {
    const votes = (one: number): bigint =>
      papers.reduce((sum, { at, weight }) => (at === one ? sum + weight : sum), 0n)
    const most = (among: number[]) =>
      among.filter((one) => among.every((rival) => votes(one) >= votes(rival)))
    const needed = BigInt(quota) * unit
    const reached = before.filter((one) => votes(one) >= needed)
    const open = isScottish ? before.filter((one) => !reached.includes(one)) : before
    const won = isScottish ? [...earlier, ...reached] : earlier
    if (won.length === seats) return [sorted(won)]
    if (open.length <= seats - won.length) return [sorted([...won, ...open])]

    const waiting = isScottish ? [...held, ...reached.filter((one) => votes(one) > needed)] : reached
    const fewest = open.filter((one) => open.every((rival) => votes(one) <= votes(rival)))
    const isSurplus = waiting.length > 0
    return (isSurplus ? most(waiting) : fewest).flatMap((one) => {
      const left = open.filter((other) => other !== one)
      const scale = isSurplus && !isScottish ? votes(one) : 1n
      const moved = papers.map(({ at, weight }, i) =>
        at !== one
          ? { at, weight: weight * scale }
          : {
              at: rankings[i]!.find((next) => left.includes(next)),
              weight: isSurplus ? (weight * scale * (votes(one) - needed)) / votes(one) : weight,
            },
      )
      const elected = isSurplus && !isScottish ? [...won, one] : won
      return follow(
        moved,
        unit * scale,
        left,
        waiting.filter((other) => other !== one),
        elected,
      )
    })
  }
  const papers = rankings.map(([at]) => ({ at, weight: 100_000n }))
  return follow(papers, 100_000n, [...new Set(rankings.flat())], [], [])
}

for (const method of METHODS)
  describe(`a count by ${method}`, () => {
    const kinds = kindsOf(method)
    const settingsOf = fc
      .record({
        seats: fc.integer({ min: 1, max: 3 }),
        looksBack: fc.boolean(),
        mistakes: fc.constantFrom(...MISTAKES),
        withdrawn: fc.constantFrom<readonly number[]>([], [], [], [1]),
      })
      .map((chosen) => ({ answers: 4, grades: 3, most: 2, ...chosen }))

    it('keeps its winners only if no uncertain ballots can change them', async () => {
      const doubts = fc.constantFrom([1, 0], [2, 0], [3, 0], [0, 1], [1, 1])
      const property = fc.property(
        settingsOf,
        boxOf(kinds, 7, 6),
        doubts,
        (settings, box, [tooMany, tooFew]) => {
          const outcome = countBallots(method, box, settings)
          if (testMargin({ method, settings, outcome }, box, { tooMany, tooFew }) !== 'firm') return
          for (const other of boxesNear(box, kinds, tooMany, tooFew)) {
            const { winners } = countBallots(method, other, { ...settings, tieOrder: [3, 2, 1, 0] })
            assert.equal(sorted(winners), sorted(outcome.winners))
          }
        },
      )
      await fc.assert(property, RUNS)
    })

    it('has a decisive tie exactly if the order changes who wins, and a lot for it settles the count', async () => {
      const property = fc.property(settingsOf, boxOf(kinds, 2, 7), (settings, box) => {
        const tie = findDecisiveTie({ method, settings, outcome: countBallots(method, box, settings) }, box)
        const all = ORDERS.map((tieOrder) => countBallots(method, box, { ...settings, tieOrder }).winners)
        assert.equal(tie !== undefined, new Set(all.map(sorted)).size > 1)
        if (tie === undefined) return
        assert.equal(
          sorted(tie.certain),
          sorted(all[0]!.filter((one) => all.every((won) => won.includes(one)))),
        )
        const lots = ORDERS.map((order) => order.filter((one) => tie.answers.includes(one)).join())
        for (const [i, lot] of lots.entries()) assert.equal(sorted(all[i]!), sorted(all[lots.indexOf(lot)]!))
      })
      await fc.assert(property, RUNS)
    })

    if (/stv|runoff/.test(method))
      it('has a result that speaks of ties only if some choice at them changes who wins', async () => {
        const seen = { hidden: 0, spoken: 0, needless: 0 }
        const property = fc.property(settingsOf, boxOf(kinds, 2, 9), (settings, ballots) => {
          const outcome = countBallots(method, ballots, settings)
          if (outcome.kind !== 'rounds' || outcome.ties.length === 0) return
          const verdict = { kind: 'count', counted: { method, settings, outcome } }
          const isSpoken = listDecidingTies({ ballots, verdict } as unknown as DecidedNumbers).length > 0

          const rankings = ballots
            .map((ballot) => listPreferences(ballot, settings.mistakes, settings.withdrawn))
            .filter((ranking) => ranking !== undefined)
          const all = new Set(
            winnersOfAllCourses(rankings, outcome.seats, outcome.quota, method === 'scottish-stv'),
          )
          assert.ok(all.has(sorted(outcome.winners)))
          assert.ok(isSpoken || all.size === 1, 'a tie that changes who wins is hidden')
          seen[!isSpoken ? 'hidden' : all.size > 1 ? 'spoken' : 'needless']++
        })
        await fc.assert(property, { numRuns: byDepth(500, 5000) })
        // Rounded weights can hide that a tie is harmless.
        assert.ok(seen.spoken > 0 && seen.needless < seen.hidden / 20, JSON.stringify(seen))
      })

    it('lets a clear lead stand, although it needs transfers and sixteen small answers are tied', () => {
      const numberFor = (place: number): number => {
        if (method.startsWith('majority')) return place || 5
        return method === 'score' || method === 'approval' ? Number(place > 0 && place < 3) : place
      }
      const pile = (length: number, ...ranking: readonly number[]): readonly NumbersBallot[] =>
        Array.from({ length }, () =>
          Array.from({ length: 20 }, (_, one) => numberFor(ranking.indexOf(one) + 1)),
        )
      const small = Array.from({ length: 16 }, (_, i) => pile(2, 4 + i, 0, 1)).flat()
      const box = [
        ...pile(430, 0, 1),
        ...pile(230, 1, 0),
        ...pile(200, 2, 0),
        ...pile(100, 3, 0, 1),
        ...small,
      ]
      for (const seats of [1, 2, 3]) {
        const settings = { answers: 20, grades: 5, most: 1, seats }
        const count = { method, settings, outcome: countBallots(method, box, settings) }
        assert.equal(testMargin(count, box, { tooMany: 3, tooFew: 4 }), 'firm', `${seats} seats`)
        assert.equal(findDecisiveTie(count, box), undefined)
      }
    })
  })
