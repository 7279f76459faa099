/**
 * Checks with four real daemons that `psephos status` names the cause of slow ballots. After a time without a fault,
 * the last validator gets a slow disk, starved verifiers and a slow link in turn (`faults.ts`). Then all are
 * flooded. Each case lasts `--seconds`, and follows the last without a pause. The run fails if the faulty node does not
 * name the right cause in that time, if its support file names another, or if a node names one without a fault.
 *
 * `named` is the time until the faulty node names the cause. `p95` is that of all nodes' histograms, beside that of
 * the client, which reads the blocks of any node. A flooding client sends ballots again, so it has no such figure.
 * `cost` is the processor time of timing one ballot that comes alone, beside all that a daemon spends on one in the flood.
 */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { startDaemons } from '../../../apps/cli/daemons.ts'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { type NetworkConnection, withClient } from '../../../apps/office/network/connection.ts'
import { addTo } from '../../../core/base/collections.ts'
import type { CommittedBlock } from '../../../node/chain/chain.ts'
import type { BallotTimes } from '../../../node/mempool/ballot-times.ts'
import { BallotWaits } from '../../../node/monitoring/health/ballot-waits.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { DiskTimer } from '../../../node/monitoring/health/disk-timer.ts'
import { SLOW_BALLOT_MS, WAIT_WINDOW_MS } from '../../../node/monitoring/health/limits.ts'
import type { WaitCause } from '../../../node/monitoring/health/wait-cause.ts'
import { createMetrics } from '../../../node/monitoring/metrics/metrics.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { readSamples } from '../../support/node/metrics.ts'
import { cast, cpuMsOf, DESK, PSEPHOS, prepareHome } from './daemons.ts'
import { buildPreload, delaySyncs, dialFrom, startProxy, starveWorkers } from './faults.ts'
import { type MadeNetwork, withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, fastestMs, progress } from './report.ts'

const VALIDATORS = 4
const FAULTY_ADDRESS = '127.0.0.2'
const [SYNC_MS, STARVED_MS, ONE_WAY_MS] = [800, 5000, 900]
const POLL_MS = 2000

/** A case has the name of the cause that it must give. */
type Case = WaitCause['code'] | 'healthy'

interface Stage extends NetworkConnection {
  readonly network: MadeNetwork
  readonly pids: readonly number[]
  /** The URL of each node's `httpListen`. */
  readonly urls: readonly string[]
  setFault(name: Case): void
}

export function run(report: BenchReporter, options: BenchOptions): Promise<void> {
  return runCases(['healthy', 'slow-disk', 'slow-verifiers', 'slow-link', 'backlog'], report, options)
}

export function runMachine(report: BenchReporter, options: BenchOptions): Promise<void> {
  return runCases(['healthy', 'slow-disk', 'slow-verifiers'], report, options)
}

export function runNetwork(report: BenchReporter, options: BenchOptions): Promise<void> {
  return runCases(['slow-link', 'backlog'], report, options)
}

async function runCases(cases: readonly Case[], report: BenchReporter, options: BenchOptions): Promise<void> {
  const { rate, ballots } = options
  const perCase = rate * options.seconds
  const failed: Case[] = []

  await withStage(cases.length * perCase + ballots + 1, async (stage) => {
    // Validators that start at different moments can lose rounds. The wait of this ballot then leaves the figures.
    const first = await cast(stage, {
      ballots: stage.network.spare.slice(-1),
      rate: 1,
      warmUp: 0,
      seconds: 1,
    })
    if ((first.window.fromDue.max ?? 0) > SLOW_BALLOT_MS) await sleep(WAIT_WINDOW_MS)

    for (const [index, name] of cases.entries()) {
      const seconds = name === 'healthy' ? Math.ceil(options.seconds / 2) : options.seconds
      const load =
        name === 'backlog' ? { rate: ballots, seconds: 1, settle: seconds } : { rate, seconds, settle: 30 }
      const [before, cpuBefore] = [await readBuckets(stage), await cpuMsOf(stage.pids[0]!)]

      stage.setFault(name)
      const [outcome, isRight] = await Promise.all([
        cast(stage, { ...load, warmUp: 0, ballots: stage.network.spare.slice(index * perCase) }),
        name === 'healthy' ? watchHealthy(stage, seconds) : watchFault(stage, name, seconds, report),
      ])
      if (!isRight) failed.push(name)

      if (name === 'backlog') {
        const daemonMs = ((await cpuMsOf(stage.pids[0]!)) - cpuBefore) / outcome.fates.finalised
        report('waits.cost', 1000 * measureCostMs(stage), 'µs', { against: ['a ballot', 1000 * daemonMs] })
      } else {
        const votersMs = outcome.window.fromHandingIn.p95 ?? Number.NaN
        report(`waits.${name}.p95`, computeP95Ms(before, await readBuckets(stage)), 'ms', {
          against: ['the voters', votersMs],
        })
      }
    }
  })
  if (failed.length > 0) throw new Error(`the verdict was wrong in these cases: ${failed.join(', ')}`)
}

