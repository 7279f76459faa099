/**
 * Four daemons that finalise ballots, beside three members of etcd that commit small writes: both on this
 * machine, one after the other, and both write to the disk before they answer. etcd replicates what it is
 * given; the daemons also verify each ballot, and need no trust in each other.
 *
 * First, ballots are due at a fixed rate (`--rate`) for `--seconds`, after a warm-up at a lower rate.
 * This build and the release take turns, on new daemons in each of `--rounds`.
 * Then etcd's own measurement finds its limit (`etcdctl check perf --load=l`: 60 s, at most 8,000
 * writes a second). Last, new daemons are offered more than etcd has committed, to find theirs. Each ballot
 * has randomness of its own (`cached-network.ts`). Needs Debian's packages etcd-server and etcd-client.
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
import { freePorts } from '../../../apps/cli/ports.ts'
import { alternate, type Build, createComparer, programOf } from './builds.ts'
import { withCachedNetwork } from './cached-network.ts'
import { type BenchDaemons, type CostedOutcome, cast, castWithCosts, withDaemons } from './daemons.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

const execute = promisify(execFile)
const MEMBERS = 3
const MISSING = 'etcd is missing: apt-get install etcd-server etcd-client'
/** Seconds in which V8 compiles the daemons' code, and the share of the rate meanwhile. */
const WARM_UP_S = 25
const WARM_UP_RATE: number = 2 / 3
/** Seconds at the whole rate before the measurement, until blocks have their size. */
const LEAD_S = 3
const READY_TRIES = 60
/** How much more than etcd's rate the daemons are offered to find their limit. */
const BEYOND_ETCD = 1.15

type Due = Pick<BenchOptions, 'rate' | 'seconds'>

/** Prints `network-vs-etcd.*`. */
export async function run(report: BenchReporter, { rate, seconds, rounds }: BenchOptions): Promise<void> {
  await execute('etcdctl', ['version'], ENVIRONMENT).catch(() => Promise.reject(new Error(MISSING)))
  await spareProcessors()
  const warming = { rate: Math.ceil(WARM_UP_RATE * rate), seconds: WARM_UP_S }
  const measured = ballotsNeeded({ rate, seconds, warmUp: LEAD_S })
  const steady = await alternate(rounds, (build) => castOnNewDaemons(build, warming, { rate, seconds }))
  const compare = createComparer(report, 'network-vs-etcd', steady)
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

  const writes = await withEtcd(writesPerSecond)
  const faster = Math.max(rate, Math.ceil(BEYOND_ETCD * writes))
  // The same ballots are due in less time.
  const due = { rate: faster, seconds: Math.max(1, Math.floor(measured / faster) - LEAD_S) }
  const most = await castOnNewDaemons('own', warming, due)
  report('network-vs-etcd.most', most.window.finalisedPerSecond, 'a second', {
    against: ["etcd's writes", writes],
    note: `of ${due.rate} that were due for ${due.seconds} s; p95 ${most.window.fromDue.p95?.toFixed(0)} ms`,
  })
  const total = (count: 'missing' | 'offered'): number =>
    [...steady.own, most].reduce((sum, figures) => sum + figures[count], 0)
  report('network-vs-etcd.lost', total('missing'), 'ballots', { note: `of ${total('offered')}` })
}

/** The figures of one load. The counts include the warm-up. */
interface Figures extends Pick<CostedOutcome, 'window' | 'daemonMs' | 'clientMs'> {
  readonly offered: number
  readonly missing: number
}

function castOnNewDaemons(build: Build, warming: Due, { rate, seconds }: Due): Promise<Figures> {
  const due = { rate, seconds, warmUp: LEAD_S }
  const first = ballotsNeeded({ ...warming, warmUp: 0 })
  const measure = async (daemons: BenchDaemons, ballots: BallotList): Promise<Figures> => {
    progress(
      `${warming.rate} ballots a second for ${warming.seconds} s, then ${rate} for ${LEAD_S} + ${seconds} s`,
    )
    const warmed = await cast(daemons, { ...warming, warmUp: 0, ballots })
    const { window, fates, daemonMs, clientMs } = await castWithCosts(daemons, {
      ...due,
      ballots: ballots.slice(first),
    })
    const offered = warmed.fates.offered + fates.offered
    const missing = offered - warmed.fates.finalised - fates.finalised
    return { window, daemonMs, clientMs, offered, missing }
  }
  return withCachedNetwork(first + ballotsNeeded(due), (network, ballots) =>
    withDaemons(network, (daemons) => measure(daemons, ballots), programOf(build)),
  )
}

/** Runs three members of etcd on this machine, and stops them after `use`. */
async function withEtcd<T>(use: (endpoints: string) => Promise<T>): Promise<T> {
  const directory = await mkdtemp(join(tmpdir(), 'psephos-etcd-'))
  const ports = await freePorts(2 * MEMBERS)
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
  const args = ['--endpoints', endpoints, 'check', 'perf', '--load=l']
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
