/** `psephos load crowd UUID`: lets separate voters cast the ballots, and reports what they met. */

import { addTo } from '../../../core/base/collections.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { normaliseWebAddress } from '../../../network/http/requests.ts'
import { encodeVoterRequest } from '../../../network/messages/voting.ts'
import { OfficeError } from '../../office/base/error.ts'
import { count, pairs } from '../../office/base/format/text.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { ballotTargetOf } from '../../office/voting/rehearsal.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { LOAD_RESPONSE_MS } from '../limits.ts'
import { type CrowdOptions, prepareBallot, runCrowd } from './crowd.ts'
import { SimulatedBrowser } from './device.ts'
import { countsText, type LoadRunOptions, loadBallots, requirePurpose } from './load.ts'
import { type LoadSite, PageSession, type ReadyBallot } from './page-session.ts'

export interface LoadCrowdOptions extends LoadRunOptions {
  /** The nodes' web addresses, with commas between them. */
  readonly pages: string
}

/** Runs the load; fails with `ballots-lost` if a voter got no receipt. */
export async function runLoadCrowd(
  uuid: string,
  load: LoadCrowdOptions,
  context: CommandContext,
): Promise<void> {
  const { rate, seconds, warmUp } = load
  const signal = context.signal()
  const nodes = load.pages.split(',').map(requireNodeUrl)
  const { ballots: prepared, ...purpose } = await loadBallots(uuid, load)
  const { networkId } = purpose
  const election = await withNetwork(load, context, async ({ client, trust }) => {
    const member = await fetchMember(client, uuid)
    requirePurpose(purpose, member, trust.networkId, load)
    return ballotTargetOf(member)!.election
  })
  const ballots = tabulate(prepared.length, (i) => prepareBallot(election, prepared.at(i)!))
  await requireAnswers({ networkId, nodes }, ballots[0]!)

  context.show(`load: ${ballots.length} voters, ${rate} a second, at ${count(nodes.length, 'node')}`)
  const vote: CrowdOptions['vote'] = (device, site, ballot) => new PageSession(device, site).vote(ballot)
  const unanswered = new Map<string, number>()
  const onFailure = ({ href }: URL): void => addTo(unanswered, href)
  const crowd = { ...load, networkId, nodes, ballots, vote, deviceOf: () => ({ onFailure }) }
  const { voters, receipts, failed, receiptsPerSecond, fromDue, requestsPerVoter } = await runCrowd(
    crowd,
    signal,
    (due, done) => context.progress(`load: ${due} voters have come, ${done} are done`),
  )
  const next = shell`use --skip ${load.skip + voters} for the next run`
  if (signal.aborted)
    throw new OfficeError('interrupted', `stopped on request; accepted ballots still become final; ${next}`)

  const times = Object.entries(fromDue).map(([name, ms]) => `${name} ${ms === null ? '-' : Math.round(ms)}`)
  context.say(
    pairs([
      ['voters', `${voters}, ${rate} a second, with ${requestsPerVoter.toFixed(1)} requests each`],
      ['receipts', `${receipts}`],
      ['failed', countsText(failed)],
      ...[...unanswered].map(
        ([node, requests]) => ['no answer', `${count(requests, 'request')} to ${node}`] as const,
      ),
      ['after the warm-up', `${receiptsPerSecond.toFixed(1)} receipts a second over ${seconds} s`],
      ['milliseconds to a receipt', times.join(', ')],
    ]),
  )

  const window = { seconds, warmUp, receiptsPerSecond, fromDue }
  const ok = receipts === voters
  context.end({ ok, election: uuid, rate, voters, receipts, failed, requestsPerVoter, window })
  if (ok) return

  const advice =
    failed.known === undefined
      ? 'their ballots may still become final; see psephos status, or raise --settle'
      : `an earlier run has cast ${count(failed.known, 'ballot')} of theirs`
  throw new OfficeError(
    'ballots-lost',
    `${voters - receipts} of ${voters} voters got no receipt: ${advice}; ${next}`,
  )
}

function requireNodeUrl(text: string): URL {
  const address = normaliseWebAddress(text.trim())
  if (address !== undefined) return new URL(address)
  throw new OfficeError(
    'no-peer',
    `--pages: "${text}" is not a web address such as https://vote.town.example/`,
  )
}

/** Fails before the first ballot is cast if a node answers no voter. */
async function requireAnswers(site: LoadSite, { uuid, credential }: ReadyBallot): Promise<void> {
  for (const node of site.nodes) {
    const device = new SimulatedBrowser()
    using _timer = setTimeout(() => device.close(), LOAD_RESPONSE_MS)

    const request = encodeVoterRequest({ uuid, credential, wantsOffices: false })
    const isAnswered = await new PageSession(device, site).read(node, 'voter', request)

    device.close()
    if (!isAnswered)
      throw new OfficeError(
        'no-peer',
        `${node.href} does not answer a voter; check that its node runs this release, and serves this network's voters' page there`,
      )
  }
}
