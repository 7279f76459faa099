/**
 * The chain on which a run begins. A new validator has taken the fourth seat. The elections `gone` and `kept` share
 * their blocks and a document, and are declared. The disposal of `gone` is nearly due, and the validators have
 * decided to remove the own document of `kept`. The election `live` is open. Each election has a replaced ballot.
 */
import { strict as assert } from 'node:assert'
import { createHash } from 'node:crypto'
import { toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import type { Election } from '../../../../core/election/types.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { encodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { decodeWholeBlock } from '../../../../core/ledger/blocks/whole-block.ts'
import { validatorsAt } from '../../../../core/ledger/state/amendments.ts'
import type { Measure } from '../../../../core/ledger/state/measure.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { encodeTransaction, transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { createBallotArchive } from '../../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../../node/chain/chain.ts'
import { MIN_LAG, MIN_LAG_OF_EMPTY } from '../../../../node/state-sync/limits.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import { createManualClock } from '../../../support/basics/manual-clock.ts'
import { memoizeByKey } from '../../../support/basics/memoized-arithmetic.ts'
import { aCouncilDraft } from '../../../support/ledger/appearance.ts'
import { aCertificate } from '../../../support/ledger/certificates.ts'
import {
  aFileRemoval,
  passDaysUntil,
  scheduleDisposal,
  transactionsOf,
} from '../../../support/ledger/disposals.ts'
import { agreeOn, declaring, decryptBy } from '../../../support/ledger/endings.ts'
import { aMotionFor, anAcceptance, anApproval } from '../../../support/ledger/governance-builders.ts'
import * as build from '../../../support/ledger/ledger-builders.ts'
import { nameOf, peerIdOf, publishedAddresses, trusteeAt } from '../../../support/node/node-network.ts'
import {
  aChainDatabase,
  type ChainContent,
  readChainContent,
  writeChainContent,
} from '../../../support/storage/memory-chain.ts'
import { VERIFIER } from '../elections/world/verifier.ts'
import { ceremonyActs, SHORT_RESTS } from '../world/ground.ts'
import { TIMING } from '../world/prepared.ts'

export const [GONE, KEPT, LIVE] = ['goneUuid234567', 'keptUuid234567', 'LiveUuid234567'] as const
/** No two elections share a voter, so a credential on a disk shows whose it is. */
export const LIVE_VOTERS: readonly number[] = [6, 7, 8, 9, 10]
/** The seats whose validators have signed the whole history. */
export const FOUNDERS: readonly number[] = [0, 1, 2]
/** The index of the name and keys of the validator in the fourth seat. */
export const NEWCOMER = 4
/** Maximum time between the start of a run and the disposal. */
export const MAX_LEAD_MS = 6000
/** How long after the disposal `live` closes. */
const CLOSES_AFTER_MS = 4000

/** Minimum number of blocks from the beginning of the notice's 30 days to the start of a run. */
const LATER_BLOCKS = 42

/** A moment of the history at which a node may have stopped. */
export type Stop = 'prepared' | 'voting' | 'declared'

export interface History {
  readonly chain: build.TestChain
  readonly election: Election
  /** The transactions that must go, in the order of the chain. */
  readonly doomed: readonly Transaction[]
  readonly dueAt: number
  readonly disks: Readonly<Record<Stop | 'head', ChainContent>>
}

export interface Start extends History {
  readonly removalHeight: number
}

/** Returns a voter's ballot. Its answer is the second one if `attempt` is odd. */
export const ballotOf: (election: Election, voter: number, attempt: number) => Transaction = memoizeByKey(
  (election: Election, voter: number, attempt: number) =>
    build.cast(build.aBallot(election, voter, [attempt % 2 ? [0, 1] : [1, 0]], `attempt ${attempt}`)),
  (election, voter, attempt) => `${election.fingerprint} ${voter} ${attempt}`,
)

/** The voters and attempts of the ballots that `live` has in the history. */
export const EARLY_BALLOTS: readonly (readonly [voter: number, attempt: number])[] = [
  [6, 0],
  [7, 0],
  [8, 1],
  [6, 1],
]

/** Returns the history with its last blocks, which end `leadMs` before the disposal is due. */
export async function prepareStart(plan: {
  readonly isLong: boolean
  readonly leadMs: number
  readonly removalBlocks: number
}): Promise<Start> {
  const history = await prepareHistory(plan.isLong)
  const { image, blocks } = history.chain
  const chain = { ...history.chain, image: new Map(image), blocks: [...blocks] }

  const measure = aFileRemoval(chain, KEPT)
  const removalHeight = measure.from + plan.removalBlocks
  decide(chain, { ...measure, from: removalHeight })
  build.runUntil(chain, history.dueAt - plan.leadMs)
  const head = await storeUpTo(chain, chain.blocks.length, history.disks.head)
  return { ...history, chain, removalHeight, disks: { ...history.disks, head } }
}

/** Makes the history once in a process. In a long one, each stop is far enough behind for a state sync. */
const prepareHistory = memoizeByKey(async (isLong: boolean): Promise<History> => {
  const trustees = [...FOUNDERS, NEWCOMER].map(trusteeAt)
  const genesis = build.aGenesis({ validators: 4, trustees, addresses: publishedAddresses(4) })
  const chain = build.aChain({ ...genesis, parameters: { ...TIMING, noticeBlocks: 2 } }, SHORT_RESTS)
  admitNewcomer(chain)
  const stops = holdEndedElections(chain)

  scheduleDisposal(chain, GONE)
  const dueAt = chain.state.head.time + 30 * 86_400_000
  const opensAt = dueAt - MAX_LEAD_MS - 2000
  const minHeight = isLong ? stops.declared + MIN_LAG : MIN_LAG_OF_EMPTY - LATER_BLOCKS
  while (chain.state.head.height < minHeight) build.extend(chain, [])
  passDaysUntil(chain, opensAt - 10_000)
  await openLiveElection(chain, { trustees, opensAt, closesAt: dueAt + CLOSES_AFTER_MS })

  const prepared = await storeUpTo(chain, stops.prepared)
  const voting = await storeUpTo(chain, stops.voting, prepared)
  const declared = await storeUpTo(chain, stops.declared, voting)
  const disks = { prepared, voting, declared, head: await storeUpTo(chain, chain.blocks.length, declared) }
  const doomed = transactionsOf(chain).filter(isDoomed)
  return { chain, election: build.beleniosOf(chain, LIVE), doomed, dueAt, disks }
})

/** The first piece of each ended election is its own document. The second is the common one, which `kept` needs. */
function isDoomed(transaction: Transaction): boolean {
  if (transaction.kind === 'ballot') return transaction.ballot.uuid === GONE
  if (transaction.kind === 'rollChunk') return transaction.uuid === GONE
  return transaction.kind === 'filePiece' && transaction.index === 0
}

function decide(chain: build.TestChain, measure: Measure): void {
  const [mover, ...others] = FOUNDERS.map(nameOf)
  const motion = aMotionFor(chain, mover!, measure)
  build.extend(chain, [motion, ...others.map((name) => anApproval(chain, name, motion))])
}

function admitNewcomer(chain: build.TestChain): void {
  const name = nameOf(NEWCOMER)
  const addresses = [`/ip4/192.0.2.1/tcp/7000/p2p/${peerIdOf(name)}`]
  const joining = { name, publicKey: build.keyOf(name), addresses }
  const changes = [{ office: 'validator', leaving: build.keyOf(nameOf(3)), joining }] as const
  decide(chain, { kind: 'offices', changes, from: 4 })
  build.extend(chain, [anAcceptance(chain, name, 1)])
  while (chain.state.head.height < 6) build.extend(chain, [])
  assert.deepEqual(validatorsAt(chain.state, 6).at(-1), joining.publicKey)
}

function aRollOf(voters: readonly number[]) {
  return voters.map((voter) => ({ credential: publicCredential(build.secretOf(voter)), weight: 1n }))
}

function holdEndedElections(chain: build.TestChain): Record<Stop, number> {
  const elections = [GONE, KEPT].map((uuid, number) => ({
    uuid,
    voters: [0, 1, 2].map((i) => 3 * number + i),
  }))
  for (const { uuid, voters } of elections) prepareWithDocuments(chain, uuid, voters)
  build.extend(chain, [], build.recordOf(chain, GONE).draft.opensAt)

  const vote = (places: readonly number[], seed: string): number => {
    const ballots = places.flatMap((place) =>
      elections.map(({ uuid, voters }) =>
        build.aBallot(build.beleniosOf(chain, uuid), voters[place]!, undefined, seed),
      ),
    )
    build.extend(chain, ballots.map(build.cast))
    return chain.state.head.height
  }
  const [prepared, voting] = [chain.state.head.height, vote([0, 1], 'first')]
  vote([2, 0], 'later')
  build.closeElection(chain, GONE)
  for (const { uuid } of elections) {
    decryptBy(chain, uuid)
    agreeOn(chain, uuid, declaring())
  }
  return { prepared, voting, declared: chain.state.head.height }
}

function prepareWithDocuments(chain: build.TestChain, uuid: string, voters: readonly number[]): void {
  const documents = [`${uuid}.pdf`, 'Common.pdf']
  const files = documents.map((file) => {
    const content = createHash('shake128', { outputLength: 300 }).update(file).digest('hex')
    return [`document ${file}`, utf8(`%PDF-1.4\n${content}`)] as const
  })
  const questions = documents.map((document) => ({ ...build.QUESTIONS[0], question: document, document }))
  const draft = build.aDraft(aCouncilDraft({ fields: { questions }, files: new Map(files) }, { uuid }))
  const preparation = build.aPreparation(chain.networkId, draft, aRollOf(voters))

  build.extend(chain, [preparation.draft])
  const { ids } = build.recordOf(chain, uuid).pieces!
  const missing = preparation.chunks.filter((one) => one.kind !== 'filePiece' || ids[one.index] === undefined)
  build.extend(chain, [...preparation.keys, ...missing, ...preparation.signatures])
}

async function openLiveElection(
  chain: build.TestChain,
  terms: Pick<ElectionDraft, 'trustees' | 'opensAt' | 'closesAt'>,
): Promise<void> {
  const draft = build.aDraft({ ...terms, uuid: LIVE, mandatoryTrustees: [], trusteeThreshold: 3 })
  const preparation = build.aPreparation(chain.networkId, draft, aRollOf(LIVE_VOTERS))
  build.extend(chain, [preparation.draft])
  build.extend(chain, [...preparation.chunks, ...preparation.signatures])

  const sent = new Map<string, Uint8Array>()
  const ground = {
    chain: { state: () => chain.state },
    ballots: { loadTransaction: async (id: Uint8Array) => sent.get(toHex(id)) },
  }
  for (;;) {
    const acts = await ceremonyActs(ground, LIVE, chain.networkId, NEWCOMER + 1)
    if (acts.length === 0) break
    for (const act of acts) sent.set(toHex(transactionId(act)), encodeTransaction(act))
    build.extend(chain, acts)
  }

  build.extend(chain, [], terms.opensAt)
  for (const [voter, attempt] of EARLY_BALLOTS)
    build.extend(chain, [ballotOf(build.beleniosOf(chain, LIVE), voter, attempt)])
}

/** Returns the disk of a node that had `before`, and has executed the further blocks up to a height. */
async function storeUpTo(
  made: build.TestChain,
  height: number,
  before?: ChainContent,
): Promise<ChainContent> {
  const { genesis, networkId } = made
  const database = before === undefined ? aChainDatabase() : await writeChainContent(before)
  const store = await openChainStore(database, networkId)
  const chain = await Chain.open(
    { genesis, networkId, release: SHORT_RESTS },
    {
      store,
      verifier: VERIFIER,
      ballots: createBallotArchive(store),
      clock: createManualClock(genesis.time),
    },
  )
  for (const block of made.blocks.slice(store.height(), height)) {
    const whole = unwrap(decodeWholeBlock(encodeBlock(block)))
    await chain.commit(unwrap(await chain.executeBlock(whole)), aCertificate(networkId, block, FOUNDERS))
  }
  return readChainContent(database)
}
