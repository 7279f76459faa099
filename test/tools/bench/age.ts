/**
 * Compares a network in its tenth year (`aged-network.ts`) with a new one. `--scale` is its age in percent.
 *
 * - Start: the processor time until one daemon is ready, and its memory then; the medians of three starts. The
 *   start before them has no start cache yet, as after a restore. The daemon serves no pages here.
 *   At the end, this build and the release start in turn.
 * - Pages: the bytes that two nodes send until Chromium shows "Start" at the plain address, and until a new desk
 *   shows its list of elections.
 * - Receipts: how soon a ballot a second is final on four daemons, while one client checks a receipt of each
 *   of the 100 largest old elections in turn.
 * - Backups: the processor time of a first and a second backup, beside copying, syncing and hashing the
 *   database's files; and the room of seven. The network takes 100 ballots before each.
 */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { appendFile, copyFile, mkdir, open, readdir, readFile } from 'node:fs/promises'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { assert } from '../../../core/base/assert.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { type AgedNetwork, withAgedNetwork } from './aged-network.ts'
import { alternate, type Build, createComparer, programOf } from './builds.ts'
import { type BenchDaemons, cast, cpuMsOf, residentMemory, withDaemons, withProcesses } from './daemons.ts'
import { makeFolder, measurePage } from './desk-process.ts'
import { measured } from './measured.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

const HALF_YEARS = 20
const STARTS = 3
/** A client compares the lists of two nodes. */
const PAGE_NODES = 2
const RECEIPTS = 100
const NIGHTS = 7
const DAILY_BALLOTS = 100
const PAGE_TIMEOUT_MS = 180_000

type Figures = Readonly<Record<string, readonly [value: number, unit: string]>>

export async function run(report: BenchReporter, { scale, seconds }: BenchOptions): Promise<void> {
  const young = await withAgedNetwork(0, (network) => measure(network, seconds))
  await withAgedNetwork(halfYearsOf(scale), async (network) => {
    const { old } = network
    report('age/elections', old.length, 'ended', {
      note: `${old.reduce((sum, { voters }) => sum + voters, 0)} entries on their rolls`,
    })
    reportBesideNew(report, await measure(network, seconds), young)

    const starts = await alternate(STARTS, (build) => startOnce(network, build))
    const compare = createComparer(report, 'age', starts)
    compare.figure('start', 'ms of processor', ({ cpuMs }) => cpuMs)
    compare.figure('memory', 'MB', ({ own }) => own)
  })
}

/** Measures only the receipts. */
export async function runReceipts(report: BenchReporter, { scale, seconds }: BenchOptions): Promise<void> {
  const measureOnly = async (network: AgedNetwork): Promise<Figures> => {
    // The first start of a home writes its start cache.
    await withProcesses(network.nodes, async () => undefined)
    return withWorkingDaemons(network, (daemons) => measureReceipts(network, daemons, seconds))
  }
  const young = await withAgedNetwork(0, measureOnly)
  reportBesideNew(report, await withAgedNetwork(halfYearsOf(scale), measureOnly), young)
}

export function runBackups(report: BenchReporter, { scale }: BenchOptions): Promise<void> {
  return withAgedNetwork(halfYearsOf(scale), async (network) => {
    const { nodes, directory, spare } = network
    const folder = join(directory, 'backups')
    const sizes: number[] = []
    for (let night = 0; night < NIGHTS; night++) {
      const ballots = spare.slice(night * DAILY_BALLOTS, (night + 1) * DAILY_BALLOTS)
      await withDaemons(network, (daemons) =>
        cast(daemons, { ballots, rate: DAILY_BALLOTS, warmUp: 0, seconds: 1 }),
      )
      const { cpuMs, peak } = await measured(['backup', '--home', nodes[0]!.home, '--into', folder])
      sizes.push(Number.parseInt(execFileSync('du', ['-sk', folder], { encoding: 'utf8' }), 10) * 1.024e-3)

      const name = ['first', 'second'][night]
      if (name === undefined) continue
      report(`age/${name}-backup`, cpuMs, 'ms of processor', {
        against: ['copying and hashing', await copyAndHashMs(network, `${name}-copy`)],
        note: `${Math.round(peak)} MB at the peak`,
      })
    }
    report('age/seven-backups', sizes.at(-1)!, 'MB', { against: ['one backup', sizes[0]!] })
  })
}

export function halfYearsOf(scale: number): number {
  return Math.ceil((HALF_YEARS * scale) / 100)
}

function reportBesideNew(report: BenchReporter, old: Figures, young: Figures): void {
  for (const [name, [value, unit]] of Object.entries(old))
    report(`age/${name}`, value, unit, young[name] && { against: ['a new network', young[name][0]] })
}

/** Runs `use` once a first ballot is final, which waits until the daemons have found each other. */
function withWorkingDaemons<T>(network: AgedNetwork, use: (daemons: BenchDaemons) => Promise<T>): Promise<T> {
  return withDaemons(network, async (daemons) => {
    await cast(daemons, { ballots: network.spare.slice(0, 1), rate: 1, warmUp: 0, seconds: 1 })
    return use(daemons)
  })
}

