/**
 * Makes a network of four validators with years of declared elections, and then one open election. It stays in
 * `~/.cache/psephos-bench`, because the full size takes minutes to make.
 *
 * Each election has a real key ceremony of three out of four trustees, valid ballots and a real count. Its
 * ballots share their randomness, and the chain has no empty blocks between elections.
 */
import { assert } from '../../../core/base/assert.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { noticeBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { resultFigures } from '../../../core/ledger/requests/figures.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../node/chain/chain.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { quickBallots } from '../../support/election/quick-ballots.ts'
import { aMotionFor, anApproval } from '../../support/ledger/governance-builders.ts'
import * as build from '../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../support/ledger/plain-transactions.ts'
import { createInlineVerifier } from '../../support/node/inline-verifier.ts'
import { RELEASED_VERSION } from '../../support/releases/released.ts'
import { withKeptNetwork } from './kept-network.ts'
import {
  type Certify,
  certifier,
  fillingCredentials,
  type MadeNetwork,
  withNetwork,
  YES_OR_NO,
} from './made-network.ts'
import { progress } from './report.ts'

const DAY_MS = 86_400_000
const HALF_YEAR_MS = 182 * DAY_MS
const SPARE_BALLOTS = 1000
/** The elections of half a year. Twenty of these have 2,000 elections, 5,000,000 entries and 500,040 ballots. */
const HALF_YEAR = [
  { elections: 1, voters: 200_000, ballots: 20_000 },
  { elections: 4, voters: 10_125, ballots: 1013 },
  { elections: 95, voters: 100, ballots: 10 },
] as const
const TRUSTEES = ['trustee 1', 'trustee 2', 'trustee 3', 'trustee 4']
const THRESHOLD = 3

/** A ballot of an ended election. */
export interface OldBallot {
  readonly uuid: string
  readonly voters: number
  readonly id: Uint8Array
  readonly credential: Uint8Array
}

export interface AgedNetwork extends MadeNetwork {
  readonly old: readonly OldBallot[]
}

/** Runs `use` on a copy of the network of this age, whose homes are ready to start. */
export function withAgedNetwork<T>(
  halfYears: number,
  use: (network: AgedNetwork) => Promise<T>,
  ballotsFactor = 1,
): Promise<T> {
  const name = ballotsFactor === 1 ? `age-${halfYears}` : `age-${halfYears}-times-${ballotsFactor}`
  return withKeptNetwork(name, (directory) => make(directory, halfYears, ballotsFactor), use)
}

async function make(directory: string, halfYears: number, ballotsFactor: number): Promise<AgedNetwork> {
  const old: OldBallot[] = []
  const write = async (chain: Chain, certify: Certify): Promise<void> => {
    const credentials = fillingCredentials(halfYears === 0 ? 0 : HALF_YEAR[0].voters)
    const extend = extender(chain, certify)
    for (let done = 1; done <= halfYears; done++) {
      for (const usual of HALF_YEAR) {
        const size = { ...usual, ballots: Math.min(ballotsFactor * usual.ballots, usual.voters) }
        old.push(...(await holdElections(chain, extend, size, credentials)))
      }
      await extend([], chain.state().genesis.time + done * HALF_YEAR_MS)
      progress(`${done} of ${halfYears} half years are in ${directory}`)
    }
  }
  const plan = {
    validators: 4,
    spare: SPARE_BALLOTS,
    directory,
    protocolVersion: RELEASED_VERSION,
    parameters: { noticeBlocks: 2 },
    history: { ms: halfYears * HALF_YEAR_MS, write },
  }
  return withNetwork(plan, async (made) => ({ ...made, old }))
}

