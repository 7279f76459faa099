/**
 * Four daemons that finalise ballots, beside three members of etcd that commit small writes: both on this
 * machine, one after the other, and both write to the disk before they answer. etcd replicates what it is
 * given; the daemons also verify each ballot, and need no trust in each other.
 *
 * In each of `--rounds`, both run for a minute at the highest rate that they keep up. etcd's own measurement
 * finds its rate (`etcdctl check perf --load=xl`: 1,000 clients, at most 15,000 writes a second). New daemons are
 * offered `--rate`, after a warm-up. If they fall behind, other new daemons are offered a little less than the
 * first ones finalised, and so on. At the end, new daemons are offered that rate without a warm-up. Needs Debian's
 * packages etcd-server and etcd-client.
 *
 * `batches` offers a fixed rate for `--seconds`, to this build and the release in turn. Each runs its newest protocol
 * version.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { BallotList } from '../../../apps/cli/load/ballot-file.ts'
import { spareProcessors } from '../../../apps/cli/load/load.ts'
import { ballotsNeeded } from '../../../apps/cli/load/run.ts'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { RELEASED_VERSION } from '../../support/releases/released.ts'
import { alternate, type Build, createComparer, programOf } from './builds.ts'
import { withCachedNetwork } from './cached-network.ts'
import { type BenchDaemons, type CostedOutcome, cast, castWithCosts, withDaemons } from './daemons.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

const execute = promisify(execFile)
const MEMBERS = 3
const MISSING = 'etcd is missing: apt-get install etcd-server etcd-client'
/** Seconds in which V8 compiles the daemons' code, and the share of the rate meanwhile. */
const WARM_UP_S = 15
const WARM_UP_RATE = 0.5
/** Seconds at the whole rate before the measurement, until blocks have their size. */
const LEAD_S = 3
const READY_TRIES = 60
/** How long etcd's measurement runs. */
const RACE_S = 60
/** How long new daemons are measured without a warm-up. */
const COLD_S = 30
/** Daemons keep up a rate if they finalise this share of it, and 95% of the ballots within this time. */
const KEPT_UP = { share: 0.98, p95Ms: 3000 } as const

type Due = Pick<BenchOptions, 'rate' | 'seconds'>

/** Prints `network-vs-etcd.*`. */
export async function run(report: BenchReporter, { rate, rounds }: BenchOptions): Promise<void> {
  await execute('etcdctl', ['version'], ENVIRONMENT).catch(() => Promise.reject(new Error(MISSING)))
  await spareProcessors()

  const writes: number[] = []
  const tries: Figures[] = []
  for (let round = 0; round < rounds; round++) {
    writes.push(await withEtcd(writesPerSecond))
    for await (const figures of lowerRateUntilKeptUp(rate)) tries.push(figures)
  }
  const cold = await castOnColdDaemons(tries.at(-1)!.rate)

  const kept = tries.filter(hasKeptUp)
  const middle = (read: (figures: Figures) => number): number => median(kept.map(read))
  const isHighest = kept.every((figures) => figures.rate < rate)
  report(
    'network-vs-etcd.most',
    middle((figures) => figures.window.finalisedPerSecond),
    'a second',
    {
      against: ["etcd's writes", median(writes)],
      note: `for ${RACE_S} s${isHighest ? '' : '; a higher --rate may be kept up, too'}`,
    },
  )
  report('network-vs-etcd.cold', cold, 'a second', {
    against: ['the warm rate', middle((figures) => figures.window.finalisedPerSecond)],
    note: `in the first ${COLD_S} s after a start`,
  })
  report(
    'network-vs-etcd.p95',
    middle((figures) => figures.window.fromDue.p95 ?? Number.NaN),
    'ms',
  )
  report(
    'network-vs-etcd.cpu',
    middle((figures) => figures.daemonMs),
    'ms',
    {
      note: `a ballot and daemon; the client took ${middle((figures) => figures.clientMs).toFixed(3)} ms a ballot`,
    },
  )
  const total = (count: 'missing' | 'offered'): number =>
    tries.reduce((sum, figures) => sum + figures[count], 0)
  report('network-vs-etcd.lost', total('missing'), 'ballots', { note: `of ${total('offered')}` })
}

async function* lowerRateUntilKeptUp(first: number): AsyncGenerator<Figures> {
  for (let rate = first; rate > 0;) {
    const figures = await castOnNewDaemons('own', { rate, seconds: RACE_S })
    const { finalisedPerSecond, fromDue } = figures.window
    progress(
      `${finalisedPerSecond.toFixed(0)} of ${rate} a second became final; p95 ${fromDue.p95?.toFixed(0)} ms`,
    )
    yield figures
    if (hasKeptUp(figures)) return
    rate = Math.floor(KEPT_UP.share * Math.min(rate, finalisedPerSecond))
  }
}

function hasKeptUp({ rate, window: { finalisedPerSecond, fromDue } }: Figures): boolean {
  return finalisedPerSecond >= KEPT_UP.share * rate && (fromDue.p95 ?? Infinity) <= KEPT_UP.p95Ms
}

