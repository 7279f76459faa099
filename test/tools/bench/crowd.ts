/**
 * Separate voters who come at a fixed rate (`--rate`) for `--seconds`, after a warm-up. Each has an IP address
 * and connections of its own, and makes the requests of the voters' page with a prepared ballot
 * (`apps/cli/load/page-session.ts`). The four daemons share this machine with the imitated voters. The election
 * has one yes-or-no question. There is no TLS and no file; `visit.ts` measures those.
 *
 * - `crowd` measures this build and the release in turn, each for `--rounds` periods that together last
 *   `--seconds`. Then it measures a bare Node.js server that gives the same answers.
 * - `crowd-peak` finds each build's highest rate with p95 under a second and no failed voter, on new daemons in each
 *   round. It begins at `--rate`, goes up or down in ever smaller steps, and measures each rate for `--seconds`.
 * - `crowd-trickle` measures a few voters a second and then lone voters, on new daemons in each round.
 * - `crowd-overload` offers `--rate`, and then three times as much.
 */
import type { CrowdOptions } from '../../../apps/cli/load/crowd.ts'
import { PageSession } from '../../../apps/cli/load/page-session.ts'
import { ballotsNeeded } from '../../../apps/cli/load/run.ts'
import { alternate, createComparer } from './builds.ts'
import { recordResponses } from './crowd/bare.ts'
import { type CostedCrowd, costedCrowd, onNewDaemons, reportFailed, type Servers } from './crowd/served.ts'
import { residentMemory } from './daemons.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

/** Seconds at the whole rate before the measurement, until blocks have their size. */
const LEAD_S = 3
/** Voters who come one after the other to an idle network, out of step with its heartbeat. */
const LONE = { rate: 0.6, seconds: 15, warmUp: 5 } as const
/** The factors by which `crowd-peak` changes the rate. They reach from 0.53 to 1.87 times the first rate. */
const PEAK_STEPS = [1.4, 1.18, 1.09, 1.04] as const
const PEAK_P95_MS = 1000
const PEAK_WARM_UP_S = 25

type Due = Pick<BenchOptions, 'rate' | 'seconds'>

const voteByPage: CrowdOptions['vote'] = (device, site, ballot) => new PageSession(device, site).vote(ballot)

/** Prints `crowd.*`. */
export async function run(report: BenchReporter, { rate, seconds, rounds }: BenchOptions): Promise<void> {
  const warmUp = warmUpOf({ rate, seconds })
  const period = { rate, seconds: Math.ceil(seconds / rounds), warmUp: LEAD_S }
  const ballots = 1 + ballotsNeeded(warmUp) + rounds * ballotsNeeded(period)
  const [crowds, withBare, memory] = await onNewDaemons(ballots, { build: 'own' }, (own) =>
    onNewDaemons(ballots, { build: 'released' }, async (released) => {
      const withBare = await recordResponses(own, voteByPage)
      for (const servers of [own, released]) await costedCrowd(servers, voteByPage, warmUp)
      const crowds = await alternate(rounds, (build) =>
        costedCrowd({ own, released }[build], voteByPage, period),
      )
      return [crowds, withBare, await Promise.all(own.pids.map(residentMemory))] as const
    }),
  )
  const bare = await withBare((servers) => measure(servers, { rate, seconds: LEAD_S }))

  const compare = createComparer(report, 'crowd', crowds)
  compare.rate(rate, (crowd) => crowd.receiptsPerSecond)
  compare.figure('p95', 'ms', (crowd) => crowd.fromDue.p95)
  compare.figure('requests', 'a voter', (crowd) => crowd.requestsPerVoter)
  compare.figure('cpu', 'ms', (crowd) => crowd.serversMs, 'for a voter, all four daemons')
  report('crowd.cpu', median(crowds.own.map((crowd) => crowd.serversMs)), 'ms', {
    against: ['a bare server', bare.serversMs],
    note: `imitating a voter took ${median(crowds.own.map((crowd) => crowd.ownMs)).toFixed(2)} ms`,
  })
  report('crowd.memory', Math.max(...memory.map(({ peak }) => peak)), 'MB', {
    note: 'the highest peak of a daemon',
  })
  reportFailed(report, 'crowd', crowds.own)
}

