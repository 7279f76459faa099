/**
 * Daemons that die of an error that nothing caught: a supervisor has to see that starting them again may
 * help.
 */
import { strict as assert } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { MAIN, psephosJson, requireBuild } from '../support/processes/processes.ts'
import { testnet } from '../support/processes/town.ts'

/** A defect for each signal, loaded into the daemon before its own code. */
const DEFECTS = `
process.on('SIGUSR2', () => { throw new TypeError('a planted defect') })
process.on('SIGWINCH', () => { void Promise.reject(new TypeError('a planted defect')) })
`

/** Starts a daemon with the defects, has one of them happen when it is ready, and gives its end. */
async function endBy(
  defect: 'SIGUSR2' | 'SIGWINCH',
  directory: string,
  args: readonly string[],
): Promise<{ readonly exitCode: unknown; readonly stderr: string }> {
  const defects = join(directory, 'defects.mjs')
  writeFileSync(defects, DEFECTS)
  const words = ['--import', pathToFileURL(defects).href, MAIN, ...args]
  const child: ChildProcess = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'pipe'] })
  let stderr = ''
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text))
  child.stdout?.once('data', () => child.kill(defect))
  const timer = setTimeout(() => child.kill('SIGKILL'), MAX_WAIT_MS)
  const [exitCode] = await once(child, 'close')
  clearTimeout(timer)
  return { exitCode, stderr }
}

describe('an error that nothing caught', () => {
  before(requireBuild)

  it('ends a node and a trustee with exit code 75 and one line that names the cause and its place', () =>
    inTemporaryDirectory(async (directory) => {
      const town = join(directory, 'town')
      await psephosJson(await testnet(town, 1))
      const notary = join(directory, 'notary')
      const genesis = ['--genesis', join(town, 'genesis.json')]
      await psephosJson([
        'trustee',
        'init',
        '--home',
        notary,
        '--name',
        'Notary',
        ...genesis,
        '--unencrypted',
      ])
      for (const [defect, args] of [
        ['SIGUSR2', ['start', '--home', join(town, 'node-1')]],
        ['SIGWINCH', ['trustee', 'run', '--home', notary]],
      ] as const) {
        const { exitCode, stderr } = await endBy(defect, directory, args)
        assert.equal(exitCode, 75, stderr)
        const told = stderr.split('\n').filter((line) => line.includes('a planted defect'))
        assert.equal(told.length, 1, stderr)
        assert.match(told[0] ?? '', /^error: internal: TypeError: a planted defect \(at .*defects\.mjs:\d+/)
      }
    }))
})