async function fetchWaits(url: string): Promise<Diagnostics['waits']> {
  return ((await (await fetch(`${url}/status`)).json()) as Diagnostics).waits
}

/** Returns whether no node names a cause. */
async function watchHealthy({ urls }: Stage, seconds: number): Promise<boolean> {
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; await sleep(POLL_MS)) {
    const named = (await Promise.all(urls.map(fetchWaits))).find((waits) => waits?.cause !== undefined)
    if (named === undefined) continue
    progress(`healthy, but: ${JSON.stringify(named)}`)
    return false
  }
  return true
}

/** Returns whether the faulty node's status and support file name the cause in time. */
async function watchFault(
  { urls, network }: Stage,
  name: Case,
  seconds: number,
  report: BenchReporter,
): Promise<boolean> {
  const startedAt = performance.now()
  const elapsedS = (): number => (performance.now() - startedAt) / 1000
  while ((await fetchWaits(urls.at(-1)!))?.cause?.code !== name && elapsedS() < seconds) await sleep(POLL_MS)
  report(`waits.${name}.named`, elapsedS() < seconds ? elapsedS() : Number.NaN, 's')

  const { home } = network.nodes.at(-1)!
  const file = join(network.directory, `${name}.zip`)
  const [status] = await Promise.all([
    runCommand('status', '--home', home, '--json'),
    runCommand('support', '--home', home, '--out', file),
  ])
  const { waits } = JSON.parse(status) as Diagnostics
  progress(`${name}: ${JSON.stringify(waits)}`)
  for (const url of urls.slice(0, -1))
    progress(`  another node: ${(await fetchWaits(url))?.cause?.text ?? 'no cause'}`)

  const { views } = JSON.parse(await runCommand('support', file, '--json')) as {
    views?: { report?: Diagnostics }[]
  }
  const inFile = views?.[0]?.report?.waits?.cause?.code
  progress(`  the support file: ${inFile}`)
  return waits?.cause?.code === name && inFile === name
}

/** Returns a command's output. `status` also prints one if its exit code says that the node is not ready. */
async function runCommand(...words: readonly string[]): Promise<string> {
  const [program = '', ...first] = PSEPHOS
  const { stdout } = await promisify(execFile)(program, [...first, ...words]).catch(
    (error: Error & { readonly stdout: string }) => {
      progress(error.message)
      return error
    },
  )
  return stdout || '{}'
}

/** Returns the clients' ballots at all nodes, by the bound in seconds that their wait did not exceed. */
async function readBuckets({ urls }: Stage): Promise<ReadonlyMap<number, number>> {
  const buckets = new Map<number, number>()
  for (const url of urls)
    for (const { name, labels, value } of readSamples(await (await fetch(`${url}/metrics`)).text()))
      if (name === 'psephos_ballot_wait_seconds_bucket' && labels.origin === 'client')
        addTo(buckets, labels.le === '+Inf' ? Infinity : Number(labels.le), value)
  return buckets
}

/** Interpolates within a bucket, as Prometheus does. */
function computeP95Ms(before: ReadonlyMap<number, number>, after: ReadonlyMap<number, number>): number {
  const buckets = [
    [0, 0],
    ...[...after].map(([bound, count]) => [bound, count - (before.get(bound) ?? 0)]),
  ] as [number, number][]
  const rank = 0.95 * buckets.at(-1)![1]
  const index = buckets.findIndex(([, count]) => count > rank)
  if (index < 1) return Number.NaN
  const [[low, below], [high, within]] = [buckets[index - 1]!, buckets[index]!]
  return 1000 * (low + ((high - low) * (rank - below)) / (within - below))
}

