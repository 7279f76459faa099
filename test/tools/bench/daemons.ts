/**
 * Runs the validators of a made network as processes, casts ballots through them, and reads from Linux what
 * they use.
 */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { cp, readFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { type DaemonToStart, startDaemons } from '../../../apps/cli/daemons.ts'
import { steadyClock } from '../../../apps/cli/load/load.ts'
import { type LoadOutcome, type LoadSettings, runLoad } from '../../../apps/cli/load/run.ts'
import { reachTargets } from '../../../apps/cli/load/submit.ts'
import { type NetworkConnection, withClient } from '../../../apps/office/network/connection.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import { unwrap } from '../../../core/base/result.ts'
import { sign } from '../../../core/crypto/signatures.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { keyOf, privateKeyOf } from '../../support/basics/parties.ts'
import { aDraft } from '../../support/ledger/ledger-builders.ts'
import { findWebProcess } from '../../support/processes/web-process.ts'
import { openDoubleSignGuards } from '../../support/storage/guards.ts'
import { type MadeNetwork, YES_OR_NO } from './made-network.ts'
import { progress } from './report.ts'

/** The command `psephos`, as built. */
export const PSEPHOS: readonly string[] = [process.execPath, resolve('dist/program/main.js')]

export interface BenchDaemons extends NetworkConnection {
  readonly network: MadeNetwork
  readonly pids: readonly number[]
}

export async function withDaemons<T>(
  network: MadeNetwork,
  use: (daemons: BenchDaemons) => Promise<T>,
  program: readonly string[] = PSEPHOS,
): Promise<T> {
  const { nodes, trust, head } = network
  if (head.height > 0) for (const node of nodes) await prepareHome(network, node)
  return withProcesses(
    nodes,
    (pids) => {
      const addresses = nodes.map(({ address }) => address)
      return withClient(trust, addresses, DESK, (connection) => use({ ...connection, network, pids }))
    },
    program,
  )
}

/** Runs `use` while these daemons run, whose homes exist or can be made by `start`. */
export async function withProcesses<T>(
  nodes: readonly DaemonToStart[],
  use: (pids: readonly number[]) => Promise<T>,
  program: readonly string[] = PSEPHOS,
): Promise<T> {
  const daemons = await startDaemons({ nodes }, program, (name, how) => progress(`${name} ended: ${how}`))
  try {
    return await use(daemons.pids)
  } finally {
    await daemons.stop()
  }
}

/**
 * Gives a home the chain, and the journal and last-signed record of a validator that has just committed the
 * last block. Does nothing if the home has them.
 */
export async function prepareHome(
  { nodes, trust, head }: MadeNetwork,
  node: MadeNetwork['nodes'][number],
): Promise<void> {
  const paths = dataPaths(node.home)
  if (existsSync(paths.lastSigned)) return
  const { database } = dataPaths(nodes[0]!.home)
  if (paths.database !== database) await cp(database, paths.database, { recursive: true })
  const { wal, lastSigned } = await openDoubleSignGuards(paths, 0)
  const [height, round] = [head.height, 0]
  await wal.reset(height)
  const bytes = statementBytes(trust.networkId, { kind: 'commit', height, round, blockId: head.id })
  const slot = { height, round, step: COMMIT_STEP }
  unwrap(await lastSigned.sign(slot, bytes, (signed) => sign(signed, privateKeyOf(node.name))))
  await wal.close()
  await lastSigned.close()
}

/** The position of a commit among the statements of a round (`SigningSlot`). */
const COMMIT_STEP = 3

/** For clients, which warn of peers that do not answer. */
export const DESK = {
  signal: () => new AbortController().signal,
  warn: (line: string) => void process.stderr.write(`warning: ${line}\n`),
}

/** How long ballots may take to become final after the last one was due. */
const SETTLE_S = 600

/**
 * Casts ballots at a rate, with the same protocol as voters, and reads in certified blocks when they are
 * final.
 */
export async function cast(
  daemons: NetworkConnection & {
    readonly network: { readonly nodes: readonly { readonly address: string }[] }
  },
  load: Omit<LoadSettings, 'settle'> & { readonly settle?: number },
): Promise<LoadOutcome> {
  const { client, transport, trust, network } = daemons
  const addresses = network.nodes.map(({ address }) => address)
  const takers = await reachTargets(transport, addresses, DESK)
  const { height } = await client.validators()
  const { blockIntervalMs } = trust.genesis.parameters
  return runLoad(
    { settle: SETTLE_S, ...load },
    { client, takers, height, blockIntervalMs },
    { clock: steadyClock, signal: new AbortController().signal },
    (book, due) => progress(`${due} ballots due, ${book.settled()} final or refused`),
  )
}

/**
 * Casts all ballots at the same time. Returns how many become final each second after the first block, and
 * how many are in a block.
 */
export async function castAtOnce(
  daemons: BenchDaemons,
  ballots: readonly OfferedTransaction[],
): Promise<{ readonly rate: number; readonly perBlock: number }> {
  const atOnce = { rate: 1000 * ballots.length, warmUp: 0, seconds: 0.001 }
  const { book, fates } = await cast(daemons, { ballots, ...atOnce })
  const blocks = book.blocks()
  const [first, last] = [blocks[0], blocks.at(-1)]
  if (first === undefined || last === undefined || first === last)
    throw new Error('these ballots are too few to see a rate: they were all in one block, or in none')
  const rate = (1000 * (fates.finalised - first.ballots)) / (last.noticedAt - first.noticedAt)
  return { rate, perBlock: fates.finalised / blocks.length }
}

/** Totals since the start of a process, or of the machine. */
export interface Costs {
  readonly cpuMs: readonly number[]
  /** Bytes of the pages that each process has sent to the disk. */
  readonly writtenBytes: readonly number[]
  /** Bytes over the loopback device, from all processes. */
  readonly loopbackBytes: number
}

/** Length of a clock tick in /proc, on every machine on which Node.js runs. */
const TICK_MS = 10

/** Runs `work`, and returns what the processes used meanwhile. Linux only, like everything below. */
export async function costsOf(pids: readonly number[], work: () => Promise<unknown>): Promise<Costs> {
  const readCosts = async (): Promise<Costs> => ({
    cpuMs: await Promise.all(pids.map(cpuMsOf)),
    writtenBytes: await Promise.all(pids.map(readWrittenBytes)),
    loopbackBytes: await loopbackBytes(),
  })
  const before = await readCosts()
  await work()
  const after = await readCosts()
  return {
    cpuMs: after.cpuMs.map((ms, i) => ms - before.cpuMs[i]!),
    writtenBytes: after.writtenBytes.map((bytes, i) => bytes - before.writtenBytes[i]!),
    loopbackBytes: after.loopbackBytes - before.loopbackBytes,
  }
}

/** The outcome of a load, and the costs of each offered ballot for a daemon and for this process. */
export interface CostedOutcome extends LoadOutcome {
  readonly daemonMs: number
  readonly daemonBytes: number
  readonly clientMs: number
}

/** Like `cast`, and measures the processor time and the writes to the disk. */
export async function castWithCosts(
  daemons: BenchDaemons,
  load: Omit<LoadSettings, 'settle'>,
): Promise<CostedOutcome> {
  let outcome: LoadOutcome | undefined
  const { cpuMs, writtenBytes } = await costsOf([...daemons.pids, process.pid], async () => {
    outcome = await cast(daemons, load)
  })
  const { offered } = outcome!.fates
  const ofDaemon = (costs: readonly number[]): number =>
    costs.slice(0, -1).reduce((sum, cost) => sum + cost) / daemons.pids.length / offered
  const clientMs = cpuMs.at(-1)! / offered
  return { ...outcome!, daemonMs: ofDaemon(cpuMs), daemonBytes: ofDaemon(writtenBytes), clientMs }
}

/** Returns the processor time of a process and its web server since their start. */
export async function cpuMsOf(pid: number): Promise<number> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8')
  // The fields after the name, which may contain anything and ends with the last bracket. State is field 3,
  // utime and stime are 14 and 15.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  const web = findWebProcess(pid)
  return TICK_MS * (Number(fields[11]) + Number(fields[12])) + (web === undefined ? 0 : await cpuMsOf(web))
}

