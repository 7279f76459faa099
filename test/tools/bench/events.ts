/**
 * Measures the listeners to events.
 *
 * - Listeners: `--voters` of them hold `api/events` at one of four daemons, with TLS, from a process of their own.
 *   Meanwhile voters cast `--rate` ballots a second at the pages of all four. The delay counts from the time of
 *   the first block whose turnout the listener lacked. Its proposer reads that time before the block is final.
 *   The receipts are compared with those before the listeners came and after they left. One further listener never
 *   reads, and is there throughout.
 * - Catching up: the bytes of all responses that a new client gets from two nodes until it has every event of
 *   `aged-network.ts`, beside the bytes of that chain's blocks. `--scale` is the network's age in percent.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:http2'
import { fileURLToPath } from 'node:url'
import { PageSession } from '../../../apps/cli/load/page-session.ts'
import { withClient } from '../../../apps/office/network/connection.ts'
import { assert } from '../../../core/base/assert.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { CONNECTION_LIMITS } from '../../../node/web/limits.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { type AgedNetwork, withAgedNetwork } from './aged-network.ts'
import { TLS_CA } from './crowd/devices.ts'
import type { Heard } from './crowd/listeners-process.ts'
import { costedCrowd, reportFailed, type Servers, withServedPages } from './crowd/served.ts'
import { DESK, residentMemory, withProcesses } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const WARM_UP_S = [15, 3, 3] as const
const HALF_YEARS = 20

export async function run(report: BenchReporter, options: BenchOptions): Promise<void> {
  await runListeners(report, options)
  await runCatchUp(report, options)
}

/** Prints `events.delay`, `events.receipts`, `events.cpu`, `events.memory`, `events.stuck` and what has failed. */
export function runListeners(report: BenchReporter, options: BenchOptions): Promise<void> {
  const spare = WARM_UP_S.reduce((sum, warmUp) => sum + options.rate * (warmUp + options.seconds), 0)
  return withNetwork({ validators: 4, spare }, (network) =>
    withServedPages(network, network.spare, { hasTls: true }, (servers) => listen(report, servers, options)),
  )
}

async function listen(
  report: BenchReporter,
  servers: Servers,
  { voters, rate, seconds }: BenchOptions,
): Promise<void> {
  const [node, pid] = [servers.nodes[0]!, servers.pids[0]!]
  const vote = (warmUp: number) =>
    costedCrowd(servers, (device, site, ballot) => new PageSession(device, site).vote(ballot), {
      rate,
      seconds,
      warmUp,
    })
  const stuck = timeStuckListener(node)

  const before = await vote(WARM_UP_S[0])
  const memoryBefore = (await residentMemory(pid)).own
  progress(`${voters} listeners connect`)
  const child = fork(fileURLToPath(import.meta.resolve('./crowd/listeners-process.ts')), [
    node.port,
    String(voters),
  ])
  const listenDuringCrowd = async () => {
    await once(child, 'message')
    const memoryAtFirst = (await residentMemory(pid)).own
    const during = await vote(WARM_UP_S[1])
    const memory = (await residentMemory(pid)).own
    child.send('report')
    return { during, memory, memoryAtFirst, heard: (await once(child, 'message'))[0] as Heard }
  }
  const { during, memory, memoryAtFirst, heard } = await listenDuringCrowd().finally(() => child.kill())
  const after = await vote(WARM_UP_S[2])

  report('events.delay', heard.p95, 'ms', {
    against: ['the goal', 1000],
    note: `p95 of ${heard.events} events`,
  })
  report('events.lost', heard.lost, 'listeners', {
    note: `of ${voters} were cut off, or lack the last turnout`,
  })
  const [p95Before = 0, p95After = 0] = [before, after].map(({ fromDue }) => fromDue.p95!)
  report('events.receipts', during.fromDue.p95!, 'ms', {
    against: ['without listeners', (p95Before + p95After) / 2],
    note: `p95; ${Math.round(p95Before)} ms before them, ${Math.round(p95After)} ms after`,
  })
  report('events.cpu', during.serversMs, 'ms', {
    against: ['without listeners', after.serversMs],
    note: 'of all daemons, for each voter',
  })
  reportFailed(report, 'events', [before, during, after])
  report('events.memory', memory, 'MB', {
    against: ['without listeners', memoryBefore],
    note: `${Math.round(memoryAtFirst)} MB when they had connected`,
  })
  progress('waiting until the stuck listener is dropped')
  report('events.stuck', await stuck, 's', { against: ['the limit', CONNECTION_LIMITS.silenceMs / 1000] })
}

/** Listens with a small window and never reads. Returns the seconds until the node gives up, or NaN. */
async function timeStuckListener(node: URL): Promise<number> {
  const began = performance.now()
  const session = connect(node, { ca: TLS_CA, settings: { initialWindowSize: 1 } })
  const stream = session.request({ ':path': '/api/events' }).on('error', () => {})
  const isDropped = await new Promise<boolean>((resolve) => {
    stream.on('close', () => resolve(true))
    setTimeout(() => resolve(false), 2 * CONNECTION_LIMITS.silenceMs).unref()
  })
  session.destroy()
  return isDropped ? (performance.now() - began) / 1000 : Number.NaN
}

/** Prints `events.catch-up` and `events.catch-up-time`. */
export function runCatchUp(report: BenchReporter, { scale }: BenchOptions): Promise<void> {
  return withAgedNetwork(Math.ceil((HALF_YEARS * scale) / 100), async (network) => {
    const chainBytes = await sumBlocks(network)
    const nodes = network.nodes.slice(0, 2)
    const addresses = nodes.map(({ address }) => address)
    await withProcesses(nodes, () =>
      withClient(network.trust, addresses, DESK, async ({ client, transport }) => {
        let bytes = 0
        const request = transport.request.bind(transport)
        transport.request = async function* (...query) {
          for await (const chunk of request(...query)) {
            bytes += chunk.length
            yield chunk
          }
        }

        const began = performance.now()
        let declared = 0
        // Only the turnout of the open election follows the last event.
        for await (const { type } of client.events({})) {
          if (type === 'declared') declared++
          if (type === 'turnout') break
        }
        assert(declared === network.old.length, 'each ended election has its events')
        report('events.catch-up', bytes / 1e6, 'MB', {
          against: ["the chain's blocks", chainBytes / 1e6],
          note: `${Math.round(bytes / declared)} bytes for each of ${declared} ended elections`,
        })
        report('events.catch-up-time', (performance.now() - began) / 1000, 's')
      }),
    )
  })
}

async function sumBlocks({ nodes, trust, head }: AgedNetwork): Promise<number> {
  const store = await openChainStore(
    await openChainDatabase(dataPaths(nodes[0]!.home).database),
    trust.networkId,
  )
  let bytes = 0
  for (let height = 1; height <= head.height; height++) bytes += (await store.loadBlock(height))!.block.length
  await store.close()
  return bytes
}