/** Returns the time that the waits and their metrics take for each ballot of a block, if no two came together. */
function measureCostMs({ network }: Stage): number {
  const now = systemClock.monotonic()
  const transactions = Array.from({ length: 1000 }, (_, i) => ({ id: `${i}`.padStart(64, '0') }))
  const times = new Map<string, BallotTimes>(
    transactions.map(({ id }, i) => [
      id,
      { origin: 'client', receivedAt: now - i, offeredAt: now, verifiedAt: now },
    ]),
  )
  const waits = new BallotWaits(
    { currentAmendedGenesis: () => network.trust.genesis },
    {
      clock: systemClock,
      mempool: {
        findTimes: (id) => times.get(id),
        findOldestBallot: () => undefined,
        waitingBallotCount: 0,
        verifyingCount: 0,
      },
      consensus: { buildHeightReport: () => undefined },
      disk: new DiskTimer(systemClock),
      meter: createMetrics().meter,
    },
  )
  const committed = { height: 1, block: { transactions } } as unknown as CommittedBlock
  return fastestMs(200, () => waits.afterCommit(committed)) / transactions.length
}

/** Runs the daemons. They dial each other through proxies, and the client dials them directly. */
async function withStage(spare: number, use: (stage: Stage) => Promise<void>): Promise<void> {
  const free = await findFreePorts(3 * VALIDATORS)
  const [ports = [], dialled = [], http = []] = [0, 1, 2].map((i) =>
    free.slice(i * VALIDATORS, (i + 1) * VALIDATORS),
  )
  let fault: Case = 'healthy'

  await using stack = new AsyncDisposableStack()
  for (const [i, port] of ports.entries()) {
    const isSlow = (dialler?: string): boolean => i === VALIDATORS - 1 || dialler === FAULTY_ADDRESS
    const proxy = startProxy(dialled[i]!, port, (dialler) =>
      fault === 'slow-link' && isSlow(dialler) ? ONE_WAY_MS : 0,
    )
    stack.defer(async () => void (await once(proxy.close(), 'close')))
  }
  const placeOf = (node: number) => ({
    address: `/ip4/127.0.0.1/tcp/${dialled[node - 1]}`,
    settings: {
      listen: [`/ip4/127.0.0.1/tcp/${ports[node - 1]}`],
      httpListen: `127.0.0.1:${http[node - 1]}`,
    },
  })

  await withNetwork({ validators: VALIDATORS, placeOf, spare }, async (made) => {
    const { nodes, directory, trust } = made
    for (const node of nodes) await prepareHome(made, node)
    const switchOf = (name: Case): string => join(directory, name)
    const preload = buildPreload(directory, [
      ...delaySyncs(switchOf('slow-disk'), SYNC_MS),
      starveWorkers(switchOf('slow-verifiers'), STARVED_MS),
      dialFrom(FAULTY_ADDRESS),
    ])
    const setFault = (name: Case): void => {
      rmSync(switchOf(fault), { force: true })
      writeFileSync(switchOf(name), '')
      fault = name
    }

    await using running = new AsyncDisposableStack()
    const start = async (some: typeof nodes, program: readonly string[]): Promise<readonly number[]> => {
      const daemons = await startDaemons({ nodes: some }, program, (name, how) =>
        progress(`${name} ended: ${how}`),
      )
      return running.adopt(daemons, () => daemons.stop()).pids
    }
    const [pids] = await Promise.all([
      start(nodes.slice(0, -1), PSEPHOS),
      start(nodes.slice(-1), [...preload, ...PSEPHOS]),
    ])
    running.defer(() => setFault('healthy'))

    const urls = http.map((port) => `http://127.0.0.1:${port}`)
    const ready = AbortSignal.timeout(60_000)
    for (const url of urls)
      while (!(await fetch(`${url}/readyz`)).ok) await sleep(POLL_MS / 4, undefined, { signal: ready })
    const direct = nodes.map((node, i) => ({
      ...node,
      address: node.address.replace(`/${dialled[i]}/`, `/${ports[i]}/`),
    }))
    const addresses = direct.map(({ address }) => address)
    const network = { ...made, nodes: direct }
    await withClient(trust, addresses, DESK, (connection) =>
      use({ ...connection, network, pids, urls, setFault }),
    )
  })
}
