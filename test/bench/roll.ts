/**
 * Measures how long a daemon with a large roll takes to start, and its memory: after the start, and after
 * some ballots. Each time, the daemon first rests, because it releases the memory that it needed only for a
 * moment. The roll is on its disk before.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { cast, residentMemory, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

const REST_MS = 5000
const RATE = 200

/** Prints `roll.start` and `roll.memory.*`. */
export async function run(report: BenchReporter, { voters, ballots }: BenchOptions): Promise<void> {
  const memory = async (name: string, [pid = 0]: readonly number[], when: string): Promise<void> => {
    await wait(REST_MS)
    const { now, peak } = await residentMemory(pid)
    const note = `a roll of ${voters}, a rest after ${when}; the most until then: ${Math.round(peak)} MB`
    report(`roll.memory.${name}`, now, 'MB', { note })
  }
  const abstaining = Math.max(0, voters - ballots)
  await withNetwork({ validators: 1, spare: ballots, abstaining }, (network) =>
    withDaemons(network, async (daemons) => {
      report('roll.start', daemons.startMs / 1000, 's', { note: 'until the daemon is ready' })
      await memory('start', daemons.pids, 'the start')
      await cast(daemons, { ballots: network.spare, rate: RATE, warmUp: 0, seconds: ballots / RATE })
      await memory('ballots', daemons.pids, `${ballots} ballots`)
    }),
  )
}
