/**
 * Separate voters who come at a fixed rate (`--rate`) for `--seconds`, after a warm-up. Each has an IP address
 * and connections of its own, and makes the requests of the voters' page with a prepared ballot
 * (`apps/cli/load/page-visit.ts`). The four daemons share this machine with the imitated voters. The election
 * has one yes-or-no question, and the network runs protocol version 4, which 48e3addb knows, too.
 *
 * `crowd` measures, in this order:
 * 1. the voters without TLS and files, a bare Node.js server that gives the same answers, and lone voters;
 * 2. daemons of 48e3addb with the requests of its client, at a quarter of the rate, and lone voters again;
 * 3. a twentieth of the rate with TLS and all files that Chromium loads for a vote, and the bare server again.
 *    `crowd-tls` measures only this.
 *
 * `crowd-overload` offers `--rate`, and then three times as much.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import type { Crowd } from '../../apps/cli/load/crowd.ts'
import { Device, type Reply } from '../../apps/cli/load/device.ts'
import { PageVisit } from '../../apps/cli/load/page-visit.ts'
import { ballotsNeeded } from '../../apps/cli/load/run.ts'
import { startChromium } from '../browser/chromium.ts'
import { wholeRelease } from '../support/releases/released.ts'
import type { BarePlan } from './crowd/bare-server.ts'
import { requestsOfVote } from './crowd/browser.ts'
import { voteAsReleased } from './crowd/released-client.ts'
import {
  type CostedCrowd,
  costedCrowd,
  deviceOf,
  type Servers,
  type Serving,
  TLS_FILES,
  withServedPages,
} from './crowd/served.ts'
import { type Daemons, residentMemory } from './daemons.ts'
import { withKeptNetwork } from './kept-network.ts'
import type { Options, Report } from './report.ts'

const VERSION = 4
/** Seconds in which V8 compiles the daemons' code, at half of the rate. */
const WARM_UP_S = 90
/** Seconds at the whole rate before the measurement, until blocks have their size. */
const LEAD_S = 3
/** How long the shorter measurements last. */
const SHORT_S = 15
/** Voters who come one after the other to an idle network. */
const LONE = { rate: 1, seconds: SHORT_S, warmUp: LEAD_S } as const
/** Connections over which a browser loads files. */
const CONNECTIONS = 6

type Vote = Crowd['vote']
type Due = Pick<Options, 'rate' | 'seconds'>

const voteByPage: Vote = (device, site, ballot) => new PageVisit(device, site).vote(ballot)

/** Prints `crowd.*` and `crowd.tls.*`. */
export async function run(report: Report, { rate, seconds }: Options): Promise<void> {
  const released = wholeRelease('48e3addb')
  const less = { rate: Math.ceil(rate / 4), seconds: Math.min(seconds, SHORT_S) }
  const [own, bare, lone, memory] = await onNewDaemons(
    { rate, seconds },
    {},
    async (servers, { pids }) =>
      [
        await measure(servers, voteByPage, { rate, seconds }),
        await measureBare(servers, voteByPage, { ...less, rate }),
        await costedCrowd(servers, voteByPage, LONE),
        Math.max(...(await Promise.all(pids.map(residentMemory))).map(({ peak }) => peak)),
      ] as const,
  )
  const [old, oldLone] = await onNewDaemons(
    less,
    { program: [process.execPath, released] },
    async (servers) =>
      [
        await measure(servers, voteAsReleased, less),
        await costedCrowd(servers, voteAsReleased, LONE),
      ] as const,
  )
  const beside = (value: number) => ({ against: ['48e3addb', value] as const })
  report('crowd.rate', own.receiptsPerSecond, 'a second', {
    ...beside(old.receiptsPerSecond),
    note: `of ${rate} and ${less.rate} that were due`,
  })
  report('crowd.p95', own.fromDue.p95 ?? Number.NaN, 'ms', beside(old.fromDue.p95 ?? Number.NaN))
  report('crowd.requests', own.requestsPerVoter, 'a voter', beside(old.requestsPerVoter))
  report('crowd.cpu', own.serversMs, 'ms', {
    ...beside(old.serversMs),
    note: 'for a voter, all four daemons',
  })
  report('crowd.cpu', own.serversMs, 'ms', {
    against: ['a bare server', bare.serversMs],
    note: `imitating a voter took ${own.ownMs.toFixed(2)} ms`,
  })
  report('crowd.memory', memory, 'MB', { note: 'the highest peak of a daemon' })
  report('crowd.lone', lone.fromDue.p50 ?? Number.NaN, 'ms', {
    ...beside(oldLone.fromDue.p50 ?? Number.NaN),
    note: "from a lone voter's first request to the receipt, p50",
  })
  reportFailed(report, 'crowd', own)
  await runWithTls(report, { rate, seconds })
}

