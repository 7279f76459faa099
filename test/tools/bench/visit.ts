/**
 * Voters' whole visits, at a fixed rate (`--rate`). Each voter has an IP address of its own and an empty cache,
 * makes full handshakes of TLS, loads the files that Chromium has loaded from the same daemons, reads each of
 * five screens for `--reading` seconds, and casts a prepared yes-or-no ballot. The four daemons run the release's
 * protocol, and share this machine with the imitated voters. They get no warm-up, and have been idle for
 * `--idle` seconds. The measured `--seconds` begin when the first voter leaves.
 *
 * `visit` measures this build and the release, each with its own page and on new daemons in each round. Then it
 * measures a bare HTTP/2 server that gives this build's answers. `visit-own` leaves out the release.
 *
 * `visit-open` measures the daemons' memory while `--voters` have the page open.
 */
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { alternate, type Build, createComparer } from './builds.ts'
import { recordResponses } from './crowd/bare.ts'
import { requestsOfVote, startTrustingChromium } from './crowd/browser.ts'
import { onNewDaemons, type Servers } from './crowd/served.ts'
import {
  ballotsOf,
  type MeasuredVisits,
  measureOpenPages,
  measureVisits,
  type OpenPages,
} from './crowd/visits.ts'
import { filesIn, type PageFiles, wholeVisit } from './crowd/whole-visit.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

/** The bare server is measured after 17 seconds under load, when V8 has compiled its code. */
const BARE = { reading: 3, seconds: 10 } as const

/** Prints `visit.*`. */
export async function run(report: BenchReporter, options: BenchOptions): Promise<void> {
  const results = await alternate(options.rounds, (build) => measureBuild(build, options))
  const compare = createComparer(report, 'visit', results)
  compare.rate(options.rate, ({ visits }) => visits.rate)
  compare.figure('cpu', 'ms', ({ visits }) => visits.serversMs)
  compare.figure('p95', 'ms', ({ visits }) => visits.castMs)
  compare.figure('memory', 'MB', ({ visits }) => visits.memory)

  const byCost = results.own.toSorted((a, b) => a.visits.serversMs - b.visits.serversMs)
  for (const middle of byCost.splice(Math.floor(byCost.length / 2), 1))
    await reportOwn(report, middle, options)
}

export async function runOwn(report: BenchReporter, options: BenchOptions): Promise<void> {
  await reportOwn(report, await measureBuild('own', options), options)
}

interface MeasuredBuild {
  readonly visits: MeasuredVisits
  /** Measures a bare server that gives the same answers. */
  readonly measureBare: () => Promise<MeasuredVisits>
}

function measureBuild(build: Build, options: BenchOptions): Promise<MeasuredBuild> {
  return withPage(ballotsOf(options), build, async (servers, files) => {
    const withBare = await recordResponses(servers, (...voter) =>
      wholeVisit(...voter, { files, readingMs: 0 }),
    )
    await sleep(1000 * options.idle)
    return {
      visits: await measureVisits(servers, files, options),
      measureBare: () => withBare((bare) => measureVisits(bare, files, { ...options, ...BARE })),
    }
  })
}

async function reportOwn(
  report: BenchReporter,
  { visits, measureBare }: MeasuredBuild,
  options: BenchOptions,
): Promise<void> {
  reportVisits(report, 'visit', visits, options)
  report('visit.cpu', visits.serversMs, 'ms', { against: ['a bare server', (await measureBare()).serversMs] })
}

export async function runOpen(report: BenchReporter, { rate, voters }: BenchOptions): Promise<void> {
  const open = await withPage(1, 'own', (servers, files) => measureOpenPages(servers, files, rate, voters))
  reportMemory(report, 'visit.open', open)
}

/** Starts daemons with TLS, and votes once in Chromium to learn the files of their page. */
function withPage<T>(
  ballots: number,
  build: Build,
  use: (servers: Servers, files: PageFiles) => Promise<T>,
): Promise<T> {
  return onNewDaemons(ballots + 1, { build, hasTls: true }, async (servers, { network }) => {
    const browser = await startTrustingChromium()
    const requests = await requestsOfVote(browser, servers.nodes[0]!, network.uuid, network.code).finally(
      () => browser.close(),
    )
    progress(
      `Chromium has voted with ${requests.length} requests; the daemons run on Node.js ${process.version}`,
    )
    return use(servers, filesIn(requests))
  })
}

function reportVisits(
  report: BenchReporter,
  bench: string,
  visits: MeasuredVisits,
  { rate }: BenchOptions,
): void {
  const { serversMs, votersMs, failed } = visits
  const share = (ms: number): string =>
    `${Math.round((ms * visits.rate) / 10 / availableParallelism())}% of the cores`
  report(`${bench}.rate`, visits.rate, 'a second', { note: `of ${rate} that were due` })
  report(`${bench}.cpu`, serversMs, 'ms', { note: `for a visit, all four daemons; ${share(serversMs)}` })
  report(`${bench}.imitation`, votersMs, 'ms', { note: `for an imitated voter; ${share(votersMs)}` })
  report(`${bench}.p95`, visits.castMs, 'ms', { note: 'from "Cast" to the receipt' })
  report(`${bench}.opening`, visits.openingMs, 'ms', { note: 'from the arrival to the first screen, p95' })
  report(`${bench}.connections`, visits.connections, 'a visit')
  report(`${bench}.requests`, visits.requests, 'a visit', {
    note: `${Math.round(visits.bytes / 1000)} kB of HTTP`,
  })
  reportMemory(report, bench, visits)
  report(`${bench}.failed`, failed.length, 'voters', { note: [...new Set(failed)].join(', ') })
}

function reportMemory(
  report: BenchReporter,
  bench: string,
  { memory, pages, openConnections }: OpenPages,
): void {
  report(`${bench}.memory`, memory, 'MB', {
    note: `the highest peak of a daemon; ${pages} open pages have ${openConnections} connections`,
  })
}
