import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { roundShare } from '../../../client/format/shares.ts'
import { sumBigInts } from '../../../core/base/collections.ts'
import { APPORTIONMENTS, BASES, COMPARISONS } from '../../../core/election/rules/keywords.ts'
import type { BudgetRule, ListsRule, QuestionRule, SeatsRule } from '../../../core/election/rules/types.ts'
import { fundProjects } from '../../../core/election/verdict/funding.ts'
import { apportionSeats } from '../../../core/election/verdict/lists.ts'
import { decideMotion } from '../../../core/election/verdict/motion.ts'
import { electAnswers } from '../../../core/election/verdict/seats.ts'
import { hurdlesOf, neededFor } from '../../../core/election/verdict/shares.ts'

const RUNS = { numRuns: 500 }
const ANSWERS = [0, 1, 2, 3, 4]
const forEach = <T>(one: fc.Arbitrary<T>) => fc.array(one, { minLength: 5, maxLength: 5 })
const ORDER = fc.shuffledSubarray(ANSWERS, { minLength: 5 })
const MAJORITY = fc.record({
  comparison: fc.constantFrom(...COMPARISONS),
  numerator: fc.integer({ min: 1, max: 2 }),
  denominator: fc.integer({ min: 3, max: 12 }),
  base: fc.constantFrom(...BASES),
})
/** Small numbers, so that ties are common. */
const CASE = fc.record({
  votes: forEach(fc.bigInt(0n, 6n)),
  costs: forEach(fc.nat(10)),
  sizes: forEach(fc.integer({ min: 1, max: 3 })),
  seats: fc.integer({ min: 1, max: 8 }),
  majority: fc.option(MAJORITY, { nil: undefined, freq: 2 }),
  tieOrder: fc.option(ORDER, { nil: undefined, freq: 2 }),
  method: fc.constantFrom(...APPORTIONMENTS),
  unfilled: fc.constantFrom('stay-empty', 'pass-on'),
  tooCostly: fc.constantFrom('skip', 'stop'),
})
type Case = typeof CASE extends fc.Arbitrary<infer T> ? T : never

/** Returns the hurdles if each ballot has one answer, and two more ballots are blank. */
function hurdlesAt(rule: QuestionRule, votes: readonly bigint[]) {
  const ballots = sumBigInts(votes) + 2n
  return hurdlesOf(rule, {
    question: { answers: votes },
    votes,
    blank: 2n,
    invalid: 0n,
    ballots,
    eligible: 40n,
  })!
}

function verdictsOf({ votes, costs, sizes, seats, majority, tieOrder, method, unfilled, tooCostly }: Case) {
  const ties = tieOrder && { tieOrder }
  const people: SeatsRule = { kind: 'seats', seats, ...(majority && { majority }), ...ties }
  const budget: BudgetRule = { kind: 'budget', amount: 15, currency: 'EUR', costs, tooCostly, ...ties }
  const lists: ListsRule = {
    kind: 'lists',
    seats,
    method,
    unfilled,
    candidates: 'list-order',
    ...(majority && { threshold: majority }),
    ...ties,
  }
  const listVotes = votes.map((own, list) => ({ votes: own, candidates: Array(sizes[list]).fill(0n) }))
  return {
    people: electAnswers(people, votes, hurdlesAt(people, votes)),
    budget: fundProjects(budget, votes),
    lists: apportionSeats(lists, listVotes, hurdlesAt(lists, votes)),
  }
}

/** Returns what each answer wins, under each kind of rule. */
function fatesOf(one: Case) {
  const { people, budget, lists } = verdictsOf(one)
  return ANSWERS.map((answer) => ({
    isElected: people.elected.includes(answer),
    isFunded: budget.funded.includes(answer),
    seats: lists.lists[answer]!.seats,
    ties: [people.tie, lists.tie, ...budget.ties].map((tie) => tie?.answers.includes(answer)),
  }))
}

