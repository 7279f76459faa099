/**
 * The same number of ballots in one election, and spread over 1,700 open ones (`--scale` percent of them).
 * Each election has a yes-or-no question, a page of text, and 177 voters, or more if the ballots need them.
 * Each voter casts a prepared ballot over HTTP, without TLS, and gets a receipt. The elections take turns, so
 * nearly every ballot of a block changes another one.
 *
 * Each round starts four new daemons for this build and for the release with many elections, and for this
 * build with one. They are warmed up for `--seconds`, and then measured for as long.
 */
import { prepareBallot } from '../../../apps/cli/load/crowd.ts'
import { PageSession, type ReadyBallot } from '../../../apps/cli/load/page-session.ts'
import { ballotsNeeded } from '../../../apps/cli/load/run.ts'
import { assert } from '../../../core/base/assert.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import type { Decoded } from '../../../core/ledger/transactions/decoded.ts'
import type { Chain } from '../../../node/chain/chain.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { keyOf } from '../../support/basics/parties.ts'
import { quickBallots } from '../../support/election/quick-ballots.ts'
import { aDraft, aPreparation, aTrustee } from '../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../support/ledger/plain-transactions.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { RELEASED_VERSION } from '../../support/releases/released.ts'
import { alternate, type Build, createComparer, programOf } from './builds.ts'
import { type CostedCrowd, costedCrowd, reportFailed, withServedPages } from './crowd/served.ts'
import { largestMemory } from './daemons.ts'
import {
  type Certify,
  fillingCredentials,
  inCopyOf,
  type MadeNetwork,
  offer,
  withNetwork,
  YES_OR_NO,
} from './made-network.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

const ELECTIONS = 1700
const VOTERS_EACH = 177
/** A page of text: 3,000 bytes. */
const DESCRIPTION: string = 'The council proposes to build a bridge. '.repeat(75)
/** Seconds at the whole rate before the measurement, until blocks have their size. */
const LEAD_S = 3
/** Number of elections that are prepared in the same blocks. */
const PREPARED_TOGETHER = 50
const HOUR_MS = 3_600_000

interface Elections {
  readonly network: MadeNetwork
  readonly ballots: readonly ReadyBallot[]
}

interface Figures extends CostedCrowd {
  /** The highest peak of a daemon, in megabytes. */
  readonly memory: number
}

/** Prints `elections.*`. */
export async function run(
  report: BenchReporter,
  { rate, seconds, scale, rounds }: BenchOptions,
): Promise<void> {
  const count = Math.ceil((ELECTIONS * scale) / 100)
  const due = { rate, seconds, warmUp: LEAD_S }
  const ballots = 2 * ballotsNeeded(due)
  const inOne: Figures[] = []
  const inMany = await withElections(1, ballots, (one) =>
    withElections(count, ballots, (many) =>
      alternate(rounds, async (build) => {
        if (build === 'own') inOne.push(await measure(one, build, due))
        return measure(many, build, due)
      }),
    ),
  )

  const compare = createComparer(report, 'elections', inMany)
  const cpuMs = (figures: readonly Figures[]): number => median(figures.map(({ serversMs }) => serversMs))
  compare.rate(rate, ({ receiptsPerSecond }) => receiptsPerSecond)
  compare.figure('p95', 'ms', ({ fromDue }) => fromDue.p95)
  compare.figure(
    'cpu',
    'ms',
    ({ serversMs }) => serversMs,
    `for a ballot in ${count} elections, all four daemons`,
  )
  report('elections.cpu', cpuMs(inMany.own), 'ms', { against: ['one election', cpuMs(inOne)] })
  const entries = count * votersOf(count, ballots)
  compare.figure(
    'memory',
    'MB',
    ({ memory }) => memory,
    `the highest peak of a daemon; ${entries} on the rolls`,
  )
  reportFailed(report, 'elections', [...inOne, ...inMany.own])
}

