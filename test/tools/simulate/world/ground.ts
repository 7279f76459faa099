/**
 * The ground on which prepared chains grow: blocks without agreement, and what trustees do for the keys of
 * their elections.
 */
import { strict as assert } from 'node:assert'
import { RELEASE } from '../../../../core/ledger/kinds/release.ts'
import type { Release } from '../../../../core/ledger/protocol-version.ts'
import { electionCeremony, electionRecord } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, encodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { Genesis } from '../../../../core/ledger/types.ts'
import { type BallotArchive, createBallotArchive } from '../../../../node/chain/ballot-archive.ts'
import { Chain } from '../../../../node/chain/chain.ts'
import { findDueTrusteeDuty } from '../../../../node/keys/trustee/duty.ts'
import { createDutyTransaction, type TrusteeIdentity } from '../../../../node/keys/trustee/transactions.ts'
import { deriveTrusteePublicKey } from '../../../../node/keys/trustee-secrets.ts'
import { openChainStore } from '../../../../storage/chain-store.ts'
import type { ChainDatabase } from '../../../../storage/types.ts'
import { aCertificate } from '../../../support/ledger/forged-blocks.ts'
import { GENESIS_TIME, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'
import { createInlineVerifier } from '../../../support/node/inline-verifier.ts'
import { trusteeSeedAt } from '../../../support/node/node-network.ts'
import { processClock, VirtualClock } from './clock.ts'

/** This release, with rests so short that a run has several. */
export const SHORT_RESTS: Release = {
  ...RELEASE,
  versions: RELEASE.versions.map((rules) =>
    rules.rest === undefined ? rules : { ...rules, rest: { restMs: 12_000, quietMs: 2000 } },
  ),
}

/** A chain that grows without agreement, under certificates of all validators. */
export interface Ground {
  readonly chain: Chain
  readonly ballots: BallotArchive
  /** One more block with all of these transactions, a second after the one before unless at a given time. */
  extend(transactions: readonly Transaction[], time?: number): Promise<void>
}

export async function openGround(
  genesis: Genesis,
  networkId: Uint8Array,
  database: ChainDatabase,
): Promise<Ground> {
  const clock = processClock(
    new VirtualClock(GENESIS_TIME),
    () => 0,
    () => false,
  )
  const store = await openChainStore(database, networkId)
  const ballots = createBallotArchive(store)
  const verifier = createInlineVerifier({ clock })
  const chain = await Chain.open(
    { genesis, networkId, release: SHORT_RESTS },
    { store, verifier, ballots, clock },
  )
  return {
    chain,
    ballots,
    extend: async (transactions, time = Math.max(GENESIS_TIME, chain.state().head.time) + 1000) => {
      const { block, rejected } = await chain.buildBlock(transactions.map(encodeWithId), time)
      assert.equal(rejected.size, 0)
      const forBlock = { header: block.header, transactions: transactions.map(encodeTransaction) }
      await chain.commit(block, aCertificate(networkId, forBlock, [...genesis.validators.keys()]))
    },
  }
}

interface Archived {
  readonly ballots: Pick<BallotArchive, 'loadTransaction'>
}

/** What the trustees do next in the key ceremony, all at once; nothing when it is over. */
export async function ceremonyActs(
  { chain, ballots }: { readonly chain: Pick<Chain, 'state'> } & Archived,
  uuid: string,
  networkId: Uint8Array,
  trustees: number,
): Promise<readonly Transaction[]> {
  const record = electionRecord(chain.state(), uuid)
  const ceremony = electionCeremony(chain.state(), uuid)
  assert.ok(record !== undefined && ceremony !== undefined, 'the election is drafted')
  const acts: Transaction[] = []
  for (let index = 0; index < trustees; index++) {
    const seed = trusteeSeedAt(index)
    const duty = findDueTrusteeDuty({ record, ceremony }, deriveTrusteePublicKey(seed))
    if (duty === undefined) continue
    const acted = await createDutyTransaction(actorOf({ ballots }, networkId, index, duty.kind), duty, {
      record,
      ceremony,
    })
    assert.ok(acted.ok, 'an honest trustee does its duty')
    acts.push(acted.value)
  }
  return acts
}

/** A trustee at work. Its randomness depends on what it does. */
export function actorOf(
  { ballots }: Archived,
  networkId: Uint8Array,
  index: number,
  work: string,
): TrusteeIdentity {
  return {
    networkId,
    seed: trusteeSeedAt(index),
    random: seededRandom(`trustee ${index}: ${work}`),
    transaction: async (id) => {
      const decoded = decodeTransaction((await ballots.loadTransaction(id)) ?? new Uint8Array(0))
      return decoded.ok ? decoded.value : undefined
    },
    pause: async () => {},
  }
}
