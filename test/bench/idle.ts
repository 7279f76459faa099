/**
 * Measures what four daemons cost while an election is open and no ballot comes. Each has one verifier thread
 * and logs at the level `info`. Reference: the release 30508cf at the same time, without an election.
 *
 * The measurement begins when the network rests. Blocks, disk and log are scaled to a year, so `--seconds`
 * should be a multiple of a rest. Disk counts the growth of the database before compaction. Afterwards one
 * ballot is cast; its time ends when a client has read it in a certified block.
 *
 * `idle-year` writes the blocks of a resting year, and lets a new node fetch them from one peer.
 */
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { longestRestMs, NEWEST_VERSION } from '../../core/ledger/index.ts'
import { dataPaths } from '../../node/home/home.ts'
import { releasedProgram } from '../support/releases/released.ts'
import { diagnosticsOf, withNewNode } from './catch-up.ts'
import { type BenchDaemons, bytesIn, cast, cpuMsOf, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const YEAR_S = 365 * 86_400
const PLAN = { validators: 4, spare: 1, logLevel: 'info', protocolVersion: NEWEST_VERSION } as const
const LOOK_MS = 5000
const UNITS = { processor: '% of a core', blocks: 'a year', disk: 'MB a year', log: 'MB a year' } as const

type Figures = Readonly<Record<keyof typeof UNITS, number>>

/** Prints `idle.processor`, `idle.blocks`, `idle.disk`, `idle.log` and `idle.first-ballot`. */
export async function run(report: BenchReporter, { seconds }: BenchOptions): Promise<void> {
  const released = releasedProgram('30508cf')
  if (released === undefined) throw new Error('this measurement needs a git history with the commit 30508cf')
  await withNetwork(PLAN, (network) =>
    withDaemons(network, async (daemons) => {
      const compare = async (older: BenchDaemons): Promise<readonly [Figures, Figures]> => {
        progress('waiting for the rest')
        do await wait(LOOK_MS)
        while (!(await diagnosticsOf(daemons, network.nodes[0]!.address)).isResting)
        return Promise.all([figuresOf(daemons, seconds), figuresOf(older, seconds)])
      }
      const [own, reference] = await withNetwork({ ...PLAN, spare: 0, protocolVersion: 3 }, (older) =>
        withDaemons(older, compare, [process.execPath, released]),
      )
      for (const name of Object.keys(UNITS) as (keyof Figures)[])
        report(`idle.${name}`, own[name], UNITS[name], { against: ['30508cf', reference[name]] })
      const began = performance.now()
      const { fates } = await cast(daemons, { ballots: network.spare, rate: 1000, warmUp: 0, seconds: 0.001 })
      if (fates.finalised !== 1) throw new Error('the ballot did not become final')
      report('idle.first-ballot', performance.now() - began, 'ms', { note: 'with connecting' })
    }),
  )
}

async function figuresOf(daemons: BenchDaemons, seconds: number): Promise<Figures> {
  const before = await totalsOf(daemons)
  await wait(1000 * seconds)
  const after = await totalsOf(daemons)
  const yearly = (name: keyof Figures): number => ((after[name] - before[name]) * YEAR_S) / seconds
  const processor = (after.processor - before.processor) / (10 * seconds)
  return { processor, blocks: yearly('blocks'), disk: yearly('disk') / 1e6, log: yearly('log') / 1e6 }
}

/** Returns milliseconds, blocks and bytes of a daemon since its start. */
async function totalsOf(daemons: BenchDaemons): Promise<Figures> {
  const { home, address } = daemons.network.nodes[0]!
  const times = await Promise.all(daemons.pids.map(cpuMsOf))
  return {
    processor: times.reduce((sum, ms) => sum + ms) / times.length,
    blocks: (await diagnosticsOf(daemons, address)).height,
    disk: bytesIn(dataPaths(home).database),
    log: statSync(join(home, 'log.jsonl')).size,
  }
}

/** Prints `idle-year.disk` and `idle-year.catch-up`. */
export async function runYear(report: BenchReporter): Promise<void> {
  const rests = (1000 * YEAR_S) / longestRestMs(NEWEST_VERSION)
  await withNetwork({ ...PLAN, rests }, (network) => {
    const note = `${rests} blocks`
    report('idle-year.disk', bytesIn(dataPaths(network.nodes[0]!.home).database) / 1e6, 'MB', { note })
    return withDaemons(network, (daemons) =>
      withNewNode(daemons, async ({ pid, seconds }) => {
        const against = ['its processor time', (await cpuMsOf(pid)) / 1000] as const
        report('idle-year.catch-up', seconds, 's', { note, against })
      }),
    )
  })
}
