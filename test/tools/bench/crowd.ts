/**
 * Separate voters who come at a fixed rate (`--rate`) for `--seconds`, after a warm-up. Each has an IP address
 * and connections of its own, and makes the requests of the voters' page with a prepared ballot
 * (`apps/cli/load/page-session.ts`). The four daemons share this machine with the imitated voters. The election
 * has one yes-or-no question. There is no TLS and no file; `visit.ts` measures those.
 *
 * - `crowd` measures this build, a bare Node.js server that gives the same answers, and release 0.6.
 *   The two builds alternate, because a shared machine's speed changes within a minute.
 * - `crowd-trickle` measures a few voters a second and then lone voters, in this build and release 0.6.
 * - `crowd-overload` offers `--rate`, and then three times as much.
 */
import type { CrowdOptions } from '../../../apps/cli/load/crowd.ts'
import { PageSession } from '../../../apps/cli/load/page-session.ts'
import { ballotsNeeded } from '../../../apps/cli/load/run.ts'
import { recordResponses } from './crowd/bare.ts'
import { type CostedCrowd, costedCrowd, onNewDaemons, RELEASE, type Servers } from './crowd/served.ts'
import { residentMemory } from './daemons.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'

/** Seconds at the whole rate before the measurement, until blocks have their size. */
const LEAD_S = 3
/** The number of periods into which `crowd` divides each build's seconds. It prints their medians. */
const PERIODS = 3
/** Voters who come one after the other to an idle network, out of step with its heartbeat. */
const LONE = { rate: 0.6, seconds: 15, warmUp: 5 } as const

type Due = Pick<BenchOptions, 'rate' | 'seconds'>

const voteByPage: CrowdOptions['vote'] = (device, site, ballot) => new PageSession(device, site).vote(ballot)
const beside = (value: number | null) => ({ against: [RELEASE, value ?? Number.NaN] as const })

/** Prints `crowd.*`. */
export async function run(report: BenchReporter, due: Due): Promise<void> {
  const period = { rate: due.rate, seconds: Math.ceil(due.seconds / PERIODS), warmUp: LEAD_S }
  const ballots = 1 + ballotsNeeded(warmUpOf(due)) + PERIODS * ballotsNeeded(period)
  const [own, old]: [CostedCrowd[], CostedCrowd[]] = [[], []]
  const [withBare, memory] = await onNewDaemons(ballots, { build: 'own' }, (servers) =>
    onNewDaemons(ballots, { build: 'released' }, async (released) => {
      const withBare = await recordResponses(servers, voteByPage)
      for (const one of [servers, released]) await costedCrowd(one, voteByPage, warmUpOf(due))
      while (own.length < PERIODS) {
        own.push(await costedCrowd(servers, voteByPage, period))
        old.push(await costedCrowd(released, voteByPage, period))
      }
      return [withBare, await Promise.all(servers.pids.map(residentMemory))] as const
    }),
  )
  const bare = await withBare((servers) => measure(servers, { rate: due.rate, seconds: LEAD_S }))
  const compare = (name: string, unit: string, figure: (crowd: CostedCrowd) => number, note = ''): void =>
    report(`crowd.${name}`, median(own.map(figure)), unit, { ...beside(median(old.map(figure))), note })
  compare('rate', 'a second', (one) => one.receiptsPerSecond, `of ${due.rate} that were due`)
  compare('p95', 'ms', (one) => one.fromDue.p95 ?? Number.NaN)
  compare('requests', 'a voter', (one) => one.requestsPerVoter)
  compare('cpu', 'ms', (one) => one.serversMs, 'for a voter, all four daemons')
  report('crowd.cpu', median(own.map((one) => one.serversMs)), 'ms', {
    against: ['a bare server', bare.serversMs],
    note: `imitating a voter took ${median(own.map((one) => one.ownMs)).toFixed(2)} ms`,
  })
  report('crowd.memory', Math.max(...memory.map(({ peak }) => peak)), 'MB', {
    note: 'the highest peak of a daemon',
  })
  for (const one of own) reportFailed(report, 'crowd', one)
}

/** Prints `crowd-trickle.*`. */
export async function runTrickle(report: BenchReporter, { rate, seconds }: Due): Promise<void> {
  const due = { rate, seconds, warmUp: 0 }
  const warmUp = { ...due, seconds: Math.ceil(seconds / 2) }
  const measureOn = (build: 'own' | 'released') =>
    onNewDaemons(
      ballotsNeeded(warmUp) + ballotsNeeded(due) + ballotsNeeded(LONE),
      { build },
      async (servers) => {
        await costedCrowd(servers, voteByPage, warmUp)
        return [
          await costedCrowd(servers, voteByPage, due),
          await costedCrowd(servers, voteByPage, LONE),
        ] as const
      },
    )
  const [own, lone] = await measureOn('own')
  const [old, oldLone] = await measureOn('released')
  report('crowd-trickle.cpu', own.serversMs, 'ms', {
    ...beside(old.serversMs),
    note: 'for a voter, all four daemons',
  })
  report('crowd-trickle.p95', own.fromDue.p95 ?? Number.NaN, 'ms', beside(old.fromDue.p95))
  report('crowd-trickle.lone', lone.fromDue.p50 ?? Number.NaN, 'ms', {
    ...beside(oldLone.fromDue.p50),
    note: "from a lone voter's first request to the receipt, p50",
  })
  reportFailed(report, 'crowd-trickle', own)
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
      reportFailed(report, 'crowd-overload', over)
    },
  )
}

function reportFailed(report: BenchReporter, bench: string, { voters, receipts, failed }: CostedCrowd): void {
  const codes = Object.entries(failed).map(([code, count]) => `; ${count} ${code}`)
  report(`${bench}.failed`, voters - receipts, 'voters', { note: `of ${voters}${codes.join('')}` })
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
