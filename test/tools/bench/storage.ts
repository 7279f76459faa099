/**
 * Measures what a ballot of one ciphertext costs on disk, in the memory of a node, on the wire, and in the
 * proofs that clients ask for.
 *
 * On disk: a chain of `--ballots N` ballots, each by another voter, in blocks of a hundred, with the
 * certificates of four validators, after a full compaction. The size of the whole directory counts, including
 * the roll. In memory: the id of each ballot in the order of the board, its position by id, and its id as the
 * ballot that counts for its voter, all in the ledger's own structures. On the wire: the bytes of a message,
 * divided by its number of ballots.
 *
 * Reference: the 416 bytes that such a ballot needs at least (13 points and scalars of 32 bytes: a
 * ciphertext, two proofs of two branches, the credential, the signature); in memory, the two ids alone.
 */
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { unwrap } from '../../../core/base/result.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { ballotId } from '../../../core/election/ballots/tracker.ts'
import { decodeBlock } from '../../../core/ledger/blocks/block.ts'
import { BOARD_DEPTH, ROLL_DEPTH } from '../../../core/ledger/limits.ts'
import { proveBallot } from '../../../core/ledger/proofs/queries.ts'
import { encodeBallotProof } from '../../../core/ledger/proofs/queries-ssz.ts'
import type { TransactionOf } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { EMPTY_TRIE, trieRoot, withIdInTrie } from '../../../core/ledger/trees/id-trie.ts'
import {
  computeMerkleListRoot,
  createZeroMerkleList,
  type ListTree,
  withListValue,
  withListValueAppended,
} from '../../../core/ledger/trees/list-tree.ts'
import { encodeTransactionBatch } from '../../../network/messages/transactions.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { openChainStore } from '../../../storage/chain-store.ts'
import { openChainDatabase } from '../../../storage/level-database.ts'
import { estimateDiskSizeByKind } from '../../../storage/sizes.ts'
import { loadStateFrom } from '../../support/ledger/whole-state.ts'
import { type MadeNetwork, withNetwork } from './made-network.ts'
import type { BenchOptions, BenchReporter } from './report.ts'

const PER_BLOCK = 100
const CONTENT = ["a ballot's content", 13 * 32] as const

/** Prints `storage.disk*`, `storage.wire.*`, `storage.proof.*` and `storage.memory`. */
export async function run(report: BenchReporter, { ballots }: BenchOptions): Promise<void> {
  const plan = { validators: 4, ballots, perBlock: PER_BLOCK, areDistinct: true }
  await withNetwork(plan, async (network) => {
    await reportDisk(report, network, ballots)
    await reportMessages(report, network)
  })
  reportMemory(report)
}

async function reportDisk(
  report: BenchReporter,
  { nodes, head }: MadeNetwork,
  ballots: number,
): Promise<void> {
  const path = dataPaths(nodes[0]!.home).database
  const database = await openChainDatabase(path)
  await database.compact()
  const kinds = await estimateDiskSizeByKind(database)
  await database.close()
  let bytes = 0
  for (const name of await readdir(path)) bytes += (await stat(join(path, name))).size
  const note = `${ballots} ballots in ${head.height} blocks, everything included`
  report('storage.disk', bytes / ballots, 'B', { against: CONTENT, note })
  for (const [kind, size] of Object.entries(kinds)) report(`storage.disk.${kind}`, size / ballots, 'B')
}

/**
 * Reports the bytes for each ballot in messages that carry ballots, and in a proof that a ballot is on the
 * board or not.
 */
async function reportMessages(
  report: BenchReporter,
  { nodes, trust, head, uuid }: MadeNetwork,
): Promise<void> {
  const store = await openChainStore(
    await openChainDatabase(dataPaths(nodes[0]!.home).database),
    trust.networkId,
  )
  try {
    const { block, certificate } = (await store.loadBlock(head.height))!
    const transactions = unwrap(decodeBlock(block)).transactions.map((bytes) => ({ bytes }))
    const count = transactions.length
    for (const [message, bytes, note] of [
      ['one', encodeTransactionBatch(transactions.slice(0, 1)).length, 'submitted or gossiped alone'],
      ['batch', encodeTransactionBatch(transactions).length / count, `in a batch of ${count}`],
      ['certified', (block.length + certificate.length) / count, `in a fetched block of ${count}`],
    ] as const)
      report(`storage.wire.${message}`, bytes, 'B', { against: CONTENT, note })

    const state = unwrap(await loadStateFrom(trust.genesis, trust.networkId, store.stateEntries()))
    const { ballot } = unwrap(decodeTransaction(transactions[0]!.bytes)) as TransactionOf<'ballot'>
    for (const [name, id] of [
      ['present', ballotId(ballot)],
      ['absent', sha256('no ballot')],
    ] as const) {
      const proof = encodeBallotProof(proveBallot(state, { uuid, ballotId: id }))
      report(`storage.proof.${name}`, proof.length, 'B', { note: 'that a ballot is on the board, or is not' })
    }
  } finally {
    await store.close()
  }
}

const BOARD_BALLOTS = 400_000
/** Coprime to the number of ballots, so that the voters come in a scattered order. */
const STRIDE = 7919

function reportMemory(report: BenchReporter): void {
  // This board is built first, so that code and constants are already loaded.
  boardOf(10_000)
  const before = usedBytes()
  const board = boardOf(BOARD_BALLOTS)
  const bytes = (usedBytes() - before) / board.ballots.length
  const note = `a ballot on a board of ${BOARD_BALLOTS}, each by another voter`
  report('storage.memory', bytes, 'B', { against: ['its id twice', 2 * 32], note })
}

function boardOf(count: number): { readonly ballots: ListTree; readonly others: readonly unknown[] } {
  let ballots = createZeroMerkleList(BOARD_DEPTH)
  let counting = createZeroMerkleList(ROLL_DEPTH, count)
  let seen = EMPTY_TRIE
  for (let i = 0; i < count; i++) {
    const id = sha256(`ballot ${i}`)
    seen = withIdInTrie(seen, id, i)
    ballots = withListValueAppended(ballots, id)
    counting = withListValue(counting, (i * STRIDE) % count, id)
    // Each block asks for the roots, which then stay in memory.
    if (i % PER_BLOCK !== 0) continue
    for (const list of [ballots, counting]) computeMerkleListRoot(list)
    trieRoot(seen)
  }
  return { ballots, others: [counting, seen] }
}

/** Returns the bytes of all reachable objects. */
function usedBytes(): number {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  collect()
  collect()
  const { heapUsed, external } = process.memoryUsage()
  return heapUsed + external
}