function measure(
  { network, ballots }: Elections,
  build: Build,
  due: Parameters<typeof costedCrowd>[2],
): Promise<Figures> {
  return inCopyOf(network, (copy) =>
    withServedPages(copy, [], { program: programOf(build) }, async (served, daemons) => {
      const left = [...ballots]
      const servers = { ...served, take: (count: number) => left.splice(0, count) }
      const cast = () =>
        costedCrowd(servers, (device, site, ballot) => new PageSession(device, site).cast(ballot), due)
      await cast()
      return { ...(await cast()), memory: (await largestMemory(daemons)).peak }
    }),
  )
}

function votersOf(elections: number, ballots: number): number {
  return Math.max(VOTERS_EACH, Math.ceil(ballots / elections))
}

/** Makes a network with this many open elections, and ballots for them. One more election gets none. */
function withElections<T>(
  count: number,
  ballotCount: number,
  use: (elections: Elections) => Promise<T>,
): Promise<T> {
  const credentials = fillingCredentials(votersOf(count, ballotCount))
  const ballots: ReadyBallot[] = []
  const write = async (chain: Chain, certify: Certify): Promise<void> => {
    progress(`making ${count} elections and ${ballotCount} ballots`)
    for (const [index, uuid] of (await prepareElections(chain, certify, count, credentials)).entries()) {
      const record = electionRecord(chain.state(), uuid)
      const election = record && choiceElectionOf(record)
      assert(election !== undefined, 'a prepared election has its key')
      const make = quickBallots(election, systemRandom)
      for (const [voter, credential] of credentials.slice(0, Math.ceil(ballotCount / count)).entries()) {
        const ballot = make(BigInt(voter + 1), credential, voter % 2 === 0)
        ballots[voter * count + index] = prepareBallot(election, offer(election, ballot))
      }
    }
  }
  const plan = { validators: 4, abstaining: 1, history: { ms: 0, write }, protocolVersion: RELEASED_VERSION }
  return withNetwork(plan, (network) => use({ network, ballots }))
}

/** Adds elections that open an hour after the chain's time, and returns their uuids. */
async function prepareElections(
  chain: Chain,
  certify: Certify,
  count: number,
  credentials: readonly Uint8Array[],
): Promise<readonly string[]> {
  const { networkId, head } = chain.state()
  const roll = credentials.map((credential) => ({ credential, weight: 1n }))
  const draft = aDraft({
    description: DESCRIPTION,
    questions: YES_OR_NO,
    registrars: [keyOf('registrar 1')],
    registrarThreshold: 1,
    mandatoryTrustees: [aTrustee('trustee 1')],
    opensAt: head.time + HOUR_MS,
    closesAt: head.time + 100 * HOUR_MS,
  })

  const uuids = Array.from({ length: count }, () => createUuid(systemRandom))
  for (let first = 0; first < count; first += PREPARED_TOGETHER) {
    const prepared = uuids
      .slice(first, first + PREPARED_TOGETHER)
      .map((uuid) => aPreparation(networkId, { ...draft, uuid }, roll))
    const steps = prepared.flatMap(({ draft, keys, chunks, signatures }) => [
      draft,
      ...keys,
      ...chunks,
      ...signatures,
    ])
    await commitAll(chain, certify, steps.map(encodeWithId))
  }
  return uuids
}

/** Adds as many blocks as these transactions need. */
async function commitAll(chain: Chain, certify: Certify, transactions: readonly Decoded[]): Promise<void> {
  for (const { id } of transactions) chain.markTransactionVerified(id)
  for (let left = transactions; left.length > 0;) {
    const { block } = await chain.buildBlock(left, chain.state().head.time + 1)
    assert(block.transactions.length > 0, 'the ledger takes what was made')
    await chain.commit(block, certify(block))
    left = left.filter((transaction) => !block.transactions.includes(transaction))
  }
}