/** Prints `crowd.tls.*`. */
export async function runWithTls(report: Report, { rate, seconds }: Due): Promise<void> {
  const less = { rate: Math.ceil(rate / 20), seconds: Math.min(seconds, SHORT_S) }
  await onNewDaemons(less, { hasTls: true }, async (servers, { network }) => {
    const browser = await startChromium()
    const requests = await requestsOfVote(browser, servers.nodes[0]!, network.uuid, network.code).finally(
      () => browser.close(),
    )
    const files = requests.flatMap(({ path, body }) => (body === undefined ? [path] : []))
    const whole = await measure(servers, withFiles(files), less, 2 * SHORT_S)
    const { serversMs } = await measureBare(servers, withFiles(files), less)
    report('crowd.tls.cpu', whole.serversMs, 'ms', {
      against: ['a bare server', serversMs],
      note: `with ${files.length} files; ${whole.receiptsPerSecond.toFixed(0)} a second of ${less.rate} that were due`,
    })
    reportFailed(report, 'crowd.tls', whole)
  })
}

/** Prints `crowd-overload.*`. */
export async function runOverload(report: Report, { rate, seconds }: Options): Promise<void> {
  await onNewDaemons({ rate, seconds: 3 * (seconds + LEAD_S) + SHORT_S }, {}, async (servers) => {
    const calm = await measure(servers, voteByPage, { rate, seconds: SHORT_S })
    const over = await costedCrowd(servers, voteByPage, { rate: 3 * rate, seconds, warmUp: LEAD_S })
    report('crowd-overload.rate', over.receiptsPerSecond, 'a second', {
      against: ['without overload', calm.receiptsPerSecond],
      note: `of ${3 * rate} that were due; imitating a voter took ${over.ownMs.toFixed(2)} ms`,
    })
    report('crowd-overload.requests', over.requestsPerVoter, 'a voter', {
      against: ['without overload', calm.requestsPerVoter],
    })
    report('crowd-overload.wait', over.fromDue.max ?? Number.NaN, 'ms', {
      note: 'the longest, until the receipt',
    })
    reportFailed(report, 'crowd-overload', over)
  })
}

function reportFailed(report: Report, bench: string, { voters, receipts, failed }: CostedCrowd): void {
  const codes = Object.entries(failed).map(([code, count]) => `; ${count} ${code}`)
  report(`${bench}.failed`, voters - receipts, 'voters', { note: `of ${voters}${codes.join('')}` })
}

/** Starts four daemons that have enough ballots for this load and its warm-up. */
function onNewDaemons<T>(
  { rate, seconds }: Due,
  serving: Serving,
  use: (servers: Servers, daemons: Daemons) => Promise<T>,
): Promise<T> {
  const ballots = (rate + 1) * (WARM_UP_S / 2 + LEAD_S + seconds) + ballotsNeeded(LONE) + 1
  return withKeptNetwork(ballots, (network, all) => withServedPages(network, all, serving, use), VERSION)
}

async function measure(servers: Servers, vote: Vote, due: Due, warmUpS = WARM_UP_S): Promise<CostedCrowd> {
  await costedCrowd(servers, vote, { rate: Math.ceil(due.rate / 2), seconds: warmUpS, warmUp: 0 })
  return costedCrowd(servers, vote, { ...due, warmUp: LEAD_S })
}

/** Lets one more voter vote, and then measures a bare server that repeats the answers. */
async function measureBare(servers: Servers, vote: Vote, due: Due): Promise<CostedCrowd> {
  const device = new NotingDevice(deviceOf(0))
  const [ballot] = servers.take(1)
  await vote(device, servers, ballot!)
  device.close()
  const { protocol } = servers.nodes[0]!
  const tls = protocol === 'https:' ? TLS_FILES : undefined
  const program = fileURLToPath(new URL('crowd/bare-server.ts', import.meta.url))
  const child = fork(program, { serialization: 'advanced' })
  try {
    child.send({ servers: servers.nodes.length, answers: device.answers, tls } satisfies BarePlan)
    const [ports] = (await once(child, 'message')) as [readonly number[]]
    const nodes = ports.map((port) => new URL(`${protocol}//127.0.0.1:${port}/`))
    const take = (length: number) => Array.from({ length }, () => ballot!)
    return await measure({ ...servers, nodes, pids: [child.pid!], take }, vote, due, LEAD_S)
  } finally {
    child.kill()
  }
}

class NotingDevice extends Device {
  readonly answers = new Map<string, Uint8Array>()

  override async send(node: URL, path: string, body?: Uint8Array): Promise<Reply> {
    const reply = await super.send(node, path, body)
    this.answers.set(path, reply.body)
    return reply
  }
}

/** Returns a voter who first loads the page, and then its other files over several connections. */
function withFiles([page = '', ...others]: readonly string[]): Vote {
  return async (device, site, ballot) => {
    const left = [...others]
    const load = async (path: string): Promise<boolean> =>
      (await device.send(site.nodes[0]!, path)).status === 200
    const loadRest = async (): Promise<boolean> =>
      left.length === 0 || ((await load(left.shift()!)) && loadRest())
    const isLoaded =
      (await load(page)) && (await Promise.all(Array.from({ length: CONNECTIONS }, loadRest))).every(Boolean)
    return isLoaded ? voteByPage(device, site, ballot) : 'file-missing'
  }
}
