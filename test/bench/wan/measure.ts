/** What voters and their ballots take: one ballot after the other, ballots at a rate, and `psephos vote`. */
import { spawn } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { percentile } from '../../../apps/cli/load/recorder.ts'
import { costsOf, PSEPHOS } from '../daemons.ts'
import { type BenchReporter, median, progress } from '../report.ts'
import type { NodeLocation } from './at-node.ts'
import type { LoadFigures, WanLoadOptions } from './load.ts'
import type { BallotTimeline, LoneOptions } from './lone.ts'
import { runWell } from './run.ts'
import { blocksAt, type WanSite } from './site.ts'

/** Ballots that are not final so long after the last one was due are lost. */
const SETTLE_S = 60
/**
 * A rate is kept up if this share of it becomes final, and if ballots for at most these seconds wait at the
 * end.
 */
const KEPT_UP = { share: 0.95, behindS: 2.5 }

/** Sends over one TCP connection from the voters' host to that of validator 1. */
export async function measureTransfer(
  report: BenchReporter,
  { hosts, voters }: WanSite,
  seconds: number,
): Promise<void> {
  progress(`one TCP connection for ${seconds} s`)
  const program = [process.execPath, '--import', 'tsx/esm', join(import.meta.dirname, 'transfer.ts')]
  const [ip = '', ...args] = [...hosts.on(1), ...program]
  const receiver = spawn(ip, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const lines = createInterface({ input: receiver.stdout })[Symbol.asyncIterator]()
  const { value: port } = await lines.next()
  await runWell([...hosts.on(voters), ...program, hosts.ip(1), port, `${seconds}`])
  report('wan.transfer', Number((await lines.next()).value) / 1000, 'kB/s', {
    note: 'over one TCP connection',
  })
}

/**
 * Casts ballots one after the other. Reports how long each took, in total and in agreement, and what an idle
 * network sends.
 */
export async function measureLone(
  report: BenchReporter,
  site: WanSite,
  count: number,
  delay: number,
): Promise<void> {
  progress(`${count} ballots one after the other`)
  const all = Array.from({ length: site.hosts.count }, (_, i) => i + 1)
  const before = { at: Date.now(), bytes: site.hosts.bytes(all) }
  const passages = await onFirstHost<LoneOptions, readonly BallotTimeline[]>(site, 'lone.ts', {
    count,
    skip: 0,
  })
  const seconds = (Date.now() - before.at) / 1000
  const times = passages.map(({ submitted, read }) => read - submitted)
  const against = delay > 0 ? { against: ['one way', delay] as const } : {}
  report('wan.lone', percentile(times, 0.5), 'ms', { ...against, note: `p50 of ${count}, at validator 1` })
  report('wan.lone.p95', percentile(times, 0.95), 'ms')
  const agreement = passages.map(({ proposed, read }) => read - proposed)
  report('wan.lone.agreement', median(agreement), 'ms', { ...against, note: "from the block's time on" })
  report('wan.lone.bytes', (site.hosts.bytes(all) - before.bytes) / seconds, 'B/s', { note: 'on all links' })
}

/** Casts ballots at a rate. Returns whether the network kept up with it. */
export async function measureRate(
  report: BenchReporter,
  site: WanSite,
  load: { readonly rate: number; readonly seconds: number; readonly warmUp: number; readonly skip: number },
): Promise<boolean> {
  const { rate, seconds, warmUp } = load
  progress(`${rate} ballots a second for ${warmUp} and ${seconds} s`)
  const { hosts, network, pids } = site
  const validators = network.nodes.map((_, i) => i + 1)
  const addresses = network.nodes.map(({ address }) => address)
  const before = { at: Date.now(), bytes: hosts.bytes(validators) }
  let figures: LoadFigures | undefined
  const { cpuMs } = await costsOf(pids, async () => {
    figures = await onFirstHost<WanLoadOptions, LoadFigures>(site, 'load.ts', {
      ...load,
      addresses,
      settle: SETTLE_S,
    })
  })
  const { fates, window, shares, gossip } = figures!
  const { finalised, lost } = fates
  const isKeptUp =
    lost === 0 && window.finalisedPerSecond >= KEPT_UP.share * rate && window.behind <= KEPT_UP.behindS * rate
  const name = `wan.${rate}`
  report(name, window.finalisedPerSecond, 'ballots/s', {
    against: ['the rate', rate],
    note: `${isKeptUp ? 'kept up' : 'NOT KEPT UP'}: ${lost} lost, ${window.behind} due and not final at the end`,
  })
  for (const part of ['p50', 'p95'] as const)
    report(`${name}.${part}`, window.fromDue[part] ?? Number.NaN, 'ms', {
      note: 'from when a ballot was due',
    })
  const topics = Object.entries(gossip).map(([topic, bytes]) => `${topic} ${Math.round(bytes / finalised)}`)
  report(`${name}.bytes`, (hosts.bytes(validators) - before.bytes) / finalised / validators.length, 'B', {
    note: `a ballot and validator, received on the link; new gossip at validator 1: ${topics.join(', ')}`,
  })
  report(`${name}.cpu`, cpuMs.reduce((sum, ms) => sum + ms, 0) / finalised / pids.length, 'ms', {
    note: 'of a core, a ballot and validator',
  })
  const count = (what: 'busy' | 'unanswered'): number => shares.reduce((sum, share) => sum + share[what], 0)
  const blocks = blocksAt(site, 1, before.at)
  const pauses = blocks.slice(1).map(({ at }, i) => at - blocks[i]!.at)
  report(`${name}.block`, percentile(pauses, 0.5), 'ms', {
    note: `p50 between blocks, p95 ${percentile(pauses, 0.95)}; ${blocks.reduce((sum, { round }) => sum + round, 0)} round changes; validators were busy for ${count('busy')} ballots and did not answer for ${count('unanswered')}`,
  })
  return isKeptUp
}

/** Runs `psephos vote` on the voters' host, which knows the network from its genesis file. */
export async function measureVotes(
  report: BenchReporter,
  site: WanSite,
  count: number,
  delay: number,
): Promise<void> {
  progress(`${count} times psephos vote`)
  const { network, hosts, voters } = site
  const credential = join(network.directory, 'credential.txt')
  await writeFile(credential, `${network.code}\n`)
  const times: number[] = []
  for (let i = 0; i < count; i++) {
    const began = performance.now()
    const options = ['--genesis', network.genesisPath, '--credential', credential, '--answers', '[[1]]']
    const kept = [
      '--keep',
      join(network.directory, 'kept'),
      '--receipt',
      join(network.directory, `receipt-${i}.json`),
    ]
    await runWell([...hosts.on(voters), ...PSEPHOS, 'vote', network.uuid, ...options, ...kept])
    times.push(performance.now() - began)
  }
  report('wan.vote', median(times), 'ms', {
    ...(delay > 0 && { against: ['a round trip', 2 * delay] as const }),
    note: 'a whole process, from its start to the receipt',
  })
}

/** Runs a program of this folder on the host of validator 1, and returns what it prints. */
async function onFirstHost<Options extends NodeLocation, Result>(
  { hosts, network, ballots }: WanSite,
  program: string,
  options: Omit<Options, keyof NodeLocation>,
): Promise<Result> {
  const { home, address } = network.nodes[0]!
  const place: NodeLocation = { home, address, ballots }
  const command = [process.execPath, '--import', 'tsx/esm', join(import.meta.dirname, program)]
  return JSON.parse(await runWell([...hosts.on(1), ...command, JSON.stringify({ ...place, ...options })]))
}
