/**
 * Trustees that run alone (`psephos trustee run`), and peers that show them a chain that the test has made.
 */

import { strict as assert } from 'node:assert'
import { fetchWeightFacts } from '../../../apps/office/acts/consequences/public-figures.ts'
import { createRecount } from '../../../client/archive/recount.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { decodePartialDecryption } from '../../../core/election/formats/decryption-ssz.ts'
import { decodeTally } from '../../../core/election/tally/encrypted-tally.ts'
import { computeResult } from '../../../core/election/tally/result.ts'
import { subjectOf } from '../../../core/ledger/blocks/election-index.ts'
import { buildBeleniosTrustees, ownerOf, trusteePlace } from '../../../core/ledger/record/trustees.ts'
import type { Transaction, TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionWithCeremony, Genesis } from '../../../core/ledger/types.ts'
import { MAX_ACT_HEIGHTS } from '../../../network/limits.ts'
import {
  decodeBlocksRequest,
  decodeLightRequest,
  encodeCertifiedBlock,
} from '../../../network/messages/blocks.ts'
import { decodeActsRequest, encodeHeights } from '../../../network/messages/queries.ts'
import { decodeIds, decodeTransactionBatch, encodeOutcomes } from '../../../network/messages/transactions.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { createArchiveHandler } from '../../../node/rpc/archive.ts'
import { requireWellFormed, serveElectionQueries } from '../../../node/rpc/election-queries.ts'
import { streamLightBlocks } from '../../../node/rpc/light-blocks.ts'
import {
  createMemoryDecryptionRecords,
  type DecryptionRecords,
} from '../../../node/safety/trustee-decryptions.ts'
import type { Logger } from '../../../node/system/log/logger.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import { createShuffleVerifier } from '../../../node/trustee/shuffle-verifier.ts'
import { createClientBoard } from '../../../node/trustee/standalone/client-board.ts'
import type { Trustee } from '../../../node/trustee/trustee.ts'
import type { ManualClock } from '../basics/manual-clock.ts'
import { createClient } from '../client/client.ts'
import { seededRandom } from '../ledger/ledger-builders.ts'
import { createMemoryHub, type MemoryHub } from '../network/memory-hub.ts'
import { createInlineVerifier } from '../node/inline-verifier.ts'
import type { NodeChain } from '../node/node-chain.ts'
import { createTrustee } from './create.ts'
import { createInlineMixer } from './inline-mixer.ts'
import { seedOf } from './material.ts'
import { electionWithCeremonyOn } from './on-chain.ts'

/** Two peers that show a chain, and the decryptions that were submitted to them. */
export interface ShownChain {
  readonly hub: MemoryHub
  readonly peers: readonly string[]
  readonly decryptions: readonly TransactionOf<'partialDecryption'>[]
  /** Everything that was submitted. */
  readonly submitted: Transaction[]
}

/** Shows a chain to all clients. */
export async function showChain(on: NodeChain): Promise<ShownChain> {
  const { clock, chain, ballots, blocks } = on
  const hub = createMemoryHub({ now: () => clock.now() })
  const submitted: Transaction[] = []
  const decryptions = new Map<string, TransactionOf<'partialDecryption'>>()
  const names = ['peer 1', 'peer 2']
  for (const name of names) {
    const transport = hub.transport(name)
    await transport.start()
    serveElectionQueries(transport, { chain, clock })
    const archive = createArchiveHandler({ chain, ballots, clock })
    transport.handle('light', (_from, request) =>
      streamLightBlocks(requireWellFormed(decodeLightRequest(request)), { chain, blocks }),
    )
    transport.handle('transactions', async function* (_from, request) {
      for (const id of requireWellFormed(decodeIds(request))) {
        const found = await ballots.loadTransaction(id)
        if (found !== undefined) yield found
      }
    })
    transport.handle('acts', async function* (_from, request) {
      const { uuid, from } = requireWellFormed(decodeActsRequest(request))
      yield encodeHeights(await on.store.findHeightsBySubject(subjectOf(uuid), from, MAX_ACT_HEIGHTS))
    })
    transport.handle('blocks', async function* (_from, request) {
      const { from, count } = requireWellFormed(decodeBlocksRequest(request))
      for (let height = from; height < from + count; height++)
        yield encodeCertifiedBlock((await blocks.loadBlock(height))!)
    })
    transport.handle('archive', (_from, request, signal) => archive(request, signal))
    transport.handle('submit', async function* (_from, request) {
      const batch = requireWellFormed(decodeTransactionBatch(request))
      for (const { bytes } of batch) {
        const transaction = unwrap(decodeTransaction(bytes))
        submitted.push(transaction)
        if (transaction.kind === 'partialDecryption') decryptions.set(toHex(transaction.trustee), transaction)
      }
      yield encodeOutcomes(batch.map(() => ({ code: 'accepted', detail: '' })))
    })
  }
  return {
    hub,
    peers: names.map((name) => `/memory/${name}`),
    submitted,
    get decryptions() {
      return [...decryptions.values()]
    },
  }
}

