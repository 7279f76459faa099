/**
 * Founding a network as operators do: docs/operating.md as written, but for the ports, and the script of the
 * containers.
 */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { commandsOf } from '../support/source/document-commands.ts'
import { ROOT } from '../support/source/source-files.ts'
import { inTime } from './in-time.ts'
import { reservePorts } from './ports.ts'
import { type CommandRun, MAIN, requireBuild } from './processes.ts'

/** Maximum time for one script. It takes about two minutes on a quiet machine. */
const LIMIT_MS = 600_000
/** Factors for the times of the election, which are fixed before it begins. */
const PATIENCE: readonly number[] = [1, 3]
/** What the commands say if the machine was too busy for those times. */
const TOO_LATE = /not ready at its opening|opensAt|closed at/

describe('founding a network @long', () => {
  before(function () {
    requireBuild()
    skipWithout(this, program('bash'), program('sha256sum'))
  })

  it('as the manual says leads from empty directories to an election that is counted and audited', () =>
    inTime(PATIENCE, (patience) => inTemporaryDirectory((directory) => followManual(directory, patience))))

  it('in containers is done by one script, which leaves what is there as it is', () =>
    inTemporaryDirectory(async (directory) => {
      const script = `mkdir data; for again in 1 2; do sh '${join(ROOT, 'ops/docker/found.sh')}' data; sha256sum data/*/genesis.json; done`
      const { exitCode, stdout, stderr } = await runScript(script, directory)
      assert.equal(exitCode, 0, `${exitCode}: ${stderr.slice(-4000)}\n${stdout.slice(-4000)}`)
      const sums = [...stdout.matchAll(/^([0-9a-f]{64}) .*genesis\.json$/gm)].map(([, sum]) => sum)
      assert.deepEqual([sums.length, new Set(sums).size], [8, 1])
    }))
})

/** Runs the manual's commands with longer times. Returns false if the election did not wait for them. */
async function followManual(directory: string, patience: number): Promise<boolean> {
  const document = readFileSync(join(ROOT, 'docs/operating.md'), 'utf8')
  const commands = commandsOf(document, 'Four institutions found a network')
  const documented = [...new Set(commands.match(/(?<=\/tcp\/)\d+/g))]
  assert.equal(documented.length, 4)
  const port = await reservePorts(documented.length)
  const script = commands
    .replace(/(?<=\/tcp\/)\d+/g, (written) => String(port + documented.indexOf(written)))
    .replace(/(?<="\+)\d+(?=s")/g, (seconds) => String(Number(seconds) * patience))
  const { exitCode, stdout, stderr } = await runScript(script, directory)
  if (TOO_LATE.test(stderr)) return false
  assert.equal(exitCode, 0, `${exitCode}: ${stderr.slice(-4000)}\n${stdout.slice(-4000)}`)
  assert.match(stdout, /^validators +4, of which 3 decide/m)
  assert.match(stdout, /Shall the bridge be rebuilt\?\n\n.*\n.*\n +Yes +2 .*\n +No +1 /)
  assert.match(stdout, /^All checks passed: 3 ballots, 3 counted;/m)
  return true
}

/**
 * Runs a script with the built `psephos` on its path; it and all it started end with the time limit, or when
 * it is too late.
 */
function runScript(script: string, directory: string): Promise<CommandRun> {
  const bin = join(directory, 'bin')
  mkdirSync(bin)
  writeFileSync(join(bin, 'psephos'), `#!/bin/sh\nexec '${process.execPath}' '${MAIN}' "$@"\n`)
  chmodSync(join(bin, 'psephos'), 0o755)
  const work = join(directory, 'work')
  mkdirSync(work)
  return new Promise((resolve, reject) => {
    const env = { ...process.env, PATH: `${bin}:${process.env.PATH}` }
    // A process group of its own: the daemons in it are ended with it.
    const child = spawn('bash', ['-eu', '-c', script], {
      cwd: work,
      env,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let [stdout, stderr] = ['', '']
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text))
    const end = (): void => {
      try {
        process.kill(-(child.pid ?? 0), 'SIGKILL')
      } catch {
        // Nothing of it is left.
      }
    }
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text
      // The manual's loops would wait for good.
      if (TOO_LATE.test(stderr)) end()
    })
    const timer = setTimeout(end, LIMIT_MS)
    process.once('exit', end)
    child.once('error', reject)
    child.once('exit', end)
    child.once('close', (exitCode) => {
      clearTimeout(timer)
      process.off('exit', end)
      resolve({ exitCode, stdout, stderr })
    })
  })
}
