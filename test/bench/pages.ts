/**
 * Browsers that visit the web pages of one validator all at once, while people vote. Each loads the page over
 * a connection of its own, asks what the page asks, and then asks twice every five seconds whether its ballot
 * counts and how the election stands. The browsers are imitated by a thread of this process, and come from
 * four addresses.
 *
 * Four daemons share this machine with the browsers. Ballots are cast at the same rate before and during the
 * visit, so the difference is what the browsers cost, including some time of the processor for imitating
 * them.
 */
import { appendFile, readdir, readFile } from 'node:fs/promises'
import { getPriority } from 'node:os'
import { join } from 'node:path'
import { percentile } from '../../apps/cli/load/recorder.ts'
import { freePorts } from '../../apps/cli/ports.ts'
import { startThread } from '../../node/system/threads/start-thread.ts'
import { THREAD_NICENESS } from '../../node/web/limits.ts'
import { cast, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'
import type { VisitPlan, VoterVisit } from './visitors.ts'

const VALIDATORS = 4

/** Prints `pages.finality.*`, `.loaded.*`, `.answer.*`, `.agreement`, `.cpu`, `.busy` and `.failed`. */
export async function run(report: BenchReporter, { voters, rate, seconds }: BenchOptions): Promise<void> {
  const ballots = 2 * rate * seconds
  await withNetwork({ validators: VALIDATORS, spare: ballots }, async (network) => {
    const [port] = await freePorts(1)
    const pages = { listen: `127.0.0.1:${port}`, hosts: [] }
    await appendFile(join(network.nodes[0]!.home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
    await withDaemons(network, async (daemons) => {
      const load = { rate, warmUp: 0, seconds }
      const [pid = 0] = daemons.pids
      const used = [await threadsOf(pid)]
      progress(`${rate} ballots a second, without browsers`)
      const before = await cast(daemons, { ...load, ballots: network.spare.slice(0, ballots / 2) })
      used.push(await threadsOf(pid))
      progress(`the same with ${voters} browsers`)
      const plan: VisitPlan = {
        url: `http://${pages.listen}/`,
        network: network.trust.networkId,
        uuid: network.uuid,
        browsers: voters,
        seconds,
      }
      const visiting = visits(plan)
      const during = await cast(daemons, { ...load, ballots: network.spare.slice(ballots / 2) })
      const all = await visiting
      used.push(await threadsOf(pid))
      const note = `${voters} browsers at once, ${rate} ballots a second`
      for (const name of ['p50', 'p95', 'max'] as const)
        report(`pages.finality.${name}`, during.window.fromDue[name] ?? Number.NaN, 'ms', {
          against: ['without browsers', before.window.fromDue[name] ?? Number.NaN],
          note,
        })
      tell(
        report,
        'pages.loaded',
        all.map(({ loadedMs }) => loadedMs),
        'until the page and its questions were answered',
      )
      tell(
        report,
        'pages.answer',
        all.flatMap(({ answersMs }) => answersMs),
        'for each later question',
      )
      const [start, middle, end] = used as [Threads, Threads, Threads]
      const share = (from: Threads, to: Threads): number => (100 * (to.main - from.main)) / (to.at - from.at)
      report('pages.agreement', share(middle, end), '% of a core', {
        against: ['without browsers', share(start, middle)],
        note: 'on the main thread of the visited daemon',
      })
      report('pages.cpu', (end.pages - middle.pages) / voters, 'ms', {
        note: 'of a core on the thread of the pages, for each browser',
      })
      const sum = (count: (visit: VoterVisit) => number): number =>
        all.reduce((total, one) => total + count(one), 0)
      const requests = sum((one) => one.requests)
      report(
        'pages.busy',
        sum((one) => one.busy),
        'requests',
        { note: `of ${requests}, told to ask another node` },
      )
      report(
        'pages.failed',
        sum((one) => one.failed),
        'requests',
        { note: `of ${requests}` },
      )
    })
  })
}

function tell(report: BenchReporter, bench: string, times: readonly number[], note: string): void {
  for (const [name, share] of [
    ['p50', 0.5],
    ['p95', 0.95],
    ['max', 1],
  ] as const)
    report(`${bench}.${name}`, percentile(times, share), 'ms', { note })
}

/** Runs the browsers on a thread, because this one reads when ballots are final. */
function visits(plan: VisitPlan): Promise<readonly VoterVisit[]> {
  const thread = startThread('visitors', import.meta.url, plan)
  return new Promise((resolve, reject) => {
    thread.once('message', resolve)
    thread.once('error', reject)
  })
}

/** Milliseconds of a core that threads of a daemon have used. */
interface Threads {
  /** When it was read. */
  readonly at: number
  readonly main: number
  readonly pages: number
}

/**
 * Reads from Linux what the main thread and that of the pages have used. The latter is the only one with its
 * nice value.
 */
async function threadsOf(pid: number): Promise<Threads> {
  const used = { at: performance.now(), main: 0, pages: 0 }
  for (const thread of await readdir(`/proc/${pid}/task`)) {
    const stat = await readFile(`/proc/${pid}/task/${thread}/stat`, 'utf8').catch(() => '')
    // The fields after the name, from field 3 on: utime and stime are 14 and 15, and the nice value is 19.
    const fields = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number)
    const ms = TICK_MS * ((fields[11] ?? 0) + (fields[12] ?? 0))
    if (Number(thread) === pid) used.main += ms
    else if (fields[16] === THREAD_NICENESS + getPriority()) used.pages += ms
  }
  return used
}

/** Length of a clock tick in /proc, on every machine on which Node.js runs. */
const TICK_MS = 10