async function readWrittenBytes(pid: number): Promise<number> {
  return Number(/^write_bytes: (\d+)/m.exec(await readFile(`/proc/${pid}/io`, 'utf8'))?.[1])
}

async function loopbackBytes(): Promise<number> {
  return Number(/^\s*lo:\s*(\d+)/m.exec(await readFile('/proc/net/dev', 'utf8'))?.[1])
}

/**
 * Returns the resident memory of a process in megabytes: the current value and the peak. `own` is the current
 * value without mapped files (Node.js itself, and the database's tables), which Linux can drop at any time.
 * Its web server counts without mapped files, because both map the same.
 */
export async function residentMemory(pid: number): Promise<Readonly<Record<'now' | 'peak' | 'own', number>>> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8')
  const read = (name: string): number => {
    const kibibytes = new RegExp(`^${name}:\\s+(\\d+) kB$`, 'm').exec(status)?.[1]
    if (kibibytes === undefined) throw new Error(`/proc/${pid}/status does not say ${name}`)
    return (Number(kibibytes) * 1024) / 1_000_000
  }
  const [now, peak, own] = [read('VmRSS'), read('VmHWM'), read('RssAnon')]
  const web = findWebProcess(pid)
  if (web === undefined) return { now, peak, own }

  const server = await residentMemory(web)
  return {
    now: now + server.own,
    peak: peak + server.peak - (server.now - server.own),
    own: own + server.own,
  }
}

/** Returns the memory of the largest daemon in megabytes. */
export async function largestMemory({
  pids,
}: BenchDaemons): Promise<{ readonly now: number; readonly peak: number }> {
  const all = await Promise.all(pids.map(residentMemory))
  return { now: Math.max(...all.map(({ now }) => now)), peak: Math.max(...all.map(({ peak }) => peak)) }
}

/** The size of the files in a directory, without any that a running node deletes meanwhile. */
export function bytesIn(directory: string): number {
  return readdirSync(directory).reduce(
    (sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  )
}

/** The draft of a yes-or-no election with one registrar, whose trustees are the daemons. */
export function draftFor(
  { trust }: BenchDaemons,
  times: Pick<ElectionDraft, 'opensAt' | 'closesAt'>,
): ElectionDraft {
  const { trustees } = trust.genesis
  return aDraft({
    uuid: createUuid(systemRandom),
    questions: YES_OR_NO,
    registrars: [keyOf('registrar 1')],
    registrarThreshold: 1,
    mandatoryTrustees: [],
    trustees,
    trusteeThreshold: quorum(trustees.length),
    ...times,
  })
}
