/** A node's chain in memory that grows without agreement: certificates are made with the validators' keys. */

import { createUuid } from '../../../core/election/setup/election.ts'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft, Genesis } from '../../../core/ledger/types.ts'
import { type BoardArchive, createBallotArchive } from '../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../node/chain/chain.ts'
import { StoredBlocks } from '../../../node/chain/stored-blocks.ts'
import type { BallotVerifier } from '../../../node/chain/verifier/verifier.ts'
import { Mempool, type MempoolOptions } from '../../../node/mempool/mempool.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { type Meter, NO_METER } from '../../../node/system/meter.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import type { ChainStore } from '../../../storage/types.ts'
import { createManualClock, type ManualClock } from '../basics/manual-clock.ts'
import { aCertificate } from '../ledger/certificates.ts'
import {
  aBallot,
  aDraft,
  aGenesis,
  aPreparation,
  aRoll,
  cast,
  GENESIS_TIME,
  named,
  seededRandom,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { encodeWithId } from '../ledger/plain-transactions.ts'
import { choiceElectionOf } from '../ledger/whole-state.ts'
import { aChainDatabase } from '../storage/memory-chain.ts'
import { createInlineVerifier } from './inline-verifier.ts'

export interface NodeChain {
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly clock: ManualClock
  readonly store: ChainStore
  readonly blocks: StoredBlocks
  readonly ballots: BoardArchive
  readonly verifier: BallotVerifier
  readonly chain: Chain
  readonly mempool: Mempool
  /** Adds a block with these transactions, at the clock's time or at a later one. */
  extend(transactions: readonly Transaction[], time?: number): Promise<void>
}

export interface NodeChainOptions {
  readonly mempool?: MempoolOptions
  readonly maxJobs?: number
  /** Default: a verifier without threads. */
  readonly verifier?: BallotVerifier
  readonly meter?: Meter
  readonly genesis?: Genesis
  /** Use the id of another genesis file, for a made-up chain. */
  readonly networkId?: Uint8Array
  /** The validators that sign its blocks. Default: the first two. */
  readonly signers?: readonly number[]
}

/** Creates an empty chain and its mempool, by default in a network of two validators. */
export async function aNodeChain(options: NodeChainOptions = {}): Promise<NodeChain> {
  const { genesis = aGenesis(), signers = [0, 1] } = options
  const networkId = options.networkId ?? networkIdOf(genesisFile(genesis))
  const clock = createManualClock(GENESIS_TIME + 1000)
  const store = await openChainStore(aChainDatabase(), networkId)
  const ballots = createBallotArchive(store)
  const { maxJobs } = options
  const verifier =
    options.verifier ?? createInlineVerifier({ clock, ...(maxJobs === undefined ? {} : { maxJobs }) })
  const chain = await Chain.open({ genesis, networkId }, { store, verifier, ballots, clock })
  const mempool = new Mempool(options.mempool ?? {}, {
    chain,
    verifier,
    clock,
    meter: options.meter ?? NO_METER,
  })
  chain.onCommit((committed) => mempool.afterCommit(committed))
  return {
    genesis,
    networkId,
    clock,
    store,
    blocks: new StoredBlocks({ store, chain, clock, logger: SILENT }),
    ballots,
    verifier,
    chain,
    mempool,
    extend: async (transactions, time) => {
      const at = time ?? Math.max(clock.now(), chain.state().head.time + 1)
      if (at > clock.now()) await clock.advance(at - clock.now())
      const { block } = await chain.buildBlock(
        transactions.map((one) => encodeWithId(named(chain.state(), one))),
        at,
      )
      await chain.commit(block, aCertificate(networkId, block, signers))
    },
  }
}

/** Returns the chain's present state in the form that the builders of transactions take. */
export function chainViewOf({ networkId, chain }: NodeChain): Pick<TestChain, 'networkId' | 'state'> {
  return { networkId, state: chain.state() }
}

/** Brings an election with this many voters to `open` on the chain. Returns its draft. */
export async function openElectionOn(on: NodeChain, voters: number): Promise<ElectionDraft> {
  const [draft] = await openElectionsOn(on, [voters])
  return draft!
}

/** Brings a draft to `open` on the chain. */
export async function openDraftOn(on: NodeChain, draft: ElectionDraft, voters: number): Promise<void> {
  const { draft: first, keys, chunks, signatures } = aPreparation(on.networkId, draft, aRoll(voters))
  for (const transactions of [[first], keys, ...chunks.map((chunk) => [chunk]), signatures])
    await on.extend(transactions)
  await on.extend([], draft.opensAt)
}

/** Opens several elections with these numbers of voters. */
export async function openElectionsOn(
  on: NodeChain,
  voters: readonly number[],
): Promise<readonly ElectionDraft[]> {
  const drafts = voters.map((_, i) => aDraft(i === 0 ? {} : { uuid: createUuid(seededRandom(`uuid ${i}`)) }))
  for (const [i, draft] of drafts.entries()) {
    const preparation = aPreparation(on.networkId, draft, aRoll(voters[i]!))
    await on.extend([preparation.draft])
    await on.extend([...preparation.keys, ...preparation.chunks, ...preparation.signatures])
  }
  await on.extend([], drafts[0]!.opensAt)
  return drafts
}

/**
 * Creates a ballot for an election on the chain. It names the ballot that counts now, and `id` is its
 * transaction's.
 */
export function ballotOn(
  on: NodeChain,
  uuid: string,
  voter: number,
  seed?: string,
): { readonly transaction: Transaction; readonly bytes: Uint8Array; readonly id: string } {
  const election = choiceElectionOf(electionRecord(on.chain.state(), uuid)!)!
  const ballot = aBallot(election, voter, [[1, 0]], seed)
  const { transaction, bytes, id } = encodeWithId(named(on.chain.state(), cast(ballot)))
  return { transaction, bytes, id }
}
