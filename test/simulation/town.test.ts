import { strict as assert } from 'node:assert'
import { byDepth, seedsByDepth } from '../support/basics/depth.ts'
import { withMemoized } from '../support/basics/memoized-arithmetic.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { type CountingSlip, type PublicFigure, TownObserver } from '../tools/town/observer.ts'
import type { PlantedFault } from '../tools/town/setting.ts'
import { runTown, type TownRun } from '../tools/town/town.ts'

/** Reading the task lists after each step takes longer than the rest of a seed. */
const SEEDS_WITH_DESKS = byDepth(4, 20)

function runAll(seeds: readonly number[], fault?: PlantedFault): Promise<readonly TownRun[]> {
  return inTemporaryDirectory(async (folder) => {
    const runs: TownRun[] = []
    for (const [index, seed] of seeds.entries()) {
      const hasDesks = index < SEEDS_WITH_DESKS && fault === undefined
      runs.push(await withMemoized(() => runTown(seed, folder, { fault, hasDesks, hasListener: hasDesks })))
    }
    return runs
  })
}

describe('a town whose clerks make mistakes', () => {
  it('gets the verdict of its people, and shows no small subtotal unless they accept that', async () => {
    const seeds = seedsByDepth([1, 2, 3, 4, 138, 171], 40)
    const runs = await runAll(seeds)

    const faults = runs.flatMap(({ isFault, end }, i) =>
      isFault ? `${end}: npm run town -- --seed ${seeds[i]}` : [],
    )
    assert.deepEqual(faults, [])
    const causes = runs.flatMap(({ town }) => town.acceptances.flatMap(({ causes }) => [...causes.values()]))
    assert.ok(causes.includes('the roll') && causes.includes('sealed ballots'), `acceptances: ${causes}`)
    assert.ok(runs.some(({ town }) => town.events.has('a voided result')))
  })

  for (const [fault, seed, end] of [
    ['refused-recount', 229, 'wrong verdict'],
    ['inferred-invalid', 21, 'wrong verdict'],
    ['small-subtotals', 11, 'revealed: a subtotal is learned from a small count'],
    ['small-subtotals', 160, 'revealed: a subtotal is learned from a weight'],
    ['small-subtotals', 3, 'revealed: a subtotal is learned from a difference'],
    ['lost-voter', 74, 'a copy has other voters than its original'],
    ['dead-key', 74, 'dead end: an election gets no key'],
    ['quorum-by-strikes', 624, 'the declaration differs from the counted ballots'],
  ] as const)
    it(`finds the planted fault ${fault} as "${end}"`, async () => {
      assert.equal((await runAll([seed], fault))[0]!.end, end)
    })
})

describe("the town's observer", () => {
  /** Takes the weights of the first voters. */
  function aFigure(weights: readonly number[], sums: readonly number[], slip?: CountingSlip): PublicFigure {
    return { ballots: weights.map((weight, i) => ({ id: `${i}`, weight })), sums, slip }
  }

  const alike = (voters: number, weight = 1): number[] => Array(voters).fill(weight)

  /** Returns what the last figure teaches. */
  function learn(...figures: readonly PublicFigure[]): string | undefined {
    const observer = new TownObserver()
    const learned = figures.map((figure) => observer.read(figure)).at(-1)
    return learned && `${learned.counts.join(':')} from ${learned.source}`
  }

  it('reads a count of nine voters, but none of ten', () => {
    assert.equal(learn(aFigure(alike(9), [5, 4])), '5:4 from a small count')
    assert.equal(learn(aFigure(alike(10), [10, 0])), undefined)
  })

  it('reads rare weights, unless other choices give the same sums', () => {
    assert.equal(learn(aFigure([...alike(20), 100], [12, 108])), '0:1 from a weight')
    assert.equal(learn(aFigure([...alike(20), ...alike(3, 50)], [112, 58])), '2:1 from a weight')
    assert.equal(learn(aFigure([...alike(20), 2], [11, 11])), undefined)
  })

  it('subtracts each earlier statement', () => {
    const first = aFigure(alike(12), [6, 6])

    assert.equal(learn(first, aFigure(alike(21), [10, 11])), '4:5 from a difference')
    assert.equal(learn(first, aFigure(alike(22), [11, 11])), undefined)
  })

  it('allows for the slip of an unknown ballot', () => {
    const twice = aFigure(alike(12), [7, 6], 'a ballot counted twice')

    assert.equal(learn(twice, aFigure(alike(13), [7, 6])), undefined)
    assert.equal(learn(twice, aFigure(alike(13), [6, 7])), '0:1 from a difference')
  })

  it('passes over accepted ballots, but not over a later one', () => {
    const observer = new TownObserver()
    observer.accept(['0', '1'])

    assert.equal(observer.read(aFigure(alike(2), [1, 1])), undefined)
    assert.deepEqual(observer.read(aFigure(alike(3), [1, 2]))?.ids.includes('2'), true)
  })
})
