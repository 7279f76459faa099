/** The rules that say whether public figures show a vote. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import {
  differenceRevealsVotes,
  type PaperStatement,
  totalsRevealVotes,
} from '../../../../apps/office/acts/consequences/secrecy.ts'
import { weightsEndangerVotes } from '../../../../core/election/index.ts'
import { pilesOf } from '../../../../core/ledger/index.ts'

const times = (length: number, weight: number): number[] => Array.from({ length }, () => weight)
const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

/** Returns the totals of one question. With `struck`, the voters have these weights. */
function aStatement(votes: readonly number[], struck?: readonly number[]): PaperStatement {
  const details = { weight: BigInt(sum(votes)), invalid: [0n], numbers: [[]] }
  return { totals: { ballots: struck?.length ?? sum(votes), counts: [votes.map(BigInt)], details }, struck }
}

function aRankedStatement(...rankings: readonly (readonly number[])[]): PaperStatement {
  const numbers = [pilesOf(rankings.map((ranking) => ({ numbers: ranking, count: 1 })))]
  const details = { weight: BigInt(rankings.length), invalid: [0n], numbers }
  return { totals: { ballots: rankings.length, counts: [[]], details }, struck: undefined }
}

/** Tries all ways of voting, and says whether some voter has the same choice in each that gives these sums. */
function isAnyVoteForced(weights: readonly number[], votes: readonly number[]): boolean {
  const possible = weights.map(() => new Set<number>())
  for (let way = 0; way < votes.length ** weights.length; way++) {
    const choices = weights.map((_, voter) => Math.floor(way / votes.length ** voter) % votes.length)
    if (sumsOf(weights, choices, votes.length).join() !== votes.join()) continue
    for (const [voter, choice] of choices.entries()) possible[voter]?.add(choice)
  }
  return possible.some(({ size }) => size === 1)
}

function sumsOf(weights: readonly number[], choices: readonly number[], length: number): number[] {
  return Array.from({ length }, (_, choice) => sum(weights.filter((_, voter) => choices[voter] === choice)))
}

describe('paper totals', () => {
  it('show votes if they have one or two ballots, or all agree', () => {
    const votes = [
      [1, 0],
      [1, 1],
      [5, 0],
      [2, 1],
      [12, 8],
      [4, 0, 3],
      [0, 0],
    ]
    assert.deepEqual(
      votes.map((row) => totalsRevealVotes(aStatement(row))),
      [true, true, true, false, false, false, false],
    )
  })

  it('show nothing if ten or more ballots agree, also with weights', () => {
    assert.equal(totalsRevealVotes(aStatement([9, 0])), true)
    assert.equal(totalsRevealVotes(aStatement([10, 0])), false)
    assert.equal(totalsRevealVotes(aStatement([112, 0], [100, ...times(12, 1)])), false)
  })

  it('show votes if all give one answer the same place', () => {
    assert.equal(totalsRevealVotes(aRankedStatement([1, 2, 3], [1, 3, 2], [1, 2, 3])), true)
    assert.equal(totalsRevealVotes(aRankedStatement([1, 2, 3], [2, 3, 1], [1, 2, 3])), false)
  })

  it('show nothing if they lack the rankings', () => {
    assert.equal(totalsRevealVotes({ totals: { ballots: 1, counts: [[]] }, struck: undefined }), false)
  })

  it('show the vote of a large holder, and of a small one among large ones', () => {
    assert.equal(totalsRevealVotes(aStatement([107, 5], [100, ...times(12, 1)])), true)
    assert.equal(totalsRevealVotes(aStatement([2001, 2000], [1, ...times(40, 100)])), true)
    assert.equal(totalsRevealVotes(aStatement([107, 105], [100, 100, ...times(12, 1)])), false)
  })

  it('show a holder who fits only one choice, also if the weights are too large for subset sums', () => {
    const weights = Array.from({ length: 3000 }, (_, i) => 1_000_000 + i)
    const whole = sum(weights)
    assert.equal(totalsRevealVotes(aStatement([whole - 1_000_000, 1_000_000], weights)), true)
    assert.equal(totalsRevealVotes(aStatement([whole - 1_001_499_000, 1_001_499_000], weights)), false)
  })

  it('are in danger while the strikes do not say whose weights they have', () => {
    assert.equal(totalsRevealVotes({ ...aStatement([120, 19], times(40, 1)), struck: [] }), true)
  })

  it('are called revealing whenever the weights force a vote, and between two choices only then', async () => {
    const voter = fc.record({ weight: fc.constantFrom(1, 1, 2, 3, 10), choice: fc.nat(2) })
    await fc.assert(
      fc.property(
        fc.array(voter, { minLength: 3, maxLength: 7 }),
        fc.constantFrom(2, 3),
        (voters, length) => {
          const weights = voters.map(({ weight }) => weight)
          const votes = sumsOf(
            weights,
            voters.map(({ choice }) => choice % length),
            length,
          )
          const [isForced, isWarned] = [
            isAnyVoteForced(weights, votes),
            totalsRevealVotes(aStatement(votes, weights)),
          ]
          assert.ok(length === 2 ? isWarned === isForced : isWarned || !isForced)
        },
      ),
    )
  })
})

