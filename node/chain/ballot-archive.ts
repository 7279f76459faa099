/**
 * Reads finalised transactions from the chain store by id. Caches a few decoded blocks, because callers often
 * read neighbouring transactions.
 *
 * An id covers all bytes of its transaction, so a transaction that has its id is sound, even if the rest of
 * its block is not. Only if the indexed place has something else, the whole block is checked
 * (`stored-blocks.ts`). Each read can then reject with a `DamagedBlockError`.
 */
import { assert, equalBytes, LruMap, toHex } from '../../core/base/index.ts'
import { sha256 } from '../../core/crypto/index.ts'
import { type AnyBallot, anyBallotJson, ballotId } from '../../core/election/index.ts'
import type { Block, Transaction } from '../../core/ledger/index.ts'
import { decodeBlock, decodeTransaction, encodeTransaction, transactionId } from '../../core/ledger/index.ts'
import { type ChainStore, StorageError } from '../../storage/index.ts'
import { NodeError } from '../system/error.ts'
import { MAX_CACHED_BLOCKS } from './limits.ts'

export interface BallotArchive {
  /**
   * Reads a finalised ballot. The caller must know that the ballot exists, because a missing ballot is
   * reported as damaged storage.
   */
  loadBallot(id: Uint8Array): Promise<AnyBallot>
  /** Reads a transaction. For a ballot's id it leaves out any replacement, so that the answer has that id. */
  loadTransaction(id: Uint8Array): Promise<Uint8Array | undefined>
}

/** A ballot archive that can also read the ballots of a whole bulletin board quickly. */
export interface BoardArchive extends BallotArchive {
  /**
   * Returns a function that reads a ballot's JSON by id. The function is fastest if ballots are read in the
   * order of the bulletin board, because it first looks right after the ballot that it read last.
   */
  createTextReader(): (id: Uint8Array) => Promise<string>
  /** Reads the content of a `mixingPiece` that an election's record lists as final. */
  readonly loadPiece: (id: Uint8Array) => Promise<Uint8Array>
}

/** Maximum number of ballots that a sequential read skips before it uses the database's index instead. */
const MAX_SKIPPED_BALLOTS = 4

interface FoundTransaction {
  readonly encoded: Uint8Array
  readonly transaction: Transaction
  readonly block: Block
  readonly index: number
}

type BlockPosition = Pick<FoundTransaction, 'block' | 'index'>

/** `checkedStore` reads the blocks of `store`, and rejects if one is damaged. */
export function createBallotArchive(
  store: Pick<ChainStore, 'loadBlock' | 'findTransactionLocations'>,
  checkedStore: Pick<ChainStore, 'loadBlock'> = store,
): BoardArchive {
  const cachedBlocks = new LruMap<Block>(MAX_CACHED_BLOCKS)
  /** The cached blocks that have passed the check, so that wrong ids do not cause further reads. */
  const soundBlocks = new WeakSet<Block>()

  const loadAndCacheBlock = async (height: number, from: typeof checkedStore): Promise<Block | undefined> => {
    const stored = await from.loadBlock(height)
    const decoded = stored && decodeBlock(stored.block)
    if (!decoded?.ok) return undefined

    cachedBlocks.set(String(height), decoded.value)
    if (from === checkedStore) soundBlocks.add(decoded.value)
    return decoded.value
  }

  const loadUncheckedBlock = (height: number): Promise<Block | undefined> =>
    loadAndCacheBlock(height, store).catch((error: unknown) => {
      if (error instanceof StorageError && error.code === 'damaged') return undefined
      throw error
    })

  const findTransaction = async (id: Uint8Array): Promise<FoundTransaction | undefined> => {
    for (const { height, index } of await store.findTransactionLocations(id)) {
      const block = cachedBlocks.get(String(height)) ?? (await loadUncheckedBlock(height))
      const isSound = block !== undefined && soundBlocks.has(block)
      let found = findTransactionIfIdMatches(block, index, id)
      if (found === undefined && !isSound)
        found = findTransactionIfIdMatches(await loadAndCacheBlock(height, checkedStore), index, id)
      if (found !== undefined) return found
    }
    return undefined
  }

  const findBallot = async (id: Uint8Array): Promise<FoundTransaction & { readonly ballot: AnyBallot }> => {
    const found = await findTransaction(id)
    if (found === undefined) {
      throw new NodeError('storage-damaged', `ballot ${toHex(id)} is on the board and not in the database`)
    }
    assert(found.transaction.kind === 'ballot', 'an id on the board is that of a ballot')
    return { ...found, ballot: found.transaction.ballot }
  }

  return {
    loadTransaction: async (id) => (await findTransaction(id))?.encoded,
    loadBallot: async (id) => (await findBallot(id)).ballot,
    loadPiece: async (id) => {
      const transaction = (await findTransaction(id))?.transaction
      if (transaction?.kind === 'mixingPiece') return transaction.content
      throw new NodeError('storage-damaged', `piece ${toHex(id)} of a count is not in the database`)
    },
    createTextReader: () => {
      let lastPosition: BlockPosition | undefined
      return async (id) => {
        const next = lastPosition && findBallotInNextTransactions(lastPosition, id)
        if (next !== undefined) {
          lastPosition = next
          return next.text
        }

        const { ballot, block, index } = await findBallot(id)
        lastPosition = { block, index }
        return anyBallotJson(ballot)
      }
    },
  }
}

/** Returns the transaction at this index of a block, if it or its ballot has this id. */
function findTransactionIfIdMatches(
  block: Block | undefined,
  index: number,
  id: Uint8Array,
): FoundTransaction | undefined {
  const encoded = block?.transactions[index]
  if (block === undefined || encoded === undefined) return undefined

  const decoded = decodeTransaction(encoded)
  if (!decoded.ok) return undefined
  if (equalBytes(transactionId(decoded.value), id))
    return { encoded, transaction: decoded.value, block, index }

  if (decoded.value.kind !== 'ballot' || !equalBytes(ballotId(decoded.value.ballot), id)) return undefined
  const transaction = { kind: 'ballot', ballot: decoded.value.ballot } as const
  return { encoded: encodeTransaction(transaction), transaction, block, index }
}

/** Returns the JSON and position of the ballot with this id, if it closely follows `index` in the block. */
function findBallotInNextTransactions(
  { block, index }: BlockPosition,
  id: Uint8Array,
): (BlockPosition & { readonly text: string }) | undefined {
  for (let next = index + 1; next <= index + 1 + MAX_SKIPPED_BALLOTS; next++) {
    const decoded = decodeTransaction(block.transactions[next] ?? new Uint8Array())
    if (!decoded.ok || decoded.value.kind !== 'ballot') return undefined
    const text = anyBallotJson(decoded.value.ballot)
    if (equalBytes(sha256(text), id)) return { block, index: next, text }
  }
  return undefined
}
