/**
 * Founding a network as operators do: docs/guides/validators.md as written, but for ports and times, and the
 * script of the containers.
 */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { type SkipTo, withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { MAIN, type ProcessRun, psephosJson, requireBuild, until } from '../support/processes/processes.ts'
import { skipToClosingAt, statusOf } from '../support/processes/town.ts'
import { program, skipWithout } from '../support/programs/needs.ts'
import { commandsOf } from '../support/source/document-commands.ts'
import { ROOT } from '../support/source/source-files.ts'

/** What the script prints before each of its loops that wait for a time of the election. */
const WAITING = 'waiting for the clock'

describe('founding a network', () => {
  before(function () {
    requireBuild()
    skipWithout(this, program('bash'), program('sha256sum'))
  })

  it('as the manual says leads from empty directories to an election that is counted and audited', () =>
    withDirectoryAndClock(followManual))

  it('in containers is done by one script, which leaves what is there as it is', () =>
    inTemporaryDirectory(async (directory) => {
      const script = `mkdir data; for again in 1 2; do sh '${join(ROOT, 'ops/docker/found.sh')}' data; sha256sum data/*/genesis.json; done`
      const { exitCode, stdout, stderr } = await runScript(script, directory)
      assert.equal(exitCode, 0, `${exitCode}: ${stderr.slice(-4000)}\n${stdout.slice(-4000)}`)
      const sums = [...stdout.matchAll(/^([0-9a-f]{64}) .*genesis\.json$/gm)].map(([, sum]) => sum)
      assert.deepEqual([sums.length, new Set(sums).size], [8, 1])
    }))
})

/** Runs the manual's commands with minutes for the election's seconds, and skips to these times. */
async function followManual(directory: string, skipTo: SkipTo): Promise<void> {
  const document = readFileSync(join(ROOT, 'docs/guides/validators.md'), 'utf8')
  const commands = commandsOf(document, 'Four institutions found a network')
  const documented = [...new Set(commands.match(/(?<=\/tcp\/)\d+/g))]
  assert.equal(documented.length, 4)
  const port = await reservePorts(documented.length)
  const script = commands
    .replace(/(?<=\/tcp\/)\d+/g, (written) => String(port + documented.indexOf(written)))
    .replace(/(?<="\+\d+)s"/g, 'm"')
    .replace(/^until psephos (?:vote|election result) /gm, `echo ${WAITING}; read -r; $&`)
  const show = ['election', 'show', 'TheBridgeVote27', '--genesis', join(directory, 'work/genesis.json')]
  const blockTime = async (): Promise<number> => (await statusOf(join(directory, 'work/city'))).blockTime
  const { exitCode, stdout, stderr } = await runScript(script, directory, async () => {
    const { phase, opensAt, closesAt } = await until('the trustees have made the key', async () => {
      const shown = await psephosJson<Record<'phase' | 'opensAt' | 'closesAt', string>>(show)
      return shown.phase === 'draft' ? undefined : shown
    })
    if (phase === 'frozen') skipTo(Date.parse(opensAt))
    else await skipToClosingAt(Date.parse(closesAt), blockTime, skipTo)
  })
  assert.equal(exitCode, 0, `${exitCode}: ${stderr.slice(-4000)}\n${stdout.slice(-4000)}`)
  assert.match(stdout, /^validators +4, of which 3 decide/m)
  assert.match(stdout, /Shall the bridge be rebuilt\?\n\n.*\n.*\n +Yes +2 .*\n +No +1 /)
  assert.match(stdout, /^All checks passed: 3 ballots, 3 counted;/m)
}

/**
 * Runs a script with the built `psephos` on its path; it and all it started end after a long silence. When it
 * prints {@link WAITING}, it gets a line of input after `skip`.
 */
function runScript(script: string, directory: string, skip?: () => Promise<void>): Promise<ProcessRun> {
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
      stdio: 'pipe',
    })
    let [stdout, stderr] = ['', '']
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text
      if (text.includes(WAITING))
        skip?.().then(
          () => child.stdin.write('\n'),
          (error: unknown) => {
            end()
            reject(error)
          },
        )
    })
    const end = (): void => {
      try {
        process.kill(-(child.pid ?? 0), 'SIGKILL')
      } catch {
        // Nothing of it is left.
      }
    }
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
    const timer = setTimeout(end, MAX_WAIT_MS)
    child.stdout.on('data', () => timer.refresh())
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
