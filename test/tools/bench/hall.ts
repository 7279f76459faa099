/**
 * Telephones in a hall (`--voters`), which wait for a vote to open and then all cast together. They share one
 * IP address, and have opened the pages of the four daemons in equal parts. Each holds a `watch` request at two
 * nodes, gets its standing from the first one when the vote opens, and casts a prepared ballot, as the voters' page
 * does in a meeting (`client/voting/meeting.ts`). Here the vote is an election that opens at a set time. The
 * daemons are warmed up by a crowd of other voters, and share this machine with the imitated telephones.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { prepareBallot } from '../../../apps/cli/load/crowd.ts'
import { SimulatedBrowser } from '../../../apps/cli/load/device.ts'
import {
  chunksOf,
  type LoadSite,
  PageSession,
  type ReadyBallot,
} from '../../../apps/cli/load/page-session.ts'
import { percentile } from '../../../apps/cli/load/recorder.ts'
import { sendAndWait } from '../../../apps/office/network/transactions.ts'
import { MEETING_PAUSE_MS, POLL_INTERVAL_MS, WATCHED_PROOFS_MS } from '../../../client/limits.ts'
import { unwrap } from '../../../core/base/result.ts'
import { isDraft } from '../../../core/ledger/record/status.ts'
import { WATCH_MS } from '../../../network/limits.ts'
import { encodeUuid } from '../../../network/messages/queries.ts'
import {
  decodeChanges,
  encodeVoterRequest,
  encodeWatchRequest,
  type WatchRequest,
} from '../../../network/messages/voting.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { quickBallots } from '../../support/election/quick-ballots.ts'
import { aPreparation } from '../../support/ledger/ledger-builders.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { withCachedNetwork } from './cached-network.ts'
import { costedCrowd, withServedPages } from './crowd/served.ts'
import { type BenchDaemons, draftFor } from './daemons.ts'
import { fillingCredentials, offer } from './made-network.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const VERSION = 4
const WARM_UP = { rate: 100, seconds: 45, warmUp: 0 } as const
/** How long the telephones take to arrive. */
const ARRIVAL_MS = 20_000
/** How long key, roll and ballots may take. */
const PREPARATION_MS = 25_000
const HOUR_MS = 3_600_000

/** Prints `hall.waiting`, `hall.opening`, `hall.final` and `hall.failed`. */
export async function run(report: BenchReporter, { voters }: BenchOptions): Promise<void> {
  const inHall = async (site: LoadSite, daemons: BenchDaemons): Promise<void> => {
    const opensAt = Date.now() + PREPARATION_MS + ARRIVAL_MS + WATCH_MS
    const { ballots, height } = await aVote(daemons, voters, opensAt)
    progress(`${voters} telephones arrive, and wait for the opening`)
    const phones = ballots.map((ballot, i) => {
      const first = i % site.nodes.length
      return new Telephone(
        { ...site, nodes: [...site.nodes.slice(first), ...site.nodes.slice(0, first)] },
        ballot,
      )
    })
    const seen = phones.map((phone, i) => sleep((ARRIVAL_MS * i) / voters).then(() => phone.follow(height)))
    const bytes = (): number => phones.reduce((sum, { device }) => sum + device.bytes, 0)
    await sleep(ARRIVAL_MS + 2000)
    const before = bytes()
    if (Date.now() + WATCH_MS > opensAt) throw new Error('the preparation took too long on this machine')
    await sleep(WATCH_MS)
    report('hall.waiting', (1000 * (bytes() - before)) / WATCH_MS / voters, 'bytes a second', {
      against: ['the goal', 100],
      note: 'for each telephone, in both directions, with the headers of HTTP',
    })
    const openings = (await Promise.all(seen)).map((at) => at - opensAt)
    tell(report, 'hall.opening', openings, 2000)
    const castAt = Date.now()
    const ends = await Promise.all(
      phones.map(async (phone) => [await phone.cast(), Date.now() - castAt] as const),
    )
    tell(
      report,
      'hall.final',
      ends.map(([, ms]) => ms),
      10_000,
    )
    report('hall.failed', ends.filter(([code]) => code !== 'final').length, 'voters', {
      note: `of ${voters}`,
    })
    for (const { device } of phones) device.close()
  }
  await withCachedNetwork(
    WARM_UP.rate * WARM_UP.seconds,
    (network, ballots) =>
      withServedPages(network, ballots, {}, async (servers, daemons) => {
        await costedCrowd(
          servers,
          (device, site, ballot) => new PageSession(device, site).vote(ballot),
          WARM_UP,
        )
        await inHall(servers, daemons)
      }),
    { protocolVersion: VERSION },
  )
}