describe('the difference between two paper totals', () => {
  const reveals = (votes: readonly number[], isRearranged = false): boolean =>
    differenceRevealsVotes(aStatement([12, 8]), aStatement(votes), isRearranged)

  it('shows the votes of one or two late letters, and of letters that agree', () => {
    assert.deepEqual(
      [reveals([12, 9]), reveals([13, 9]), reveals([17, 8]), reveals([14, 10])],
      [true, true, true, false],
    )
  })

  it('shows the vote of a ballot that leaves the box', () => {
    assert.equal(reveals([11, 8]), true)
  })

  it('shows nothing after a recount, unless a late letter comes with it or a voter has left', () => {
    assert.deepEqual([reveals([13, 7]), reveals([14, 7]), reveals([13, 7], true)], [false, true, true])
  })

  it('shows late letters that agree, also if a miscount is corrected with them', () => {
    assert.equal(reveals([16, 7]), true)
  })

  it('shows a vote if a recount tells which weights make up a sum', () => {
    // The recount shows that No has a ballot of weight 1, so No has no ballot of weight 3.
    const box = [1, 1, 1, 2, 2, 2, 2, 3, 3]
    assert.equal(differenceRevealsVotes(aStatement([15, 2], box), aStatement([14, 3], box), false), true)
  })

  it('shows a late letter that takes the place of a ballot that was counted twice', () => {
    const box = [1, 1, 1, 2, 2, 2, 3, 3]
    const twice = { ...aStatement([7, 9], [...box, 1]), struck: box }
    assert.equal(differenceRevealsVotes(twice, aStatement([7, 10], [...box, 2]), false), true)
  })

  it('shows a large holder among several late letters, or whose ballot was misread', () => {
    const box = [100, 100, 100, ...times(12, 1)]
    const first = aStatement([207, 105], box)
    assert.equal(
      differenceRevealsVotes(first, aStatement([309, 107], [...box, 100, 1, 1, 1, 1]), false),
      true,
    )
    assert.equal(differenceRevealsVotes(first, aStatement([209, 107], [...box, 1, 1, 1, 1]), false), false)

    const other = [7, ...times(40, 1)]
    assert.equal(
      differenceRevealsVotes(aStatement([27, 20], other), aStatement([20, 27], other), false),
      true,
    )
  })

  it('shows late rankings that share a place', () => {
    const box = [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ]
    const later = (...late: readonly number[][]): boolean =>
      differenceRevealsVotes(aRankedStatement(...box), aRankedStatement(...box, ...late), false)
    assert.deepEqual([later([1, 2, 3], [1, 3, 2], [1, 2, 3]), later(...box)], [true, false])
  })
})

describe('an online result', () => {
  it('is in danger if a weight stands out, or shows in the remainder of a sum', () => {
    assert.equal(weightsEndangerVotes([100, ...times(12, 1)]), true)
    assert.equal(weightsEndangerVotes([25, ...times(400, 10), ...times(400, 20)]), true)
  })

  it('is safe with equal weights, and with many voters of each weight', () => {
    assert.equal(weightsEndangerVotes(times(3, 5)), false)
    assert.equal(weightsEndangerVotes([...times(20, 100), ...times(40, 1)]), false)
    assert.equal(weightsEndangerVotes(Array.from({ length: 40 }, (_, i) => 1 + (i % 10))), false)
  })
})