/** Prints `crowd-peak.*`. */
export async function runPeak(report: BenchReporter, { rate, seconds, rounds }: BenchOptions): Promise<void> {
  const warmUp = { rate: Math.ceil(0.7 * rate), seconds: PEAK_WARM_UP_S, warmUp: 0 }
  const highestRate = Math.ceil(PEAK_STEPS.reduce((product, step) => product * step, rate))
  const ballots =
    ballotsNeeded(warmUp) +
    (PEAK_STEPS.length + 1) * ballotsNeeded({ rate: highestRate, seconds, warmUp: LEAD_S })
  const peaks = await alternate(rounds, (build) =>
    onNewDaemons(ballots, { build }, async (servers) => {
      await costedCrowd(servers, voteByPage, warmUp)
      return findPeak(servers, { rate, seconds })
    }),
  )

  const compare = createComparer(report, 'crowd-peak', peaks)
  compare.figure(
    'rate',
    'a second',
    (peak) => peak?.rate ?? 0,
    `from ${rate}; at most ${highestRate} were tried`,
  )
  compare.figure('p95', 'ms', (peak) => peak?.fromDue.p95 ?? null)
  compare.figure('cpu', 'ms', (peak) => peak?.serversMs ?? null, 'for a voter, all four daemons')
}

/** Returns the fastest crowd that was served in time, if there was one. */
async function findPeak(servers: Servers, { rate, seconds }: Due): Promise<(CostedCrowd & Due) | undefined> {
  let peak: (CostedCrowd & Due) | undefined
  for (const step of [...PEAK_STEPS, 1]) {
    const crowd = await costedCrowd(servers, voteByPage, { rate, seconds, warmUp: LEAD_S })
    const p95 = crowd.fromDue.p95 ?? Number.POSITIVE_INFINITY
    progress(`p95 ${Math.round(p95)} ms; ${crowd.serversMs.toFixed(2)} ms of processor time for a voter`)

    const isServed = p95 < PEAK_P95_MS && crowd.receipts === crowd.voters
    if (isServed) peak = { ...crowd, rate }
    rate = Math.floor(isServed ? rate * step : rate / step)
  }
  return peak
}

/** Prints `crowd-trickle.*`. */
export async function runTrickle(
  report: BenchReporter,
  { rate, seconds, rounds }: BenchOptions,
): Promise<void> {
  const due = { rate, seconds, warmUp: 0 }
  const warmUp = { ...due, seconds: Math.ceil(seconds / 2) }
  const ballots = ballotsNeeded(warmUp) + ballotsNeeded(due) + ballotsNeeded(LONE)
  const results = await alternate(rounds, (build) =>
    onNewDaemons(ballots, { build }, async (servers) => {
      await costedCrowd(servers, voteByPage, warmUp)
      const few = await costedCrowd(servers, voteByPage, due)
      return { few, lone: await costedCrowd(servers, voteByPage, LONE) }
    }),
  )

  const compare = createComparer(report, 'crowd-trickle', results)
  compare.figure('cpu', 'ms', ({ few }) => few.serversMs, 'for a voter, all four daemons')
  compare.figure('p95', 'ms', ({ few }) => few.fromDue.p95)
  compare.figure(
    'lone',
    'ms',
    ({ lone }) => lone.fromDue.p50,
    "from a lone voter's first request to the receipt, p50",
  )
  reportFailed(
    report,
    'crowd-trickle',
    results.own.map(({ few }) => few),
  )
}

/** Prints `crowd-overload.*`. */
export async function runOverload(report: BenchReporter, { rate, seconds }: BenchOptions): Promise<void> {
  const overload = { rate: 3 * rate, seconds, warmUp: LEAD_S }
  await onNewDaemons(
    ballotsOf({ rate, seconds }) + ballotsNeeded(overload),
    { build: 'own' },
    async (servers) => {
      const calm = await measure(servers, { rate, seconds })
      const over = await costedCrowd(servers, voteByPage, overload)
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
      reportFailed(report, 'crowd-overload', [over])
    },
  )
}

/** Returns the load under which V8 compiles the daemons' code. */
function warmUpOf({ rate, seconds }: Due) {
  return { rate: Math.ceil(rate / 2), seconds: Math.ceil(1.5 * seconds), warmUp: 0 }
}

function ballotsOf(due: Due): number {
  return ballotsNeeded(warmUpOf(due)) + ballotsNeeded({ ...due, warmUp: LEAD_S })
}

async function measure(servers: Servers, { rate, seconds }: Due): Promise<CostedCrowd> {
  await costedCrowd(servers, voteByPage, warmUpOf({ rate, seconds }))
  return costedCrowd(servers, voteByPage, { rate, seconds, warmUp: LEAD_S })
}
