/**
 * How soon commands are done that do little: one that only prints its version, and three that ask a daemon on
 * this machine. Each run is a new process. `node -e 0` runs in turn with them,
 * so the difference is what psephos adds. `status` asks a daemon with `httpListen`, and `status-libp2p` one
 * without.
 */
import { execFile } from 'node:child_process'
import { appendFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { settingsPath } from '../../../node/home/home.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { PSEPHOS, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'

const ROUNDS = 15
const DEMOS = 3
const DEMO_GOAL_S = 20

/** Prints the times of the short commands. */
export async function run(report: BenchReporter, _: BenchOptions): Promise<void> {
  await withNetwork({ validators: 4, spare: 1 }, async (network) => {
    const [home = '', other = ''] = network.nodes.map((node) => node.home)
    const [port] = await findFreePorts(1)
    await appendFile(settingsPath(home), `\nhttpListen: 127.0.0.1:${port}\n`)

    const program = PSEPHOS.slice(1)
    const commands = Object.entries({
      version: [...program, '--version'],
      status: [...program, 'status', '--home', home],
      'status-libp2p': [...program, 'status', '--home', other],
      show: [...program, 'election', 'show', network.uuid, '--home', home],
    }).map(([name, args]) => ({ name, args, times: [] as number[] }))
    const bare: number[] = []
    await withDaemons(network, async () => {
      for (let round = 0; round < ROUNDS; round++) {
        bare.push(await timed(['-e', '0']))
        for (const { args, times } of commands) times.push(await timed(args))
      }
    })

    for (const { name, times } of commands)
      report(`start.${name}`, median(times), 'ms', {
        against: ['node -e 0', median(bare)],
        note: `median of ${ROUNDS}; the fastest ${Math.round(Math.min(...times))} and ${Math.round(Math.min(...bare))} ms`,
      })
  })
}

/** Prints how long the demo takes. */
export async function runDemo(report: BenchReporter, _: BenchOptions): Promise<void> {
  const demos: number[] = []
  for (let round = 0; round < DEMOS; round++)
    demos.push(
      (await inTemporaryDirectory((out) => timed([...PSEPHOS.slice(1), 'demo', '--out', out]))) / 1000,
    )
  report('start.demo', median(demos), 's', {
    against: ['the goal', DEMO_GOAL_S],
    note: `median of ${DEMOS}; the slowest ${Math.max(...demos).toFixed(1)} s`,
  })
}

/** Runs Node.js with these arguments, and returns how many milliseconds that took. */
async function timed(args: readonly string[]): Promise<number> {
  const start = performance.now()
  await promisify(execFile)(process.execPath, args)
  return performance.now() - start
}
