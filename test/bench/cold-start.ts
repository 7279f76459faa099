/**
 * Four daemons that get ballots from their first second on, as when polls open. Ballots are due at a fixed
 * rate (`--rate`) for `--seconds`, without a warm-up. Each ballot has randomness of its own
 * (`cached-network.ts`).
 *
 * Reference: the same load once more, on the same daemons.
 */
import { ballotsNeeded } from '../../apps/cli/load/run.ts'
import { withCachedNetwork } from './cached-network.ts'
import { castWithCosts, withDaemons } from './daemons.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

/** Prints `cold-start.*`. */
export async function run(report: BenchReporter, { rate, seconds }: BenchOptions): Promise<void> {
  const due = { rate, seconds, warmUp: 0 }
  const count = ballotsNeeded(due)
  await withCachedNetwork(2 * count, (network, ballots) =>
    withDaemons(network, async (daemons) => {
      const cold = await castWithCosts(daemons, { ...due, ballots })
      const warm = await castWithCosts(daemons, { ...due, ballots: ballots.slice(count) })
      for (const name of ['p50', 'p95'] as const)
        report(`cold-start.${name}`, cold.window.fromDue[name] ?? Number.NaN, 'ms', {
          against: ['warm daemons', warm.window.fromDue[name] ?? Number.NaN],
        })
      report('cold-start.cpu', cold.daemonMs, 'ms', {
        against: ['warm daemons', warm.daemonMs],
        note: `of a core, a ballot and daemon; the client took ${cold.clientMs.toFixed(3)} ms a ballot`,
      })
      report('cold-start.lost', 2 * count - cold.fates.finalised - warm.fates.finalised, 'ballots', {
        note: `of ${2 * count}`,
      })
    }),
  )
}
