/** Seeds of the simulator that have every fault, that a seed is one run and no other, and what the command says. */

import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { FIRST_SEED, IS_DEEP } from '../../support/basics/depth.ts'
import { WITH_LOADER } from '../../support/source/loader.ts'
import { ROOT } from '../../support/source/source-files.ts'
import { ADVERSARIES } from '../../tools/simulate/adversaries/index.ts'
import { CHECKERS } from '../../tools/simulate/checkers/index.ts'
import { main } from '../../tools/simulate/cli.ts'
import type { Seeds } from '../../tools/simulate/planted/types.ts'
import type { SimulationReport } from '../../tools/simulate/report.ts'
import { livenessBound, run } from '../../tools/simulate/run.ts'

/** One with a small network; any other would do. */
const SEED = 12

async function command(...words: readonly string[]): Promise<{
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}> {
  const streams = { stdout: '', stderr: '' }
  const sink = (name: 'stdout' | 'stderr') => ({
    write: (text: string) => {
      streams[name] += text
    },
  })
  const code = await main(words, { stdout: sink('stdout'), stderr: sink('stderr') })
  return { code, ...streams }
}

/** Runs seeds of the mixture or of one profile, and demands that none fails. */
async function passesRange({ from, count }: Seeds, ...words: readonly string[]): Promise<SimulationReport> {
  const range = ['--from', `${from}`, '--seeds', `${count}`]
  const { code, stdout } = await command(...words, ...range, '--jobs', '1', '--json')
  const report = JSON.parse(stdout) as SimulationReport
  assert.deepEqual(report.failures, [])
  assert.deepEqual([code, report.seeds], [0, count])
  return report
}

/** Runs the seeds that were chosen for their events, and returns their report. A deep run adds `more` seeds. */
async function passes(chosen: Seeds, more: number, ...words: readonly string[]): Promise<SimulationReport> {
  if (IS_DEEP) await passesRange({ from: FIRST_SEED, count: more }, ...words)
  return passesRange(chosen, ...words)
}

describe('the simulator', () => {
  it('violates nothing in seeds that have every fault', async () => {
    const report = await passes({ from: 1145, count: 3 }, 12)
    assert.ok(report.medianHeights >= 10, `${report.medianHeights} blocks in the run of the middle`)
    assert.ok(report.slowestLivenessMs <= livenessBound(3))
    for (const [fault, times] of Object.entries(report.faults)) assert.ok(times > 0, `${fault} came to pass`)
  })

  it('violates nothing where the protocol changes its version and some have the old release', async () => {
    await passes({ from: 10, count: 1 }, 3, '--profile', 'upgrade')
  })

  it('violates nothing where validators join, leave and rotate keys', async () => {
    const { changes } = await passes({ from: 3, count: 2 }, 4, '--profile', 'membership')
    assert.ok(changes.inForce >= 3 && changes.decided > changes.inForce, JSON.stringify(changes))
  })

  it('violates nothing where voters vote on paper, and trustees open their tickets', async () => {
    await passes({ from: 2, count: 1 }, 2, '--profile', 'paper')
  })

  it('violates nothing where the network rests, also if a node dies as a ballot wakes it', async () => {
    await passes({ from: 714, count: 1 }, 2, '--profile', 'rests')
  })

  it('violates nothing where validators stop, and one dies just before the closing', async () => {
    await passes({ from: 12, count: 1 }, 12, '--profile', 'absence')
  })

  it('gives the same trace for the same seed, again and in another process', async () => {
    const once = await run({ seed: SEED, checkers: CHECKERS, adversaries: ADVERSARIES })
    const again = await run({ seed: SEED, checkers: {}, adversaries: ADVERSARIES })
    assert.equal(again.hash, once.hash)
    const other = await run({ seed: SEED - 2, profile: once.profile, checkers: {}, adversaries: ADVERSARIES })
    assert.notEqual(other.hash, once.hash)
    const words = [WITH_LOADER, 'test/tools/simulate/main.ts', '--seed', `${SEED}`, '--json']
    const { stdout } = await promisify(execFile)(process.execPath, words, { cwd: join(ROOT) })
    assert.equal((JSON.parse(stdout) as SimulationReport).hash, once.hash)
  })

  it('ends a run at the first broken promise, and says how to replay it', async () => {
    const outcome = await run({
      seed: SEED,
      adversaries: {},
      checkers: {
        'nothing-becomes-final': (_, convict) => ({
          observe: ({ type }) => {
            if (type === 'committed') convict('a block became final')
          },
        }),
      },
    })
    assert.equal(outcome.violation?.checker, 'nothing-becomes-final')
    assert.equal(outcome.heights, 1)
    assert.equal(outcome.livenessMs, undefined)
  })

  it('takes what a checker throws for a violation', async () => {
    const checkers = {
      broken: () => ({
        observe: () => {
          throw new Error('cannot judge')
        },
      }),
    }
    const { violation } = await run({ seed: SEED, adversaries: {}, checkers })
    assert.match(violation?.detail ?? '', /cannot judge/)
  })

  it('explains itself, and says what is wrong with what was asked for', async () => {
    const help = await command('--help')
    assert.equal(help.code, 0)
    assert.match(help.stdout, /--until-violation/)
    for (const [words, says] of [
      [['--seeds', '0'], /--seeds is a number from 1/],
      [['--profile', 'nice'], /no profile 'nice'; there are calm/],
      [['--trace', 'x'], /--trace is for one seed/],
      [['--planted', 'nothing'], /no planted bug 'nothing'; there are/],
      [['--colour'], /Unknown option/],
      [['seed'], /'seed' is no option/],
    ] as const) {
      const { code, stdout, stderr } = await command(...words)
      assert.equal(code, 2, words.join(' '))
      assert.equal(stdout, '')
      assert.match(stderr, says)
    }
  })
})

describe('a simulated world', () => {
  it('is closed to the real clock, real timers and real chance', async () => {
    const { hermetic } = await import('../../tools/simulate/world/hermetic.ts')
    const { now } = Date
    for (const [name, reachOut] of [
      ['now', () => Date.now()],
      ['setTimeout', () => setTimeout(() => {}, 1)],
      ['random', () => Math.random()],
      ['timeout', () => AbortSignal.timeout(1)],
    ] as const) {
      await assert.rejects(
        hermetic(async () => reachOut()),
        new RegExp(`^Error: ${name} was called in a simulated world`),
      )
    }
    assert.equal(Date.now, now)
    assert.ok(Date.now() > 0)
  })
})
