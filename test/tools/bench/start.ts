/**
 * How soon commands are done that do little: one that only prints its version, and two that ask a daemon on
 * this machine; and how long the demo takes. Each run is a new process. `node -e 0` runs in turn with them,
 * so the difference is what psephos adds.
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { PSEPHOS, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'

const ROUNDS = 15
const DEMOS = 3
const DEMO_GOAL_S = 20

/** Prints `start.version`, `start.status`, `start.show` and `start.demo`. */
export async function run(report: BenchReporter, _: BenchOptions): Promise<void> {
  await withNetwork({ validators: 4, spare: 1 }, (network) =>
    withDaemons(network, async () => {
      const home = ['--home', network.nodes[0]!.home]
      const commands = {
        node: ['-e', '0'],
        version: [...PSEPHOS.slice(1), '--version'],
        status: [...PSEPHOS.slice(1), 'status', ...home],
        show: [...PSEPHOS.slice(1), 'election', 'show', network.uuid, ...home],
      }
      const times: Record<keyof typeof commands, number[]> = { node: [], version: [], status: [], show: [] }
      const names = Object.keys(commands) as (keyof typeof commands)[]
      for (let round = 0; round < ROUNDS; round++)
        for (const name of names) times[name].push(await timed(commands[name]))
      for (const name of names.slice(1))
        report(`start.${name}`, median(times[name]), 'ms', {
          against: ['node -e 0', median(times.node)],
          note: `median of ${ROUNDS}; the fastest ${Math.round(Math.min(...times[name]))} and ${Math.round(Math.min(...times.node))} ms`,
        })
    }),
  )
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