describe('a verdict', () => {
  it('does not depend on the order of the answers', async () => {
    await fc.assert(
      fc.property(CASE, ORDER, (one, order) => {
        const moved = <T>(values: readonly T[]): T[] => order.map((answer) => values[answer]!)
        const tieOrder = one.tieOrder?.map((answer) => order.indexOf(answer))
        const other = {
          ...one,
          votes: moved(one.votes),
          costs: moved(one.costs),
          sizes: moved(one.sizes),
          tieOrder,
        }
        assert.deepEqual(fatesOf(other), moved(fatesOf(one)))
      }),
      RUNS,
    )
  })

  it('keeps a winner who gets one more ballot', async () => {
    await fc.assert(
      fc.property(CASE, fc.nat(4), (one, answer) => {
        const before = fatesOf(one)[answer]!
        const after = fatesOf({ ...one, votes: one.votes.with(answer, one.votes[answer]! + 1n) })[answer]!
        assert.ok(after.isElected || !before.isElected)
        assert.ok(after.isFunded || !before.isFunded)
        // With largest remainders, the ballot can push a third list below the threshold, and so move a seat.
        if (one.method !== 'largest-remainder') assert.ok(after.seats >= before.seats)
      }),
      RUNS,
    )
  })

  it('keeps a motion carried that gets one more ballot, and carries none without a vote', async () => {
    await fc.assert(
      fc.property(MAJORITY, fc.bigInt(0n, 9n), fc.bigInt(0n, 9n), (majority, yes, no) => {
        const rule = { kind: 'motion', yes: 0, no: 1, majorities: [majority] } as const
        const statusAt = (votes: bigint) =>
          decideMotion(rule, [votes, no], hurdlesAt(rule, [votes, no])).status
        assert.equal(statusAt(0n), 'failed')
        if (statusAt(yes) === 'carried') assert.equal(statusAt(yes + 1n), 'carried')
      }),
      RUNS,
    )
  })

  it('gives nothing to an answer without a vote', async () => {
    await fc.assert(
      fc.property(CASE, (one) => {
        for (const [answer, { isElected, isFunded, seats }] of fatesOf(one).entries())
          if (one.votes[answer] === 0n) assert.deepEqual([isElected, isFunded, seats], [false, false, 0])
        for (const { status } of Object.values(verdictsOf({ ...one, votes: ANSWERS.map(() => 0n) })))
          assert.equal(status, 'nobody')
      }),
      RUNS,
    )
  })

  it('names only winners who win however an open tie is decided', async () => {
    await fc.assert(
      fc.property(CASE, ORDER, (one, tieOrder) => {
        const decided = fatesOf({ ...one, tieOrder })
        for (const [answer, open] of fatesOf({ ...one, tieOrder: undefined }).entries()) {
          assert.ok(decided[answer]!.isElected || !open.isElected)
          assert.ok(decided[answer]!.isFunded || !open.isFunded)
          assert.ok(decided[answer]!.seats >= open.seats)
        }
      }),
      { numRuns: 2000 },
    )
  })

  it('never gives away more seats or money than there are', async () => {
    await fc.assert(
      fc.property(CASE, (one) => {
        const { people, budget, lists } = verdictsOf(one)
        assert.ok(people.emptySeats >= 0 && lists.emptySeats >= 0 && budget.left >= 0)
        assert.ok(lists.lists.reduce((sum, { seats }) => sum + seats, 0) <= one.seats)
      }),
      RUNS,
    )
  })
})

describe('a share', () => {
  it('is reached by the votes that it needs, and not by one vote less', async () => {
    await fc.assert(
      fc.property(MAJORITY, fc.bigInt(1n, 10n ** 18n), (share, whole) => {
        const surplus = (votes: bigint) => votes * BigInt(share.denominator) - whole * BigInt(share.numerator)
        const least = share.comparison === 'at-least' ? 0n : 1n
        assert.ok(surplus(neededFor(share, whole)) >= least)
        assert.ok(surplus(neededFor(share, whole) - 1n) < least)
      }),
    )
  })

  it('is never rounded onto or across a threshold', async () => {
    await fc.assert(
      fc.property(MAJORITY, fc.bigInt(1n, 10n ** 9n), (share, whole) => {
        const below = neededFor({ ...share, comparison: 'at-least' }, whole) - 1n
        const above = neededFor({ ...share, comparison: 'more-than' }, whole)
        assert.ok(roundShare(below, whole, [share]).value < share.numerator / share.denominator)
        assert.ok(roundShare(above, whole, [share]).value > share.numerator / share.denominator)
      }),
      RUNS,
    )
  })
})
