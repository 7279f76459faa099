import { cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { requireBallotTarget } from '../../../apps/cli/load/prepare.ts'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { memberFor } from '../../../client/group/member.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import type { Certificate } from '../../../consensus/types.ts'
import { assert } from '../../../core/base/assert.ts'
import { fromHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { GENERATOR_EIGHTH } from '../../../core/crypto/eighths.ts'
import { GENERATOR, type Point, pointsToHex } from '../../../core/crypto/group.ts'
import { arithmetic } from '../../../core/crypto/points.ts'
import { createSigner } from '../../../core/crypto/signatures.ts'
import { accelerateBallot } from '../../../core/election/batch-verification/accelerate.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import type { Ballot, Election, Question } from '../../../core/election/types.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import type { WholeBlock } from '../../../core/ledger/blocks/whole-block.ts'
import { DEFAULT_PARAMETERS, genesisFile, networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { Parameters } from '../../../core/ledger/types.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { derivePeerName } from '../../../network/peers/peer-id.ts'
import { createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../node/chain/chain.ts'
import { dataPaths } from '../../../node/home/home.ts'
import type { NodeSettings } from '../../../node/home/settings.ts'
import { createHome } from '../../../node/keys/files/home-keys.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { systemClock } from '../../../node/system/time/clock.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { keyOf, privateKeyOf } from '../../support/basics/parties.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { quickBallots } from '../../support/election/quick-ballots.ts'
import { aDraft, aGenesis, aPreparation, aTrustee } from '../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../support/ledger/plain-transactions.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import { createInlineVerifier } from '../../support/node/inline-verifier.ts'
import { progress } from './report.ts'

/** Yes or no: one ciphertext, the ballot that is cheapest to verify. */
export const YES_OR_NO: readonly Question[] = [
  { question: 'Shall it be built?', answers: ['Yes'], blank: false, min: 0, max: 1 },
]

export interface MadeNetworkPlan {
  readonly validators: number
  /** Ballots on the chain, and how many of them are in one block. */
  readonly ballots?: number
  readonly perBlock?: number
  /** Ballots that are made and not on the chain yet. */
  readonly spare?: number
  readonly abstaining?: number
  /** Returns further public credentials for the roll of the election with this uuid. */
  readonly credentials?: (uuid: string) => Promise<readonly Uint8Array[]>
  /** Changes the election's draft. Ballots can only be made for the default question. */
  readonly draft?: (plain: AccompaniedDraft) => AccompaniedDraft
  /**
   * Whether compression sees ballots that differ: their randomness then repeats only after `DISTINCT_BALLOTS`.
   * By default, all share it.
   */
  readonly areDistinct?: boolean
  /** Blocks before the election is drafted, and the time that they span. */
  readonly history?: { readonly ms: number; write(chain: Chain, certify: Certify): Promise<void> }
  /** The version with which the network begins. Default: the newest. */
  readonly protocolVersion?: number
  /** Instead of the default ones. */
  readonly parameters?: Partial<Parameters>
  /** `warn` by default. */
  readonly logLevel?: NodeSettings['logLevel']
  /** Where a node is, from 1 on, and its settings. By default, it is on a free port of this machine. */
  readonly placeOf?: (node: number) => Place
  /** A new directory, which is kept. By default, a temporary one is removed afterwards. */
  readonly directory?: string
}

interface Place {
  /** The address at which others dial the node, without its peer id. */
  readonly address: string
  readonly settings: Partial<NodeSettings>
}

/**
 * The network. Its parties have the keys of `test/support/basics/parties.ts`: `validator 1`,
 * `administrator 1`, `registrar 1`.
 */
export interface MadeNetwork {
  readonly directory: string
  readonly trust: { readonly genesis: ReturnType<typeof aGenesis>; readonly networkId: Uint8Array }
  readonly genesisPath: string
  readonly nodes: readonly { readonly name: string; readonly home: string; readonly address: string }[]
  /** The last block. Only the first home has the chain. */
  readonly head: { readonly height: number; readonly id: string }
  readonly uuid: string
  /** The hash of the election, which each ballot contains. */
  readonly electionHash: Uint8Array
  /** The voting code of one more voter, who has not voted. */
  readonly code: string
  readonly spare: readonly OfferedTransaction[]
}

const DAY_MS = 86_400_000
const BLOCK_MS = 200
/** As many as fit, because a block has at most 1,024 points. */
const CHUNKS_A_BLOCK = 2
const PROGRESS_MS = 5000
/** About a full block, and far more than any compression in a node looks back. */
const DISTINCT_BALLOTS = 2048

/**
 * Makes a network in a temporary directory, and removes it after `use`. Without voters, it has no election.
 */
export async function withNetwork<T>(
  plan: MadeNetworkPlan,
  use: (network: MadeNetwork) => Promise<T>,
): Promise<T> {
  const directory = plan.directory ?? (await mkdtemp(join(tmpdir(), 'psephos-bench-')))
  try {
    if (plan.directory !== undefined) await mkdir(directory)
    const homes = await makeHomes(directory, plan)
    const { ballots = 0, spare = 0, abstaining = 0 } = plan
    const hasElection = ballots + spare + abstaining > 0
    return await use({ ...homes, ...(hasElection ? await makeChain(homes, plan) : NO_CHAIN) })
  } finally {
    if (plan.directory === undefined) await rm(directory, { recursive: true, force: true })
  }
}

/** Runs `use` with a temporary copy of a network's homes, which have the same ports. */
export function inCopyOf<T>(network: MadeNetwork, use: (copy: MadeNetwork) => Promise<T>): Promise<T> {
  return inTemporaryDirectory(async (directory) => {
    await cp(network.directory, directory, { recursive: true })
    const nodes = network.nodes.map((node) => ({ ...node, home: join(directory, basename(node.home)) }))
    return use({ ...network, directory, genesisPath: join(directory, 'genesis.json'), nodes })
  })
}

const NO_CHAIN = {
  head: { height: 0, id: '' },
  uuid: '',
  electionHash: new Uint8Array(),
  code: '',
  spare: [],
}

type Homes = Omit<MadeNetwork, keyof typeof NO_CHAIN>

async function makeHomes(
  directory: string,
  {
    validators,
    protocolVersion = NEWEST_VERSION,
    placeOf,
    parameters,
    history,
    logLevel = 'warn',
  }: MadeNetworkPlan,
): Promise<Homes> {
  const ports = await findFreePorts(2 * validators)
  const nodes = Array.from({ length: validators }, (_, i) => {
    const name = `validator ${i + 1}`
    const local = `/ip4/127.0.0.1/tcp/${ports[2 * i]}`
    const place = placeOf?.(i + 1) ?? { address: local, settings: { listen: [local] } }
    const keys = {
      network: privateKeyOf(`network of ${name}`),
      validator: privateKeyOf(name),
      trusteeSeed: privateKeyOf(`trustee of ${name}`),
    }
    const address = `${place.address}/p2p/${derivePeerName(keys.network)}`
    return { name, place, keys, address, home: join(directory, `node-${i + 1}`) }
  })
  const trustees = nodes.map(({ name, keys }) => ({
    name,
    publicKey: deriveTrusteePublicKey(keys.trusteeSeed),
  }))
  const genesis = {
    ...aGenesis({ network: 'bench', registrars: 1, trustees, protocolVersion }),
    time: Date.now() - DAY_MS - (history?.ms ?? 0),
    validators: nodes.map(({ name, address }) => ({ name, publicKey: keyOf(name), addresses: [address] })),
    parameters: { ...DEFAULT_PARAMETERS, ...parameters },
  }
  const file = genesisFile(genesis)
  const genesisPath = join(directory, 'genesis.json')
  await writeFile(genesisPath, file)
  for (const { name, place, keys, home } of nodes) {
    const preset = { name, listen: [], peers: [], logLevel, verifierThreads: 1 } as const
    const settings = { ...preset, ...place.settings }
    await createHome(home, { genesisFile: file, settings, keys })
  }
  const trust = { genesis: unwrap(parseGenesis(file)), networkId: networkIdOf(file) }
  return { directory, trust, genesisPath, nodes }
}

async function makeChain(
  { trust, nodes }: Homes,
  {
    ballots = 0,
    perBlock = 200,
    spare = 0,
    abstaining = 0,
    history,
    areDistinct = false,
    draft: own,
    credentials: more,
  }: MadeNetworkPlan,
): Promise<Pick<MadeNetwork, keyof typeof NO_CHAIN>> {
  const { networkId } = trust
  const store = await openChainStore(await openChainDatabase(dataPaths(nodes[0]!.home).database), networkId)
  try {
    const verifier = createInlineVerifier({ clock: systemClock })
    const dependencies = { store, verifier, ballots: createBallotArchive(store), clock: systemClock }
    const chain = await Chain.open(trust, dependencies)
    const certify = certifier(networkId, nodes)
    const extend = async (transactions: readonly Transaction[], time?: number): Promise<void> => {
      const all = transactions.map(encodeWithId)
      for (const { id } of all) chain.markTransactionVerified(id)
      const { block, rejected } = await chain.buildBlock(all, time ?? chain.state().head.time + BLOCK_MS)
      assert(rejected.size === 0, `the ledger takes what was made: ${[...rejected.values()][0]?.code}`)
      assert(block.transactions.length === all.length, 'all of them fit into a block')
      await chain.commit(block, certify(block))
    }
    await history?.write(chain, certify)
    const credentials = fillingCredentials(ballots + spare + abstaining)
    const opensAt = chain.state().head.time + DAY_MS / 2
    const plain = aDraft({
      uuid: createUuid(systemRandom),
      questions: YES_OR_NO,
      registrars: [keyOf('registrar 1')],
      registrarThreshold: 1,
      mandatoryTrustees: [aTrustee('trustee 1')],
      opensAt,
      closesAt: opensAt + 30 * DAY_MS,
    })
    const draft = own?.(plain) ?? plain
    const code = createCredential(systemRandom)
    const others = (await more?.(draft.uuid)) ?? []
    const roll = [...credentials, ...others, publicCredential(credentialSecret(draft.uuid, code))].map(
      (credential) => ({
        credential,
        weight: 1n,
      }),
    )
    const prepared = aPreparation(networkId, draft, roll)
    await extend([prepared.draft])
    await extend(prepared.keys)
    for (let at = 0; at < prepared.chunks.length; at += CHUNKS_A_BLOCK)
      await extend(prepared.chunks.slice(at, at + CHUNKS_A_BLOCK))
    await extend(prepared.signatures)
    await extend([], opensAt)
    const record = electionRecord(chain.state(), draft.uuid)
    const election = record && choiceElectionOf(record)
    assert(record?.phase === 'open' && election !== undefined, 'the election is open')
    const { electionHash } = requireBallotTarget(memberFor(record), networkId)

    const cycle = areDistinct ? DISTINCT_BALLOTS : 2
    const make = ballotMaker(election, credentials, cycle)
    let toldAt = performance.now()
    for (let at = 0; at < ballots; at += perBlock) {
      const count = Math.min(perBlock, ballots - at)
      await extend(Array.from({ length: count }, (_, i) => ({ kind: 'ballot', ballot: make(at + i) })))
      if (performance.now() - toldAt < PROGRESS_MS) continue
      toldAt = performance.now()
      progress(`${at + count} of ${ballots} ballots on the chain`)
    }
    const offered = offerAll(election, make, { from: ballots, count: spare, cycle })
    const { height, id } = chain.state().head
    return {
      head: { height, id: Buffer.from(id).toString('hex') },
      uuid: draft.uuid,
      electionHash,
      code,
      spare: offered,
    }
  } finally {
    await store.close()
  }
}

export type Certify = (block: WholeBlock) => Certificate

/** Returns a function that signs a block with the keys of all validators. */
export function certifier(networkId: Uint8Array, nodes: Homes['nodes']): Certify {
  const signers = nodes.map(({ name }) => createSigner(privateKeyOf(name)))
  return ({ header: { height }, id: blockId }) => {
    const signed = statementBytes(networkId, { kind: 'commit', height, round: 0, blockId })
    const signatures = signers.map(({ sign }, validator) => ({ validator, signature: sign(signed) }))
    return { height, round: 0, blockId, signatures }
  }
}

/** Adds a ballot's accelerator, as voters' devices do. */
export function offer(election: Election, ballot: Ballot): OfferedTransaction {
  const accelerator = unwrap(accelerateBallot(election, ballot))
  return { bytes: encodeTransaction({ kind: 'ballot', ballot }), accelerator }
}

/**
 * Makes the ballots of consecutive voters, with their accelerators. Ballots with the same randomness have the
 * same accelerator, apart from its first point, which is the eighth of the credential.
 */
function offerAll(
  election: Election,
  make: (voter: number) => Ballot,
  { from, count, cycle }: { readonly from: number; readonly count: number; readonly cycle: number },
): readonly OfferedTransaction[] {
  const shared: Uint8Array[] = []
  return listMultiples(GENERATOR_EIGHTH, count === 0 ? 0 : from + count)
    .slice(from)
    .map((eighth, i) => {
      const ballot = make(from + i)
      shared[i % cycle] ??= unwrap(accelerateBallot(election, ballot))
      const accelerator = shared[i % cycle]!.slice()
      accelerator.set(arithmetic().coordinates(eighth)!)
      return { bytes: encodeTransaction({ kind: 'ballot', ballot }), accelerator }
    })
}

/**
 * Returns a function that makes the ballot of a voter. Every second voter votes yes, and the randomness repeats
 * after `cycle` voters.
 */
function ballotMaker(
  election: Election,
  credentials: readonly Uint8Array[],
  cycle: number,
): (voter: number) => Ballot {
  const makers: ReturnType<typeof quickBallots>[] = []
  return (voter) => {
    const pair = Math.floor((voter % cycle) / 2)
    makers[pair] ??= quickBallots(election, systemRandom)
    return makers[pair](BigInt(voter + 1), credentials[voter]!, voter % 2 === 1)
  }
}

/** Points that share one inversion. */
const BATCH = 1000

/**
 * Returns this many public credentials, whose secrets are 1, 2, 3 and so on. Repeated addition makes a roll
 * of a million in seconds.
 */
export function fillingCredentials(count: number): readonly Uint8Array[] {
  return listMultiples(GENERATOR, count)
}

/** Returns the encodings of the first multiples of a point, from 1 on. */
function listMultiples(point: Point, count: number): readonly Uint8Array[] {
  const multiples: Uint8Array[] = []
  let next = point
  while (multiples.length < count) {
    const points: Point[] = []
    for (let i = Math.min(BATCH, count - multiples.length); i > 0; i--) {
      points.push(next)
      next = next.add(point)
    }
    for (const text of pointsToHex(points)) multiples.push(fromHex(text, text.length / 2)!)
  }
  return multiples
}
