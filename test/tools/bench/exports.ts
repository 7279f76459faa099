/**
 * How much a daemon's memory grows while it sends two archives at once, as `psephos export` asks for them. Each
 * round starts the daemon anew. The memory leaves out mapped files, and is read every 20 ms.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { encodeUuid } from '../../../network/messages/queries.ts'
import { type BenchDaemons, costsOf, residentMemory, withDaemons } from './daemons.ts'
import { withKeptNetwork } from './kept-network.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'

const SAMPLE_MS = 20
/** How long the daemon rests after its start, so that it has returned what only the start needed. */
const REST_MS = 3000

type Round = Readonly<Record<'before' | 'peak' | 'bytes' | 'cpuMs', number>>

export async function run(report: BenchReporter, { ballots, rounds }: BenchOptions): Promise<void> {
  const make = (directory: string) =>
    withNetwork({ validators: 1, ballots, perBlock: 1000, directory }, async (network) => network)
  const results: Round[] = []
  while (results.length < rounds)
    results.push(
      await withKeptNetwork(`exports-${ballots}`, make, (network) => withDaemons(network, measure)),
    )

  const middle = (read: (round: Round) => number): number => median(results.map(read))
  report('exports.archive', middle(({ bytes }) => bytes) / 1e6, 'MB')
  report(
    'exports.time',
    middle(({ cpuMs }) => cpuMs),
    'ms of processor',
  )
  report(
    'exports.growth',
    middle(({ peak, before }) => peak - before),
    'MB',
    {
      against: ['its memory before', middle(({ before }) => before)],
      note: `median of ${rounds}`,
    },
  )
}

async function measure({ network, transport, pids }: BenchDaemons): Promise<Round> {
  const readMemory = async (): Promise<number> => (await residentMemory(pids[0]!)).own
  const peer = await transport.dial(network.nodes[0]!.address)
  await sleep(REST_MS)
  const before = await readMemory()

  let [peak, bytes, running] = [before, 0, 2]
  const download = async (): Promise<void> => {
    try {
      for await (const { length } of transport.request(peer, 'archive', encodeUuid(network.uuid)))
        bytes += length
    } finally {
      running--
    }
  }
  const watch = async (): Promise<void> => {
    for (; running > 0; await sleep(SAMPLE_MS)) peak = Math.max(peak, await readMemory())
  }
  const { cpuMs } = await costsOf(pids, () => Promise.all([download(), download(), watch()]))
  return { before, peak, bytes: bytes / 2, cpuMs: cpuMs[0]! }
}