/** Upgrades the chain of the first home to the newest protocol version, and lets `use` add blocks. */
export async function extendAgedChain(
  { trust, nodes }: AgedNetwork,
  use: (chain: Chain, extend: Extend) => Promise<void>,
): Promise<void> {
  const { networkId } = trust
  const store = await openChainStore(await openChainDatabase(dataPaths(nodes[0]!.home).database), networkId)
  try {
    const verifier = createInlineVerifier({ clock: systemClock })
    const chain = await Chain.open(trust, {
      store,
      verifier,
      ballots: createBallotArchive(store),
      clock: systemClock,
    })
    const extend = extender(chain, certifier(networkId, nodes))

    const from = chain.height() + 1 + noticeBlocks(trust.genesis)
    const upgrade = { kind: 'upgrade', version: NEWEST_VERSION, from } as const
    const motion = aMotionFor({ networkId, state: chain.state() }, nodes[0]!.name, upgrade)
    await extend([motion, ...nodes.slice(1, -1).map(({ name }) => anApproval(trust, name, motion))])
    while (chain.height() < from) await extend([])
    await use(chain, extend)
  } finally {
    await store.close()
  }
}

/** Adds as many blocks as the transactions need, and at least one. */
type Extend = (transactions: readonly Transaction[], time?: number) => Promise<void>

function extender(chain: Chain, certify: Certify): Extend {
  chain.setVerifiedLookup(() => true)
  return async (transactions, time) => {
    let left = transactions.map(encodeWithId)
    do {
      const { block, rejected } = await chain.buildBlock(left, time ?? chain.state().head.time + 1)
      const taken = new Set(block.transactions)
      assert(
        taken.size > 0 || left.length === 0,
        `the ledger takes what was made: ${[...rejected.values()][0]?.detail}`,
      )
      await chain.commit(block, certify(block))
      left = left.filter((one) => !taken.has(one))
    } while (left.length > 0)
  }
}

/** Takes elections of one size from their drafts to their declarations. Returns a ballot of each. */
async function holdElections(
  chain: Chain,
  extend: Extend,
  { elections, voters, ballots }: Readonly<Record<keyof (typeof HALF_YEAR)[number], number>>,
  credentials: readonly Uint8Array[],
): Promise<readonly OldBallot[]> {
  const { networkId, head } = chain.state()
  const now = () => ({ networkId, state: chain.state() }) as build.TestChain
  const terms = {
    questions: YES_OR_NO,
    registrars: [build.keyOf('registrar 1')],
    registrarThreshold: 1,
    mandatoryTrustees: [],
    trustees: TRUSTEES.map(build.aTrustee),
    trusteeThreshold: THRESHOLD,
    opensAt: head.time + DAY_MS,
    closesAt: head.time + DAY_MS + 5000,
  }
  const uuids = Array.from({ length: elections }, () => createUuid(systemRandom))
  const roll = credentials.slice(0, voters).map((credential) => ({ credential, weight: 1n }))
  const prepared = uuids.map((uuid) => build.aPreparation(networkId, build.aDraft({ ...terms, uuid }), roll))
  for (const step of ['draft', 'keys', 'chunks', 'signatures'] as const)
    await extend(prepared.flatMap((one) => one[step]))
  await extend([], terms.opensAt - 1)
  await extend([], terms.opensAt)
  const boards = uuids.map((uuid) => {
    const ballotOf = quickBallots(build.beleniosOf(now(), uuid), systemRandom)
    return credentials
      .slice(0, ballots)
      .map((credential, i) => ballotOf(BigInt(i + 1), credential, i % 3 > 0))
  })
  await extend(boards.flat().map(build.cast))
  await extend([], terms.closesAt)
  for (const name of TRUSTEES.slice(0, THRESHOLD))
    await extend(uuids.map((uuid) => build.aDecryption(now(), uuid, name)))
  await extend(
    uuids.map((uuid) => {
      const figures = resultFigures(build.recordOf(now(), uuid))
      return build.anAct(now(), uuid, 'registrar 1', { kind: 'declare', figures, lots: [] })
    }),
  )
  return boards.map(([first]) => ({
    uuid: first!.uuid,
    voters,
    id: ballotId(first!),
    credential: first!.credential,
  }))
}
