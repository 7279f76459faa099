/**
 * Measures what a block costs each validator, in a network of real daemons on this machine. Each block has
 * one ballot, so that nearly all work is agreement. The daemons' own metrics give blocks, messages and bytes.
 *
 * The daemons share the machine's cores. So with many of them, the time to finality is mostly a wait for a
 * core. Ballots, heartbeat and rounds are slowed down to match, because otherwise every round would time out.
 * A block's cost includes the daemon's timers until the next block.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { type BenchDaemons, cast, cpuMsOf, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

/** The number of validators in the reference network. */
const FEW = 4
const WARM_UP_BALLOTS = 5
/** How many daemons the machine can carry with a block each second. */
const DAEMONS_AT_FULL_PACE = 6
/** How long the daemons may take to connect to each other. */
const CONNECT_MS = 120_000

const FIGURES = {
  cpu: ['ms', 'of a core, for each validator and block'],
  messages: ['messages', 'checked, for each validator and block; without the copies that gossip drops'],
  bytes: ['B', 'received, for each validator and block; with copies, requests and encryption'],
  rounds: ['rounds', 'for each block'],
  p50: ['ms', 'until a ballot is final'],
  p95: ['ms', 'until a ballot is final'],
} as const

type Figures = Readonly<Record<keyof typeof FIGURES, number>>

/** Prints `validators.*`: a network of `validators` beside one of four. */
export async function run(report: BenchReporter, options: BenchOptions): Promise<void> {
  const few = await measure(FEW, paceOf(options))
  const many = await measure(options.validators, paceOf(options))
  for (const figure of Object.keys(FIGURES) as (keyof Figures)[]) {
    const [unit, note] = FIGURES[figure]
    const against = [`${FEW} validators`, few[figure]] as const
    report(`validators.${options.validators}.${figure}`, many[figure], unit, { note, against })
  }
}

interface Pace {
  /** Seconds from one ballot to the next. */
  readonly pauseS: number
  readonly ballots: number
}

function paceOf({ validators, seconds }: BenchOptions): Pace {
  const pauseS = Math.ceil(validators / DAEMONS_AT_FULL_PACE)
  return { pauseS, ballots: Math.ceil(seconds / pauseS) }
}

/** Runs a network of daemons, and measures it for some seconds after all of them are connected. */
async function measure(validators: number, { pauseS, ballots }: Pace): Promise<Figures> {
  progress(`${validators} daemons start`)
  const ports = await findFreePorts(2 * validators)
  const hosts = ports.slice(validators).map((port) => `127.0.0.1:${port}`)
  const placeOf = (node: number) => {
    const address = `/ip4/127.0.0.1/tcp/${ports[node - 1]}`
    return { address, settings: { listen: [address], httpListen: hosts[node - 1]! } }
  }
  const roundTimeoutMs = 5000 * pauseS
  const parameters = { heartbeatMs: 2000 * pauseS, roundTimeoutMs, roundTimeoutCapMs: 2 * roundTimeoutMs }
  const spare = WARM_UP_BALLOTS + ballots
  const plan = { validators, placeOf, parameters, spare }
  const figures = await withNetwork(plan, (network) =>
    withDaemons(network, (daemons) => observe(daemons, hosts, pauseS)),
  )
  progress(JSON.stringify({ validators, ...figures }))
  return figures
}

async function observe(daemons: BenchDaemons, hosts: readonly string[], pauseS: number): Promise<Figures> {
  const { pids, network } = daemons
  const castSlowly = (ballots: typeof network.spare) =>
    cast(daemons, { ballots, rate: 1 / pauseS, warmUp: 0, seconds: ballots.length * pauseS })
  const cpuMs = async (): Promise<number> => sum(await Promise.all(pids.map(cpuMsOf)))
  await untilConnected(hosts)
  await castSlowly(network.spare.slice(0, WARM_UP_BALLOTS))
  const [before, cpuMsBefore] = [await metricsOf(hosts), await cpuMs()]
  const { window, fates } = await castSlowly(network.spare.slice(WARM_UP_BALLOTS))
  const [cpuMsAfter, after] = [await cpuMs(), await metricsOf(hosts)]
  if (fates.finalised < fates.offered)
    throw new Error(`only ${fates.finalised} of ${fates.offered} ballots are final`)
  const grown = (metric: string): number => total(after, metric) - total(before, metric)
  const blocks = grown('psephos_consensus_blocks_total')
  return {
    cpu: (cpuMsAfter - cpuMsBefore) / blocks,
    messages: grown('psephos_gossip_messages_total') / blocks,
    bytes: grown('libp2p_data_transfer_bytes_total{protocol="global received"') / blocks,
    rounds: grown('psephos_consensus_rounds_total') / blocks,
    p50: window.fromDue.p50 ?? Number.NaN,
    p95: window.fromDue.p95 ?? Number.NaN,
  }
}

async function untilConnected(hosts: readonly string[]): Promise<void> {
  const end = performance.now() + CONNECT_MS
  // A daemon counts a peer as a client until the peer has answered a status request.
  const peersIn = (lines: readonly string[]): number =>
    total(lines, 'psephos_network_peers') + total(lines, 'psephos_network_clients')
  for (const host of hosts) {
    while (peersIn(await metricsOf([host])) < hosts.length - 1) {
      if (performance.now() > end) throw new Error(`the daemon at ${host} has not reached all others`)
      await wait(500)
    }
  }
}

/** Returns the lines of all these daemons' metrics. */
export async function metricsOf(hosts: readonly string[]): Promise<readonly string[]> {
  const read = async (host: string): Promise<string> =>
    (await fetch(`http://${host}/metrics`, { headers: { connection: 'close' } })).text()
  return (await Promise.all(hosts.map(read))).flatMap((text) => text.split('\n'))
}

export function total(lines: readonly string[], metric: string): number {
  const found = lines.filter((line) => line.startsWith(metric))
  if (found.length === 0) throw new Error(`the daemons have no metric ${metric}`)
  return sum(found.map((line) => Number(line.slice(line.lastIndexOf(' ')))))
}

function sum(values: readonly number[]): number {
  return values.reduce((all, value) => all + value, 0)
}
