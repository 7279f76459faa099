/**
 * Makes a network of four validators with years of declared elections, and then one open election. It stays in
 * `~/.cache/psephos-bench`, because the full size takes minutes to make.
 *
 * Each election has a real key ceremony of three out of four trustees, valid ballots and a real count. Its
 * ballots share their randomness, and the chain has no empty blocks between elections.
 */
import { copyFile, cp, link, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { assert } from '../../../core/base/index.ts'
import { ballotId, createUuid } from '../../../core/election/index.ts'
import * as ledger from '../../../core/ledger/index.ts'
import type { Chain } from '../../../node/chain/chain.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { systemRandom } from '../../../node/index.ts'
import { openLevelDatabase } from '../../../storage/index.ts'
import { quickBallots } from '../../support/election/quick-ballots.ts'
import * as build from '../../support/ledger/ledger-builders.ts'
import { prepareHome } from './daemons.ts'
import { type Certify, fillingCredentials, type MadeNetwork, withNetwork, YES_OR_NO } from './made-network.ts'
import { progress } from './report.ts'

const DAY_MS = 86_400_000
const HALF_YEAR_MS = 182 * DAY_MS
/** A network is made anew after this time, well before its open election closes. */
const KEPT_MS = 20 * DAY_MS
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
  readonly madeAt: number
}

/** Runs `use` on a copy of the network of this age, whose homes are ready to start. */
export async function withAgedNetwork<T>(
  halfYears: number,
  use: (network: AgedNetwork) => Promise<T>,
): Promise<T> {
  const kept = join(homedir(), '.cache', 'psephos-bench', `age-${halfYears}`)
  const known: AgedNetwork | undefined = await readFile(join(kept, 'about')).then(
    deserialize,
    () => undefined,
  )
  const made = known && Date.now() - known.madeAt < KEPT_MS ? known : await make(kept, halfYears)
  const directory = await mkdtemp(join(kept, 'run-'))
  try {
    const { database } = dataPaths(made.nodes[0]!.home)
    await cp(made.directory, directory, { recursive: true, filter: (path) => path !== database })
    const nodes = made.nodes.map((node) => ({ ...node, home: join(directory, basename(node.home)) }))
    for (const node of nodes) {
      await copyDatabase(database, dataPaths(node.home).database)
      await prepareHome({ ...made, nodes: [node] }, node)
    }
    return await use({ ...made, directory, nodes })
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

/** Links the tables instead of copying them, because LevelDB never changes a table. */
async function copyDatabase(from: string, to: string): Promise<void> {
  await mkdir(to, { recursive: true, mode: 0o700 })
  for (const name of await readdir(from))
    await (name.endsWith('.ldb') ? link : copyFile)(join(from, name), join(to, name))
}

async function make(kept: string, halfYears: number): Promise<AgedNetwork> {
  await rm(kept, { recursive: true, force: true })
  await mkdir(kept, { recursive: true })
  const old: OldBallot[] = []
  const write = async (chain: Chain, certify: Certify): Promise<void> => {
    const credentials = fillingCredentials(halfYears === 0 ? 0 : HALF_YEAR[0].voters)
    const extend = extender(chain, certify)
    for (let done = 1; done <= halfYears; done++) {
      for (const size of HALF_YEAR) old.push(...(await holdElections(chain, extend, size, credentials)))
      await extend([], chain.state().genesis.time + done * HALF_YEAR_MS)
      progress(`${done} of ${halfYears} half years are in ${kept}`)
    }
  }
  const plan = {
    validators: 4,
    spare: SPARE_BALLOTS,
    directory: join(kept, 'homes'),
    history: { ms: halfYears * HALF_YEAR_MS, write },
  }
  const network = await withNetwork(plan, async (made) => ({ ...made, old, madeAt: Date.now() }))
  // A real database has had years to merge its files.
  const database = await openLevelDatabase(dataPaths(network.nodes[0]!.home).database)
  await database.compact()
  await database.close()
  await writeFile(join(kept, 'about'), serialize(network))
  return network
}

/** Adds as many blocks as the transactions need, and at least one. */
type Extend = (transactions: readonly ledger.Transaction[], time?: number) => Promise<void>

function extender(chain: Chain, certify: Certify): Extend {
  chain.setVerifiedLookup(() => true)
  return async (transactions, time) => {
    let left = transactions.map(ledger.encodeWithId)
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
  { elections, voters, ballots }: (typeof HALF_YEAR)[number],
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
      const figures = ledger.resultFigures(build.recordOf(now(), uuid))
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
