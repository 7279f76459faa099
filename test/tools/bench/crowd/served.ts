/** Four daemons that serve the pages, and what crowds of voters cost them. */
import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { BallotList } from '../../../../apps/cli/load/ballot-file.ts'
import {
  type CrowdOptions,
  type CrowdOutcome,
  prepareBallot,
  runCrowd,
} from '../../../../apps/cli/load/crowd.ts'
import type { LoadSite, ReadyBallot } from '../../../../apps/cli/load/page-session.ts'
import { ballotsNeeded } from '../../../../apps/cli/load/run.ts'
import { findFreePorts } from '../../../../apps/cli/ports.ts'
import { electionOf } from '../../../../core/ledger/record/belenios-election.ts'
import { RELEASED_VERSION } from '../../../support/releases/released.ts'
import { type Build, programOf } from '../builds.ts'
import { withCachedNetwork } from '../cached-network.ts'
import { type BenchDaemons, costsOf, PSEPHOS, withDaemons } from '../daemons.ts'
import type { MadeNetwork } from '../made-network.ts'
import { type BenchReporter, progress } from '../report.ts'
import { deviceOf, TLS_FILES } from './devices.ts'

/** How long voters may wait after the last one has come: as long as the page does. */
const SETTLE_S = 600

/** Processes that answer voters. */
export interface Servers extends LoadSite {
  readonly pids: readonly number[]
  /** Returns the next ballots that are not cast yet. */
  readonly take: (count: number) => readonly ReadyBallot[]
}

export interface Serving {
  readonly hasTls?: boolean
  readonly program?: readonly string[]
}

/** Runs `use` while the daemons of a network serve their pages, each with the others as further hosts. */
export async function withServedPages<T>(
  network: MadeNetwork,
  ballots: BallotList,
  { hasTls = false, program = PSEPHOS }: Serving,
  use: (servers: Servers, daemons: BenchDaemons) => Promise<T>,
): Promise<T> {
  const ports = await findFreePorts(network.nodes.length)
  const addresses = ports.map((port) => `${hasTls ? 'https' : 'http'}://127.0.0.1:${port}/`)
  for (const [i, { home }] of network.nodes.entries()) {
    const hosts = [...addresses.slice(i + 1), ...addresses.slice(0, i)]
    const tls = hasTls && { address: addresses[i], ...TLS_FILES }
    const pages = { listen: `127.0.0.1:${ports[i]}`, hosts, ...tls }
    await appendFile(join(home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
  }
  const withElection = async (daemons: BenchDaemons): Promise<T> => {
    const election = electionOf((await daemons.client.election(network.uuid)).record)!
    let used = 0
    const take = (count: number): readonly ReadyBallot[] =>
      Array.from({ length: count }, () => prepareBallot(election, ballots.at(used++)!))
    const nodes = addresses.map((address) => new URL(address))
    return use({ networkId: network.trust.networkId, nodes, pids: daemons.pids, take }, daemons)
  }
  return withDaemons(network, withElection, program)
}

/** Runs `use` with four new daemons of a build, and with this many ballots. Both builds can run at once. */
export function onNewDaemons<T>(
  ballots: number,
  { build, hasTls = false }: { readonly build: Build; readonly hasTls?: boolean },
  use: (servers: Servers, daemons: BenchDaemons) => Promise<T>,
): Promise<T> {
  const serving = { hasTls, program: programOf(build) }
  return withCachedNetwork(ballots, (network, all) => withServedPages(network, all, serving, use), {
    build,
    protocolVersion: RELEASED_VERSION,
  })
}

/** The outcome of a crowd, and the processor time for one voter: of all servers together, and of this process. */
export interface CostedCrowd extends CrowdOutcome {
  readonly serversMs: number
  readonly ownMs: number
}

/** Lets a crowd vote, and measures the processor time until its last voter is done. */
export async function costedCrowd(
  servers: Servers,
  vote: CrowdOptions['vote'],
  due: Pick<CrowdOptions, 'rate' | 'seconds' | 'warmUp'>,
): Promise<CostedCrowd> {
  progress(`${due.rate} voters a second for ${due.warmUp + due.seconds} s`)
  const ballots = servers.take(ballotsNeeded(due))
  const crowd = { ...servers, ...due, ballots, vote, deviceOf, settle: SETTLE_S }
  let outcome: CrowdOutcome | undefined
  const { cpuMs } = await costsOf([process.pid, ...servers.pids], async () => {
    const tell = (come: number, done: number): void => progress(`${come} voters have come, ${done} are done`)
    outcome = await runCrowd(crowd, new AbortController().signal, tell)
  })
  const [ownMs = 0, ...others] = cpuMs.map((ms) => ms / outcome!.voters)
  return { ...outcome!, ownMs, serversMs: others.reduce((sum, ms) => sum + ms) }
}

/** Prints how many voters of these crowds got no receipt, and why. */
export function reportFailed(report: BenchReporter, bench: string, crowds: readonly CrowdOutcome[]): void {
  const voters = crowds.reduce((sum, crowd) => sum + crowd.voters, 0)
  const receipts = crowds.reduce((sum, crowd) => sum + crowd.receipts, 0)
  const codes = crowds.flatMap(({ failed }) =>
    Object.entries(failed).map(([code, count]) => `; ${count} ${code}`),
  )
  report(`${bench}.failed`, voters - receipts, 'voters', { note: `of ${voters}${codes.join('')}` })
}
