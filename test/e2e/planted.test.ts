/**
 * Bugs that are planted into copies of the sources are convicted. All of them:
 * `npm run simulate -- --planted`; here one of them, which needs an adversary, so that the way from the list
 * to a conviction is walked in every test run.
 */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdir } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { WITH_LOADER } from '../support/source/loader.ts'
import { ROOT } from '../support/source/source-files.ts'
import { runPlanted } from '../tools/simulate/planted/run.ts'

describe('a planted bug', () => {
  it('is convicted by a checker that is there for it', () =>
    inTemporaryDirectory(async (directory) => {
      // Either checker can see the wrong block first.
      const [name, checker] = ['another-block-committed', '(agreement|validity)']
      const lines: string[] = []
      const report = await runPlanted({ only: name, jobs: 1, directory }, (line) => lines.push(line))
      assert.deepEqual(report.missed, [])
      assert.equal(report.ok, true)
      assert.deepEqual(
        report.planted.map((result) => [result.name, result.convicted]),
        [[name, true]],
      )
      assert.match(lines.join('\n'), new RegExp(`^${name}: convicted by ${checker} with seed \\d+ in`))
      assert.deepEqual(await readdir(directory), [])
    }))

  it('leaves nothing behind when it is interrupted', () =>
    inTemporaryDirectory(async (directory) => {
      const args = [WITH_LOADER, 'test/tools/simulate/main.ts', '--planted', 'torn-end-is-damage']
      const env = { ...process.env, TMPDIR: directory }
      const child = spawn(process.execPath, args, { cwd: ROOT, env, stdio: 'ignore' })
      const exit = once(child, 'exit')
      const copies = async (): Promise<readonly string[]> =>
        (await readdir(directory)).filter((name) => name.startsWith('psephos-planted-'))
      while ((await copies()).length === 0 && child.exitCode === null) await pause(20)
      child.kill('SIGINT')
      assert.deepEqual(await exit, [130, null])
      assert.deepEqual(await copies(), [])
    }))
})
