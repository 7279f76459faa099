/**
 * Measures what it costs to serve and to read the archive of a large election. One validator has the whole
 * chain, and ten `psephos export` read from it at the same time; all are processes connected over loopback.
 * Meanwhile, more ballots are cast, one each second, which must become final. Then it verifies and audits one
 * export alone. Memory is the peak of a process, as reported by Linux.
 */
import { join } from 'node:path'
import { cast, residentMemory, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type Measured, measured } from './measured.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

const READERS = 10
/** Ballots that are cast during the exports, at most. */
const SPARE = 600

/** Prints `exports.daemon`, `.client`, `.seconds`, `.finality`, `.verify` and `.audit`. */
export async function run(report: BenchReporter, { ballots }: BenchOptions): Promise<void> {
  await withNetwork({ validators: 1, ballots, spare: SPARE }, async (network) => {
    const { directory, uuid, genesisPath, nodes, spare } = network
    const from = ['--genesis', genesisPath, '--peer', nodes[0]!.address]
    const files = Array.from({ length: READERS }, (_, i) => join(directory, `${i}.bel`))
    await withDaemons(network, async (daemons) => {
      const [pid = 0] = daemons.pids
      const before = await residentMemory(pid)
      const reading = new AbortController()
      const load = { ballots: spare, rate: 1, warmUp: 0, seconds: SPARE }
      const casting = cast(daemons, load, reading.signal)
      const exports = await Promise.all(
        files.map((file) => measured(['export', uuid, '--out', file, ...from])),
      )
      reading.abort()
      const { fromDue } = (await casting).window
      const { peak } = await residentMemory(pid)
      const note = `${ballots} ballots, ${READERS} readers`
      report('exports.daemon', peak, 'MB', { note: `${note}; ${Math.round(before.now)} MB before` })
      const largest = Math.max(...exports.map((one) => one.peak))
      report('exports.client', largest, 'MB', { note: `${note}, the largest of them` })
      const seconds = Math.max(...exports.map((one) => one.seconds))
      report('exports.seconds', seconds, 's', { note: `${note}, until all had them` })
      report('exports.finality', fromDue.p50 ?? Number.NaN, 'ms', {
        note: `of ballots that were cast meanwhile, one a second; the slowest took ${Math.round(fromDue.max ?? 0)} ms`,
      })
      tell(report, 'exports.verify', ballots, await measured(['verify', uuid, ...from]))
    })
    tell(report, 'exports.audit', ballots, await measured(['audit', files[0]!]))
  })
}

function tell(report: BenchReporter, bench: string, ballots: number, { peak, seconds }: Measured): void {
  report(bench, peak, 'MB', { note: `${ballots} ballots, ${seconds.toFixed(0)} s` })
}