/** Prints `batches.*`. */
export async function runBatches(
  report: BenchReporter,
  { rate, seconds, rounds }: BenchOptions,
): Promise<void> {
  await spareProcessors()
  const steady = await alternate(rounds, (build) => castOnNewDaemons(build, { rate, seconds }))
  const compare = createComparer(report, 'batches', steady)
  compare.rate(rate, ({ window }) => window.finalisedPerSecond)
  compare.figure(
    'p95',
    'ms',
    ({ window }) => window.fromDue.p95,
    'from when a ballot was due until a certified block with it was read',
  )
  const clientMs = median(steady.own.map((figures) => figures.clientMs)).toFixed(3)
  compare.figure(
    'cpu',
    'ms',
    ({ daemonMs }) => daemonMs,
    `of a core, a ballot and daemon; the client took ${clientMs} ms a ballot`,
  )
  compare.figure('written', 'bytes', ({ daemonBytes }) => daemonBytes, 'to the disk, for a ballot and daemon')
}

/** The figures of one load. The counts include the warm-up. */
interface Figures extends Pick<CostedOutcome, 'window' | 'daemonMs' | 'daemonBytes' | 'clientMs'> {
  readonly rate: number
  readonly offered: number
  readonly missing: number
}

function castOnNewDaemons(build: Build, { rate, seconds }: Due): Promise<Figures> {
  const warming = { rate: Math.ceil(WARM_UP_RATE * rate), seconds: WARM_UP_S }
  const due = { rate, seconds, warmUp: LEAD_S }
  const first = ballotsNeeded({ ...warming, warmUp: 0 })
  const measure = async (daemons: BenchDaemons, ballots: BallotList): Promise<Figures> => {
    progress(
      `${warming.rate} ballots a second for ${warming.seconds} s, then ${rate} for ${LEAD_S} + ${seconds} s`,
    )
    const warmed = await cast(daemons, { ...warming, warmUp: 0, ballots })
    const { window, fates, daemonMs, daemonBytes, clientMs } = await castWithCosts(daemons, {
      ...due,
      ballots: ballots.slice(first),
    })
    const offered = warmed.fates.offered + fates.offered
    const missing = offered - warmed.fates.finalised - fates.finalised
    return { rate, window, daemonMs, daemonBytes, clientMs, offered, missing }
  }
  return withCachedNetwork(
    first + ballotsNeeded(due),
    (network, ballots) => withDaemons(network, (daemons) => measure(daemons, ballots), programOf(build)),
    { build, protocolVersion: build === 'own' ? NEWEST_VERSION : RELEASED_VERSION },
  )
}

/** Returns how many ballots a second become final right after the daemons' start. */
function castOnColdDaemons(rate: number): Promise<number> {
  const due = { rate, seconds: COLD_S, warmUp: 0 }
  return withCachedNetwork(ballotsNeeded(due), (network, ballots) =>
    withDaemons(
      network,
      async (daemons) => (await cast(daemons, { ...due, ballots })).window.finalisedPerSecond,
    ),
  )
}

/** Runs three members of etcd on this machine, and stops them after `use`. */
async function withEtcd<T>(use: (endpoints: string) => Promise<T>): Promise<T> {
  const directory = await mkdtemp(join(tmpdir(), 'psephos-etcd-'))
  const ports = await findFreePorts(2 * MEMBERS)
  const members = Array.from({ length: MEMBERS }, (_, i) => ({
    name: `member-${i + 1}`,
    client: `http://127.0.0.1:${ports[2 * i]}`,
    peer: `http://127.0.0.1:${ports[2 * i + 1]}`,
  }))
  const cluster = members.map(({ name, peer }) => `${name}=${peer}`).join(',')
  const running = members.map(({ name, client, peer }) => {
    const urls = ['--listen-client-urls', client, '--advertise-client-urls', client]
    const peers = ['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer]
    const data = ['--data-dir', join(directory, name), '--initial-cluster', cluster]
    return spawn('etcd', ['--name', name, ...urls, ...peers, ...data, '--logger', 'zap'], { stdio: 'ignore' })
  })
  try {
    await Promise.all(running.map(started))
    const endpoints = members.map(({ client }) => client).join(',')
    for (let tries = 1; ; tries++) {
      const isReady = await execute(
        'etcdctl',
        ['--endpoints', endpoints, 'endpoint', 'health'],
        ENVIRONMENT,
      ).then(
        () => true,
        () => false,
      )
      if (isReady) break
      if (tries === READY_TRIES) throw new Error('etcd did not get ready within half a minute')
      await sleep(500)
    }
    return await use(endpoints)
  } finally {
    await Promise.all(running.map(stopped))
    await rm(directory, { recursive: true, force: true })
  }
}

const ENVIRONMENT = { env: { ...process.env, ETCDCTL_API: '3' } }

async function started(child: ChildProcess): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    child.once('spawn', resolve)
    child.once('error', () => reject(new Error(MISSING)))
  })
}

async function stopped(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null) return
  const ended = new Promise((resolve) => child.once('exit', resolve))
  child.kill('SIGTERM')
  await ended
}

async function writesPerSecond(endpoints: string): Promise<number> {
  progress('etcd writes for a minute')
  const args = ['--endpoints', endpoints, 'check', 'perf', '--load=xl']
  // It ends with an error if the cluster is slower than its authors recommend for this load, which no small
  // machine reaches.
  const output = await execute('etcdctl', args, ENVIRONMENT).then(
    ({ stdout, stderr }) => stdout + stderr,
    ({ stdout, stderr }: { readonly stdout: string; readonly stderr: string }) => stdout + stderr,
  )
  const writes = Number(/[Tt]hroughput[^0-9]*([0-9]+) writes\/s/.exec(output)?.[1])
  if (!(writes > 0)) throw new Error(`etcdctl gave no rate: ${output.slice(-400)}`)
  return writes
}
