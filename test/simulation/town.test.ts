import { strict as assert } from 'node:assert'
import { byDepth } from '../support/basics/depth.ts'
import { withMemoized } from '../support/basics/memoized-arithmetic.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { decisionOf, verdictOf } from '../tools/town/judge.ts'
import type { TownRules } from '../tools/town/setting.ts'
import { runTown, type TownRun } from '../tools/town/town.ts'

/** Reading the task lists after each step takes longer than the rest of a seed. */
const SEEDS_WITH_DESKS = 12

function runAll(seeds: readonly number[], rules: TownRules): Promise<readonly TownRun[]> {
  return inTemporaryDirectory(async (folder) => {
    const runs: TownRun[] = []
    for (const seed of seeds)
      runs.push(await withMemoized(() => runTown(seed, rules, folder, seed <= SEEDS_WITH_DESKS)))
    return runs
  })
}

describe('a town whose clerks make mistakes', () => {
  it('gets the verdict of its people, or learns why there is none', async () => {
    const seeds = byDepth(
      [1, 2, 3, 4, 9, 11, 17, 21, 28],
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

  it('shows that a late list, a copy and a small ward each spoil a result without reconciliation', async () => {
    const seeds = [839, 1546, 1]
    assert.deepEqual(
      (await runAll(seeds, 'old')).map(({ end, town }) => [end, ...town.events]),
      [
        ['wrong verdict', 'a late list', 'slow clerks'],
        ['wrong verdict', 'a corrected paper', 'paper ballots that a copy keeps'],
        ['lost votes: a ward has no result'],
      ],
    )
    assert.deepEqual(
      (await runAll(seeds, 'current')).map(({ isFault }) => isFault),
      [false, false, false],
    )
  })
})
