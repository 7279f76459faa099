/** Twelve seeds of elections whose parties cheat, and that a seed is one run and no other. */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { WITH_LOADER } from '../../support/source/loader.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { main } from '../../tools/simulate/cli.ts'
import type { ElectionsReport } from '../../tools/simulate/elections/report.ts'
import { runElection } from '../../tools/simulate/elections/run.ts'
import { TRICKS } from '../../tools/simulate/elections/tricks/index.ts'

/** A run with this trick takes as long as dozens of others. */
const COSTLY = 'draft-flood'

describe('whole elections under attack', () => {
  it('violate nothing in twelve seeds, which have every kind of election', async () => {
    let stdout = ''
    const streams = {
      stdout: { write: (text: string) => (stdout += text) },
      stderr: { write: () => undefined },
    }
    const code = await main(['--elections', '--seeds', '12', '--jobs', '1', '--json'], streams)
    const { failures, seeds, occurred } = JSON.parse(stdout) as ElectionsReport
    assert.deepEqual(failures, [])
    assert.deepEqual([code, seeds], [0, 12])
    for (const [name, times] of Object.entries(occurred.kinds!)) assert.ok(times > 0, `${name} occurred`)
  })

  it('violate nothing under any trick', async () => {
    // A run has several tricks.
    const tried = new Set<string>()
    for (const profile of Object.keys(TRICKS).filter((name) => name !== COSTLY))
      for (let seed = 1; !tried.has(profile); seed++) {
        assert.ok(seed <= 10, `${profile} is tried in ten seeds`)
        const { violation, occurred } = await runElection({ seed, profile })
        assert.equal(
          violation,
          undefined,
          `npm run simulate -- --elections --seed ${seed} --profile ${profile}`,
        )
        for (const trick of occurred.tricks!) tried.add(trick)
      }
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
