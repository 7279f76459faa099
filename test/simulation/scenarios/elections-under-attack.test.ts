/** Seeds of elections whose parties cheat, and that a seed is one run and no other. */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { byDepth, FIRST_SEED, sliceOf } from '../../support/basics/depth.ts'
import { WITH_LOADER } from '../../support/source/loader.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { main } from '../../tools/simulate/cli.ts'
import { KINDS, planOf } from '../../tools/simulate/elections/plan.ts'
import type { ElectionsReport } from '../../tools/simulate/elections/report.ts'
import { runElection } from '../../tools/simulate/elections/run.ts'
import { TRICKS } from '../../tools/simulate/elections/tricks/index.ts'
import { judge } from '../../tools/simulate/planted/run.ts'
import { BugTrials } from '../../tools/simulate/planted/trials.ts'
import { ELECTIONS } from '../../tools/simulate/simulations.ts'

/** A run with this trick takes as long as dozens of others. */
const COSTLY = 'draft-flood'

/** Returns ten seeds for a trick, first those that plan the most tricks that are still untried. */
function seedsFor(profile: string, tried: ReadonlySet<string>): readonly number[] {
  const gainOf = (seed: number): number => {
    const names = new Set(planOf(seed, profile).tricks.map(({ name }) => name))
    return names.has(COSTLY) ? 0 : [...names].filter((name) => !tried.has(name)).length
  }
  return Array.from({ length: 10 }, (_, index) => index + 1).sort((a, b) => gainOf(b) - gainOf(a))
}

describe('whole elections under attack', () => {
  it('violate nothing in seeds that choose their own tricks', async () => {
    let stdout = ''
    const streams = {
      stdout: { write: (text: string) => (stdout += text) },
      stderr: { write: () => undefined },
    }
    const count = byDepth(1, 12)
    const code = await main(
      ['--elections', '--from', `${FIRST_SEED}`, '--seeds', `${count}`, '--jobs', '1', '--json'],
      streams,
    )
    const { failures, seeds } = JSON.parse(stdout) as ElectionsReport
    assert.deepEqual(failures, [])
    assert.deepEqual([code, seeds], [0, count])
  })

  it('violate nothing under any trick, and in any kind of election', async () => {
    // A run has several tricks.
    const [tried, kinds] = [new Set<string>(), new Set<string>()]
    const hold = async (seed: number, profile?: string): Promise<void> => {
      const { violation, occurred } = await runElection({ seed, profile })
      const option = profile === undefined ? '' : ` --profile ${profile}`
      assert.equal(violation, undefined, `npm run simulate -- --elections --seed ${seed}${option}`)
      for (const trick of occurred.tricks!) tried.add(trick)
      for (const kind of occurred.kinds!) kinds.add(kind)
    }

    for (const profile of Object.keys(TRICKS).filter((name) => name !== COSTLY)) {
      for (const seed of seedsFor(profile, tried)) if (!tried.has(profile)) await hold(seed, profile)
      assert.ok(tried.has(profile), `${profile} is tried in ten seeds`)
    }
    for (let seed = 1; seed <= 12; seed++) if (!kinds.has(planOf(seed).kind)) await hold(seed)
    assert.deepEqual(kinds, new Set(KINDS))
    await hold(1, 'other-totals@7')
  })

  it('run the same way for the same seed, also in a process that has remembered nothing', async () => {
    const [seed, profile] = [3, 'stolen-log-in']
    const words = [
      'test/tools/simulate/main.ts',
      '--elections',
      '--seed',
      `${seed}`,
      '--profile',
      profile,
      '--json',
    ]
    const { stdout } = await promisify(execFile)(process.execPath, [WITH_LOADER, ...words], {
      cwd: ROOT,
    })
    const { hash } = JSON.parse(stdout) as ElectionsReport
    assert.equal((await runElection({ seed, profile })).hash, hash)
    assert.equal((await runElection({ seed, profile })).hash, hash)
    assert.notEqual((await runElection({ seed: seed + 1, profile })).hash, hash)
  })
})

describe('the checkers of elections', () => {
  for (const bug of byDepth(sliceOf(ELECTIONS.bugs), ELECTIONS.bugs))
    it(`convict ${bug.name} (${bug.rule})`, async () => {
      const trials = new BugTrials({ name: ELECTIONS.name, bugs: [bug] })
      const verdict = judge(bug, await trials.withBug(bug, bug.seeds).finally(() => trials.close()))
      assert.ok(verdict.convicted, `npm run simulate -- --elections --planted ${bug.name}: ${verdict.detail}`)
    })
})
