import { strict as assert } from 'node:assert'
import { byDepth } from '../support/basics/depth.ts'
import { withMemoized } from '../support/basics/memoized-arithmetic.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { decisionOf, verdictOf } from '../tools/town/judge.ts'
import { type CountingSlip, type PublicFigure, TownObserver } from '../tools/town/observer.ts'
import type { TownRules } from '../tools/town/setting.ts'
import { runTown, type TownRun } from '../tools/town/town.ts'

/** Reading the task lists after each step takes longer than the rest of a seed. */
const SEEDS_WITH_DESKS = 12
const SEEDS_WITH_LISTENER = byDepth(4, 40)

function runAll(seeds: readonly number[], rules: TownRules): Promise<readonly TownRun[]> {
  return inTemporaryDirectory(async (folder) => {
    const runs: TownRun[] = []
    for (const seed of seeds)
      runs.push(
        await withMemoized(() =>
          runTown(seed, rules, folder, {
            hasDesks: seed <= SEEDS_WITH_DESKS,
            hasListener: seed <= SEEDS_WITH_LISTENER,
          }),
        ),
      )
    return runs
  })
}

describe('a town whose clerks make mistakes', () => {
  it('gets the verdict of its people, or learns why there is none', async () => {
    const seeds = byDepth(
      [1, 2, 3, 4, 9, 11, 17, 21, 25, 27, 28, 35],
      Array.from({ length: 40 }, (_, i) => i + 1),
    )
    const runs = await runAll(seeds, 'current')
    const faults = runs.flatMap(({ isFault, end }, i) =>
      isFault ? `${end}: npm run town -- --seed ${seeds[i]}` : [],
    )
    assert.deepEqual(faults, [])
    for (const way of ['right, despite uncertain ballots', 'withheld, then accepted', 'withheld, voided'])
      assert.ok(
        runs.some(({ end }) => end.startsWith(way)),
        `no seed ends as "${way}"`,
      )
    const accepted = runs.filter(({ end }) => end.startsWith('withheld, then accepted'))
    assert.ok(
      accepted.some(({ town }) => verdictOf(decisionOf(town)!) === 'no-quorum'),
      'no accepted difference misses the quorum',
    )
  })

  it('finds a quorum that counts strikes instead of paper ballots', async () => {
    const [run] = await runAll([17], 'quorum-by-strikes')
    assert.equal(run!.end, 'the declaration differs from the counted ballots')
  })

  it('finds that release 0.9 shows a small box, a late letter and a weight', async () => {
    const [letter, box, weight] = await runAll([25, 27, 35], 'old-plans')

    assert.equal(box!.end, 'revealed: a vote is learned from a unanimous count')
    assert.equal(letter!.end, 'revealed: a vote is learned from a difference')
    assert.equal([...letter!.town.events].at(-1), 'a late letter')
    assert.equal(weight!.end, 'revealed: a vote is learned from a weight')
  })

  it('keeps its result despite a late list, a copy or a small ward', async () => {
    const seeds = [839, 1546, 1]
    assert.deepEqual(
      (await runAll(seeds, 'current')).map(({ isFault }) => isFault),
      [false, false, false],
    )
  })
})

describe("the town's observer", () => {
  /** Takes ballots such as `a1y`: a name, a weight, and y or n. */
  function aFigure(ballots: string, sums: readonly number[], slip?: CountingSlip): PublicFigure {
    const parsed = ballots.split(' ').map((text) => ({
      id: text[0]!,
      weight: Number(text.slice(1, -1)),
      truth: text.endsWith('y') ? 0 : 1,
    }))
    return { ballots: parsed, sums, slip }
  }

  /** Returns what the last figure teaches. */
  function learn(...figures: readonly PublicFigure[]): readonly string[] {
    const observer = new TownObserver()
    const learned = figures.map((figure) => observer.read(figure))
    return learned.at(-1)!.map(({ id, source }) => `${id} from ${source}`)
  }

  const box = 'a1y b1y c1n d1n'

  it('reads a unanimous count and a large holder, but no mixed count', () => {
    assert.deepEqual(learn(aFigure(box, [2, 2])), [])
    assert.deepEqual(learn(aFigure('a1y', [1, 0])), ['a from a unanimous count'])
    assert.deepEqual(learn(aFigure(`${box} e100n`, [2, 102])), ['e from a weight'])
    assert.deepEqual(learn(aFigure('a1y b2y c3n', [3, 3])), [])
  })

  it('subtracts each earlier statement', () => {
    const first = aFigure(box, [2, 2])

    assert.deepEqual(learn(first, aFigure(`${box} e1n`, [2, 3])), ['e from a difference'])
    assert.deepEqual(learn(first, aFigure(`${box} e1n f1y`, [3, 3])), [])
  })

  it('allows for the slip of an unknown ballot', () => {
    const twice = aFigure(box, [3, 2], 'a ballot counted twice')

    assert.deepEqual(learn(aFigure(box, [1, 2], 'a ballot left in the box'), aFigure(box, [2, 2])), [])
    assert.deepEqual(learn(aFigure(box, [3, 1], 'a ballot on the wrong pile'), aFigure(box, [2, 2])), [])
    assert.deepEqual(learn(twice, aFigure(`${box} e1n`, [2, 3])), ['e from a difference'])
  })
})
