/**
 * `npm run bench -- wan --delay 100 --lone 20 --rates 1000`: a network whose validators are far apart.
 *
 * Each validator is a process on a host of its own (`hosts.ts`). One network serves all measurements of a
 * run, one after the other.
 */
import { resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { withNetwork } from '../made-network.ts'
import { type BenchReporter, createReport, progress } from '../report.ts'
import { measureElection } from './election.ts'
import { Hosts, missingForHosts } from './hosts.ts'
import { ballotsOfCut, measureChange, measureCut } from './links.ts'
import { measureLone, measureRate, measureTransfer, measureVotes } from './measure.ts'
import { parseWanOptions, type WanOptions } from './options.ts'
import { HTTP, PORT, type WanSite, withSite } from './site.ts'

/** Until the validators have found each other. */
const START_MS = 5000

/** Runs the measurements that the command line names. */
export async function run(words: readonly string[]): Promise<void> {
  const options = parseWanOptions(words)
  const missing = missingForHosts()
  if (missing !== undefined) return fail(missing)
  const report = createReport(options.json)
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
  const { validators, prefix, out } = options
  const hosts = await Hosts.create({ prefix, count: validators + 1 })
  try {
    const placeOf = (node: number) => ({
      address: `/ip4/${hosts.ip(node)}/tcp/${PORT}`,
      settings: { listen: [`/ip4/0.0.0.0/tcp/${PORT}`], httpListen: HTTP, logLevel: 'info' as const },
    })
    const plan = { validators, placeOf, spare: Math.max(1, ballotsNeededFor(options)) }
    // Before the validators connect: connections keep some settings of their beginning, such as the
    // congestion control.
    for (const setting of options.sysctl)
      if (!hosts.sysctl(setting)) return fail(`the kernel refuses --sysctl ${setting} on these hosts`)
    await hosts.setWay(options)
    hosts.setLoss(options.loss)
    if (options.dialsOnly !== undefined) hosts.refuseDials(options.dialsOnly)
    progress(`a network with ${plan.spare} ballots`)
    await withNetwork({ ...plan, ...(out !== undefined && { directory: resolve(out) }) }, (network) =>
      withSite(hosts, network, async (site) => {
        await wait(START_MS)
        report('wan.ping', await hosts.roundTrip(1, 2), 'ms', { note: 'there and back' })
        await measure(report, site, options)
      }),
    )
  } finally {
    hosts.remove()
  }
}

function fail(why: string): void {
  progress(`error: ${why}`)
  process.exitCode = 2
}

async function measure(report: BenchReporter, site: WanSite, options: WanOptions): Promise<void> {
  const { lone, votes, rates, seconds, warmUp, election, cut, cutSeconds, delay } = options
  let skip = lone
  if (options.transfer > 0) await measureTransfer(report, site, options.transfer)
  if (lone > 0) await measureLone(report, site, lone, delay)
  if (votes > 0) await measureVotes(report, site, votes, delay)
  for (const rate of rates) {
    const isKeptUp = await measureRate(report, site, { rate, seconds, warmUp, skip })
    skip += Math.ceil(rate * (warmUp + seconds))
    if (!isKeptUp) break
  }
  if (election !== undefined) await measureElection(report, site, election)
  if (cut !== undefined) await measureCut(report, site, cut, { seconds: cutSeconds, skip })
  if (options.dialsOnly !== undefined) await measureChange(report, site, 'dials-only', options.dialsOnly)
  if (options.newAddress !== undefined) await measureChange(report, site, 'new-address', options.newAddress)
}

function ballotsNeededFor({ lone, rates, warmUp, seconds, cut, cutSeconds }: WanOptions): number {
  const casting = rates.reduce((sum, rate) => sum + Math.ceil(rate * (warmUp + seconds)), 0)
  return lone + casting + (cut === undefined ? 0 : ballotsOfCut(cutSeconds))
}