function tell(report: BenchReporter, bench: string, times: readonly number[], goalMs: number): void {
  const note = `for the last telephone; ${Math.round(percentile(times, 0.5))} ms for half of them, ${Math.round(Math.min(...times))} ms for the first`
  report(bench, percentile(times, 1), 'ms', { against: ['the goal', goalMs], note })
}

/** Prepares an election, and returns its ballots and the height from which it waits for its opening. */
async function aVote(
  daemons: BenchDaemons,
  voters: number,
  opensAt: number,
): Promise<{ readonly ballots: readonly ReadyBallot[]; readonly height: number }> {
  const draft = draftFor(daemons, { opensAt, closesAt: opensAt + HOUR_MS })
  const credentials = fillingCredentials(voters)
  const roll = credentials.map((credential) => ({ credential, weight: 1n }))
  const prepared = aPreparation(daemons.trust.networkId, draft, roll)
  const timeoutS = PREPARATION_MS / 1000
  await sendAndWait(daemons, draft.uuid, [prepared.draft], () => true, timeoutS)
  await sendAndWait(
    daemons,
    draft.uuid,
    prepared.chunks,
    ({ rolls }) => rolls.some(({ received, chunks }) => received === chunks),
    timeoutS,
  )
  const { record, height } = await sendAndWait(
    daemons,
    draft.uuid,
    prepared.signatures,
    (one) => !isDraft(one),
    timeoutS,
  )
  const election = choiceElectionOf(record)!
  const make = quickBallots(election, systemRandom)
  const ballots = credentials.map((credential, i) =>
    prepareBallot(election, offer(election, make(BigInt(i + 1), credential, i % 2 === 0))),
  )
  return { ballots, height }
}

class Telephone {
  readonly device = new SimulatedBrowser()
  readonly #site: LoadSite
  readonly #visit: PageSession
  readonly #ballot: ReadyBallot

  constructor(site: LoadSite, ballot: ReadyBallot) {
    this.#site = site
    this.#visit = new PageSession(this.device, site)
    this.#ballot = ballot
  }

  /** Waits for the opening, and returns the time at which the telephone has read it. */
  async follow(since: number): Promise<number> {
    const { uuid, credential } = this.#ballot
    await this.#visit.readFrom(2, 'election', encodeUuid(uuid))
    const voter = { uuid, credential, wantsOffices: true }
    const [first, second] = this.#site.nodes
    const proofs = await Promise.race([
      new Promise<Buffer | undefined>((resolve) => this.#watch(first!, { since, voter }, resolve)),
      new Promise((resolve) => this.#watch(second!, { since }, resolve)).then(() =>
        sleep(WATCHED_PROOFS_MS, undefined),
      ),
    ])
    // The client looks for news a few times a second.
    await sleep(Math.random() * POLL_INTERVAL_MS)
    if (proofs === undefined) await this.#visit.readFrom(1, 'voter', encodeVoterRequest(voter))
    else await this.#visit.compare(first!, proofs)
    return Date.now()
  }

  cast(): Promise<string> {
    return this.#visit.cast(this.#ballot)
  }

  async #watch(
    node: URL,
    { since: from, voter }: Pick<WatchRequest, 'since' | 'voter'>,
    onChange: (proofs: Buffer | undefined) => void,
  ): Promise<void> {
    for (let since = from; !this.device.isClosed;) {
      const askedAt = Date.now()
      const request = encodeWatchRequest({ subjects: [this.#ballot.uuid], since, scope: 'course', voter })
      const [chunk, proofs] = chunksOf(await this.#visit.ask(node, 'watch', request))
      const changes = chunk && unwrap(decodeChanges(chunk))
      since = changes?.height ?? since
      const hasChanged = Boolean(changes?.changed.length)
      if (hasChanged) onChange(proofs)
      await sleep(hasChanged ? MEETING_PAUSE_MS : Math.max(0, askedAt + MEETING_PAUSE_MS - Date.now()))
    }
  }
}