async function measure(network: AgedNetwork, seconds: number): Promise<Figures> {
  progress(`measuring the network with ${network.old.length} ended elections`)
  const start = await measureStart(network)
  const relays = await Promise.all((await findFreePorts(PAGE_NODES)).map(startRelay))
  for (const [i, { port }] of relays.entries()) {
    const pages = { listen: `127.0.0.1:${port}`, hosts: relays.toSpliced(i, 1).map(({ address }) => address) }
    await appendFile(join(network.nodes[i]!.home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
  }
  return withWorkingDaemons(network, async (daemons) => {
    return {
      ...start,
      'voter-bytes': [await kilobytesOf(relays, () => openPage(relays[0]!.address)), 'kB'],
      ...(await measureDesk(network, relays)),
      ...(await measureReceipts(network, daemons, seconds)),
    }
  })
}

type Start = Readonly<Record<'cpuMs' | 'own' | 'peak', number>>

function startOnce({ nodes }: AgedNetwork, build: Build): Promise<Start> {
  const read = async ([pid = 0]: readonly number[]) => ({
    cpuMs: await cpuMsOf(pid),
    ...(await residentMemory(pid)),
  })
  return withProcesses(nodes.slice(0, 1), read, programOf(build))
}

async function measureStart(network: AgedNetwork): Promise<Figures> {
  const first = await startOnce(network, 'own')
  const starts: Start[] = []
  while (starts.length < STARTS) starts.push(await startOnce(network, 'own'))
  return {
    'start-without-cache': [first.cpuMs, 'ms of processor'],
    'memory-without-cache': [first.own, 'MB'],
    start: [median(starts.map(({ cpuMs }) => cpuMs)), 'ms of processor'],
    memory: [median(starts.map(({ own }) => own)), 'MB'],
    'peak-with-mapped-files': [median(starts.map(({ peak }) => peak)), 'MB'],
  }
}

/** An address that leads to a node's port, and counts the bytes that the node sends. */
interface Relay {
  readonly port: number
  readonly address: string
  bytes(): number
}

async function startRelay(port: number): Promise<Relay> {
  let bytes = 0
  const server = createServer((client) => {
    const node = connect(port, '127.0.0.1').on('data', ({ length }) => {
      bytes += length
    })
    pipeline(client, node, client, () => undefined)
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return { port, address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, bytes: () => bytes }
}

async function kilobytesOf(relays: readonly Relay[], work: () => Promise<void>): Promise<number> {
  const total = (): number => relays.reduce((sum, { bytes }) => sum + bytes(), 0)
  const before = total()
  await work()
  return (total() - before) / 1000
}

async function openPage(address: string): Promise<void> {
  const browser = await startChromium()
  try {
    const page = await browser.newPage({ locale: 'en' })
    page.setDefaultTimeout(PAGE_TIMEOUT_MS)
    await page.goto(address)
    await page.getByRole('button', { name: 'Start' }).waitFor()
  } finally {
    await browser.close()
  }
}

async function measureDesk({ directory, trust }: AgedNetwork, relays: readonly Relay[]): Promise<Figures> {
  let [cpuMs, pageBytes] = [0, 0]
  const kilobytes = await kilobytesOf(relays, async () => {
    const folder = await makeFolder(directory, trust, ...relays.map(({ address }) => address))
    const page = await measurePage(folder, 'elections')
    assert(page.text.includes('The bridge'), 'the desk lists the open election')
    cpuMs = page.cpuMs
    pageBytes = page.bytes.length
  })
  return {
    'desk-bytes': [kilobytes, 'kB'],
    'desk-page': [pageBytes / 1000, 'kB'],
    'desk-time': [cpuMs, 'ms of processor'],
  }
}

/** Casts ballots for at least `seconds`, and until each receipt was checked. */
async function measureReceipts(
  { old, spare }: AgedNetwork,
  daemons: BenchDaemons,
  seconds: number,
): Promise<Figures> {
  const largest = new Set(old.toSorted((a, b) => b.voters - a.voters).slice(0, RECEIPTS))
  const receipts = old.filter((one) => largest.has(one))
  const [checksMs, finalsMs]: [number[], number[]] = [[], []]
  let isCasting = true
  const check = async (): Promise<void> => {
    while (isCasting && receipts.length > 0) {
      const { uuid, id, credential } = receipts[checksMs.length % receipts.length]!
      const began = performance.now()
      assert(
        (await daemons.client.ballotStatus(uuid, id, credential)).isOnBoard,
        'an old ballot is on its board',
      )
      checksMs.push(performance.now() - began)
    }
  }
  const vote = async (): Promise<void> => {
    do {
      const from = 1 + finalsMs.length * seconds
      const { window, fates } = await cast(daemons, {
        ballots: spare.slice(from, from + seconds),
        rate: 1,
        warmUp: 0,
        seconds,
      })
      assert(fates.finalised === seconds, 'all ballots become final')
      finalsMs.push(window.fromDue.max!)
    } while (checksMs.length < receipts.length)
    isCasting = false
  }
  await Promise.all([check(), vote()])
  const memories = await Promise.all(daemons.pids.map(residentMemory))
  return {
    'slowest-ballot': [Math.max(...finalsMs), 'ms'],
    ...(receipts.length > 0 && {
      'median-receipt': [median(checksMs), 'ms'],
      'slowest-receipt': [Math.max(...checksMs), 'ms'],
    }),
    'memory-after-receipts': [Math.max(...memories.map(({ own }) => own)), 'MB'],
  }
}

async function copyAndHashMs({ directory, nodes }: AgedNetwork, folder: string): Promise<number> {
  const [from, to] = [dataPaths(nodes[0]!.home).database, join(directory, folder)]
  await mkdir(to)
  const before = process.cpuUsage()
  for (const name of await readdir(from)) {
    await copyFile(join(from, name), join(to, name))
    const copy = await open(join(to, name))
    await copy.sync().finally(() => copy.close())
    createHash('sha256')
      .update(await readFile(join(to, name)))
      .digest()
  }
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1000
}
