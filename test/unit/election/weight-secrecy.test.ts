import { strict as assert } from 'node:assert'
import { coarserWeights, readableVotes, weightGroups } from '../../../core/election/index.ts'
import { byDepth } from '../../support/basics/depth.ts'

/** A small generator of numbers, the same in every run. */
function numbers(seed: number): (max: number) => number {
  let state = seed
  return (max) => {
    state = (state * 48271) % 2147483647
    return 1 + (state % max)
  }
}

/**
 * Tries all ways of voting for one of two answers, voter by voter, and counts the votes that the total shows
 * with a certainty of 95 percent.
 */
function byBruteForce(weights: readonly number[]): number {
  const explanations = new Map<number, number[]>()
  for (let way = 0; way < 2 ** weights.length; way++) {
    const total = weights.reduce((sum, weight, voter) => sum + ((way >> voter) & 1) * weight, 0)
    explanations.set(total, [...(explanations.get(total) ?? []), way])
  }
  let readable = 0
  for (const ways of explanations.values())
    for (const voter of weights.keys()) {
      const chosen = ways.filter((way) => (way >> voter) & 1).length / ways.length
      if (chosen >= 0.95 || chosen <= 0.05) readable += ways.length
    }
  return readable / 2 ** weights.length
}

const groupsOf = (weights: readonly number[]): ReturnType<typeof weightGroups> =>
  weightGroups(weights.map(BigInt))
const many = (count: number, weight: number): readonly number[] => Array.from({ length: count }, () => weight)

describe('the votes that weights give away', () => {
  it('are those that brute force finds, in small electorates', () => {
    const random = numbers(7)
    const drawn = [3, 10, 100, 3000].map((max) => Array.from({ length: 10 }, () => random(max)))
    for (const weights of [...drawn, [1], [1, 1], [1, 1, 1, 1, 1], [1, 2, 4, 8, 16], [10, 10, 10, 1, 20]])
      assert.ok(Math.abs(readableVotes(groupsOf(weights)) - byBruteForce(weights)) < 1e-9, `${weights}`)
  })

  it('are estimated well where they are not counted', () => {
    const random = numbers(11)
    for (const voters of byDepth([10, 14], [10, 14, 18]))
      for (const max of [10, 100, 1000, 100_000, 10_000_000]) {
        const groups = groupsOf(Array.from({ length: voters }, () => random(max)))
        const [counted, estimated] = [readableVotes(groups), readableVotes(groups, 0)]
        assert.ok(
          Math.abs(counted - estimated) < 0.15 * voters,
          `${voters}, ${max}: ${counted}, ${estimated}`,
        )
      }
  })

  it('are those of voters who outweigh the others, or whose weights are no multiple of theirs', () => {
    const outweighed = readableVotes(groupsOf([...many(1000, 1), 500]))
    assert.ok(outweighed > 0.9 && outweighed < 1.1, `${outweighed}`)
    const odd = readableVotes(groupsOf([...many(1000, 100), 101, 203, 307]))
    assert.ok(odd > 2.5 && odd < 3.1, `${odd}`)
    assert.ok(readableVotes(groupsOf([...many(1000, 1), 10])) < 0.1)
    assert.ok(readableVotes(groupsOf(many(200, 1))) < 0.01)
  })

  it('are found beside thousands of voters of one weight, too', () => {
    for (const voters of [1100, 5000, 100_000]) {
      const readable = readableVotes(groupsOf([...many(voters, 1), voters]))
      assert.ok(Math.abs(readable - 1) < 0.01, `${voters}: ${readable}`)
    }
    assert.ok(readableVotes(groupsOf([...many(5000, 1), 10])) < 0.01)
  })

  it('are few among 200,000 voters of different weights', () => {
    const random = numbers(13)
    const weights = Array.from({ length: 200_000 }, () => BigInt(random(10_000_000)))
    assert.ok(readableVotes(weightGroups(weights)) < 0.5)
  })

  it('become few with the coarser weights that are proposed', () => {
    const random = numbers(17)
    const groups = groupsOf(Array.from({ length: 24 }, () => random(2_000_000_000)))
    assert.ok(readableVotes(groups) > 4)
    const coarser = coarserWeights(groups)
    assert.ok(coarser !== undefined && coarser.readable < 0.5 && coarser.distinct > 5)
    const rounded = coarser.changes.flatMap(({ rounded: weight, voters }) => many(voters, weight))
    assert.ok(readableVotes(groupsOf(rounded)) < 0.5)
    assert.ok(coarser.changes.every(({ rounded: weight }) => weight > 0 && weight % coarser.step === 0))
    const sum = (shares: readonly number[]): number => shares.reduce((total, share) => total + share, 0)
    assert.ok(Math.abs(sum(coarser.changes.map(({ share }) => share)) - 1) < 1e-9)
    assert.ok(Math.abs(sum(coarser.changes.map(({ roundedShare }) => roundedShare)) - 1) < 1e-9)
  })

  it('need no coarser weights if they are few, or if all weights are equal', () => {
    assert.equal(coarserWeights(groupsOf(many(3, 7))), undefined)
    assert.equal(coarserWeights(groupsOf([...many(100, 1), ...many(100, 2)])), undefined)
    assert.equal(coarserWeights([]), undefined)
    assert.equal(readableVotes(weightGroups([0n, 0n])), 0)
  })
})