export interface AloneOptions {
  /** The genesis file in its home. */
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  /** The clock of its machine. */
  readonly clock: ManualClock
  readonly logger: Logger
  /** The decryptions recorded in its home. Default: none. */
  readonly decryptions?: DecryptionRecords
  readonly minVoters?: number
  /** What a faulty quorum of validators certifies instead of the real standing. */
  readonly certified?: (standing: ElectionWithCeremony) => ElectionWithCeremony
}

let starts = 0

/** Starts a trustee with an empty light store. The test decides when time passes. */
export async function startAloneOn(shown: ShownChain, name: string, options: AloneOptions): Promise<Trustee> {
  const { genesis, networkId, clock, logger, minVoters = 0, certified: change = (one) => one } = options
  const { peers } = shown
  const start = starts++
  const transport = shown.hub.transport(`${name}, start ${start}`)
  await transport.start()
  const random = seededRandom(`${name}, start ${start}`)
  const client = createClient(
    { trust: { genesis, networkId }, peers, rotates: true, overlap: 'quorum' },
    {
      transport,
      random,
      now: () => clock.now(),
      sleep: (ms) => sleep(clock, ms),
      setTimer: clock.setTimer,
      timeOfDay: () => clock.now(),
    },
  )
  const startVerifier = () => createInlineVerifier({ clock })
  const mixer = createInlineMixer(`${name}, start ${start}`)
  const checkShuffle = createShuffleVerifier(mixer)
  const checkTally = createRecount({
    networkId,
    transport,
    peers,
    client,
    clock,
    startVerifier,
    checkShuffle,
  })
  const board = createClientBoard(deriveTrusteePublicKey(seedOf(name)), {
    client,
    clock,
    onPeers: () => {},
    checkTally,
    loadWeightFacts: (record) => fetchWeightFacts(client, record),
  })
  const trustee = createTrustee(
    { networkId, seed: seedOf(name), minVoters },
    {
      clock,
      random,
      board: { ...board, elections: async () => (await board.elections()).map(change) },
      decryptions: options.decryptions ?? createMemoryDecryptionRecords(),
      mixer,
      logger,
      onFailure: (error) => assert.fail(String(error)),
    },
  )
  trustee.start()
  return trustee
}

/**
 * Returns what the submitted partial decryptions reveal about an election; undefined if there are too few.
 */
export function revealed(
  shown: ShownChain,
  on: NodeChain,
  uuid: string,
): readonly (readonly bigint[])[] | undefined {
  const { record, ceremony } = electionWithCeremonyOn(on, uuid)
  const { draft } = record
  const owned = shown.decryptions.map(({ trustee, decryption }) => ({
    owner: ownerOf(draft, ceremony, trusteePlace(draft, trustee) ?? assert.fail()) ?? assert.fail(),
    decryption: unwrap(decodePartialDecryption(decryption)),
  }))
  const tally = unwrap(decodeTally(draft.questions, record.tally ?? assert.fail('no tally')))
  const result = computeResult(buildBeleniosTrustees(draft, ceremony), tally, owned, record.votedWeight)
  return result.ok ? result.value : undefined
}
