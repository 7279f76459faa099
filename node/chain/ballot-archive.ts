/**
 * Reads finalised transactions from the chain store by id. Caches a few decoded blocks, because callers often
 * read neighbouring transactions.
 *
 * An id covers all bytes of its transaction, so a transaction that has its id is sound, even if the rest of
 * its block is not. Only if the indexed place has something else, the whole block is checked
 * (`stored-blocks.ts`). Each read can then reject with a `DamagedBlockError`.
 *
 * While the chain has a gap, a transaction that is not found may lie in it. A read then rejects with a
 * `LackingHistoryError`, and never says that it is absent.
 */
import { assert } from '../../core/base/assert.ts'
import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { LruMap } from '../../core/base/lru-map.ts'
import { sha256 } from '../../core/crypto/hash.ts'
import { ballotId } from '../../core/election/ballots/tracker.ts'
import { anyBallotJson } from '../../core/election/formats/ballot-json.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'
import { decodeBlock, sliceTransaction } from '../../core/ledger/blocks/block.ts'
import { subjectOf } from '../../core/ledger/blocks/election-index.ts'
import { MAX_BLOCK_BYTES } from '../../core/ledger/limits.ts'
import type { Transaction, TransactionOf } from '../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  encodeTransaction,
  isEncodedBallot,
  transactionId,
} from '../../core/ledger/transactions/transaction-ssz.ts'
import type { Block } from '../../core/ledger/types.ts'
import { StorageError } from '../../storage/errors.ts'
import type { ChainStore } from '../../storage/types.ts'
import { NodeError } from '../system/error.ts'
import { LackingHistoryError } from './damaged-block.ts'
import { MAX_CACHED_BLOCKS } from './limits.ts'

export interface BallotArchive {
  /**
   * Reads a finalised ballot. The caller must know that the ballot exists, because a missing ballot is
   * reported as damaged storage.
   */
  loadBallot(id: Uint8Array): Promise<AnyBallot>
  /** Reads a transaction. For a ballot's id it leaves out any replacement and limit proof, so that the answer has that id. */
  loadTransaction(id: Uint8Array): Promise<Uint8Array | undefined>
  /** Reads the reason of the last signature under a release of this election; undefined if there is none. */
  loadReleaseReason(uuid: string): Promise<string | undefined>
}

/** A ballot archive that can also read the ballots of a whole bulletin board quickly. */
export interface BoardArchive extends BallotArchive {
  /**
   * Returns a function that reads a ballot's JSON by id. The function is fastest if ballots are read in the
   * order of the bulletin board, because it first looks right after the ballot that it read last. It
   * passes the ballot's limit proof, if there is one, to `onLimitProof`.
   */
  createTextReader(onLimitProof?: (proof: Uint8Array) => void): (id: Uint8Array) => Promise<string>
  /** Reads the content of a `mixingPiece` that an election's record lists as final. */
  readonly loadPiece: (id: Uint8Array) => Promise<Uint8Array>
  /** Drops the cached blocks, because the stored ones have been cut. */
  forget(): void
}

/** Maximum number of ballots that a sequential read skips before it uses the database's index instead. */
const MAX_SKIPPED_BALLOTS = 4

interface FoundTransaction {
  readonly encoded: Uint8Array
  /** Keeps a ballot's replacement and limit proof, even if `encoded` lacks them. */
  readonly transaction: Transaction
}

/**
 * `checkedStore` reads the blocks of `store`, and rejects if one is damaged. `mayBeCut` is asked if a transaction that
 * must exist is not found, and says whether a cut block can explain that.
 */
export function createBallotArchive(
  store: Pick<
    ChainStore,
    'loadBlock' | 'findTransactionLocations' | 'findHeightsBySubject' | 'missingHistory'
  >,
  checkedStore: Pick<ChainStore, 'loadBlock'> = store,
  mayBeCut: () => boolean = () => false,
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
    const hasGap = store.missingHistory().gaps.length > 0
    for (const { height, index } of await store.findTransactionLocations(id)) {
      const block = cachedBlocks.get(String(height)) ?? (await loadUncheckedBlock(height))
      const isSound = block !== undefined && soundBlocks.has(block)
      let found = findMatchingTransaction(block, index, id)
      if (found === undefined && !isSound)
        found = findMatchingTransaction(await loadAndCacheBlock(height, checkedStore), index, id)
      if (found !== undefined) return found
    }
    if (hasGap) throw new LackingHistoryError(`blocks that may have the transaction ${toHex(id)}`)
    return undefined
  }

  const createMissingError = (what: string): Error =>
    mayBeCut()
      ? new LackingHistoryError(what)
      : new NodeError('storage-damaged', `${what} is not in the database`)

  const findBallot = async (id: Uint8Array): Promise<TransactionOf<'ballot'>> => {
    const found = await findTransaction(id)
    if (found === undefined) throw createMissingError(`ballot ${toHex(id)} of a board`)
    assert(found.transaction.kind === 'ballot', 'an id on the board is that of a ballot')
    return found.transaction
  }

  const loadReleaseReason = async (uuid: string): Promise<string | undefined> => {
    const gap = store.missingHistory().gaps.at(-1)
    const heights = await store.findHeightsBySubject(subjectOf(uuid), gap?.to ?? 0, Number.MAX_SAFE_INTEGER)
    for (const height of heights.toReversed()) {
      const { transactions = [] } = (await loadAndCacheBlock(height, checkedStore)) ?? {}
      for (const bytes of transactions.toReversed()) {
        const decoded = isEncodedBallot(bytes) ? undefined : decodeTransaction(bytes)
        if (!decoded?.ok || decoded.value.kind !== 'request' || decoded.value.isRetraction) continue
        const { parts, reason } = decoded.value.request
        if (parts.some((part) => part.uuid === uuid && part.act.kind === 'release')) return reason
      }
    }
    if (gap !== undefined) throw new LackingHistoryError(`the blocks ${gap.from} to ${gap.to}`)
    return undefined
  }

  return {
    forget: () => cachedBlocks.clear(),
    loadReleaseReason,
    loadTransaction: async (id) => (await findTransaction(id))?.encoded,
    loadBallot: async (id) => (await findBallot(id)).ballot,
    loadPiece: async (id) => {
      const transaction = (await findTransaction(id))?.transaction
      if (transaction?.kind === 'mixingPiece') return transaction.content
      throw createMissingError(`piece ${toHex(id)} of a count`)
    },
    createTextReader: (onLimitProof) => {
      // All blocks share one buffer. A block of its own would outlive V8's young generation, and then wait
      // for a full collection.
      const buffer = new Uint8Array(MAX_BLOCK_BYTES)
      let block = buffer.subarray(0, 0)
      let [blockHeight, nextIndex] = [0, 0]

      const findText = (id: Uint8Array, from: number): string | undefined => {
        for (let index = from; index <= from + MAX_SKIPPED_BALLOTS; index++) {
          const decoded = decodeTransaction(sliceTransaction(block, index))
          if (!decoded.ok || decoded.value.kind !== 'ballot') return undefined
          const text = anyBallotJson(decoded.value.ballot)
          nextIndex = index + 1
          if (!equalBytes(sha256(text), id)) continue
          if (decoded.value.limitProof) onLimitProof?.(decoded.value.limitProof)
          return text
        }
        return undefined
      }
      const loadText = async (id: Uint8Array): Promise<string> => {
        for (const { height, index } of await store.findTransactionLocations(id)) {
          // `findBallot` reports a block that cannot be read.
          const stored =
            height === blockHeight ? undefined : await store.loadBlock(height).catch(() => undefined)
          if (stored !== undefined && stored.block.length <= buffer.length) {
            block = buffer.subarray(0, stored.block.length)
            block.set(stored.block)
            blockHeight = height
          }
          const text = findText(id, index)
          if (text !== undefined) return text
        }
        const { ballot, limitProof } = await findBallot(id)
        if (limitProof) onLimitProof?.(limitProof)
        return anyBallotJson(ballot)
      }
      return async (id) => findText(id, nextIndex) ?? loadText(id)
    },
  }
}

/** Returns the transaction at this index of a block, if it or its ballot has this id. */
function findMatchingTransaction(
  block: Block | undefined,
  index: number,
  id: Uint8Array,
): FoundTransaction | undefined {
  const encoded = block?.transactions[index]
  if (encoded === undefined) return undefined

  const decoded = decodeTransaction(encoded)
  if (!decoded.ok) return undefined
  if (equalBytes(transactionId(decoded.value), id)) return { encoded, transaction: decoded.value }

  if (decoded.value.kind !== 'ballot' || !equalBytes(ballotId(decoded.value.ballot), id)) return undefined
  return {
    encoded: encodeTransaction({ kind: 'ballot', ballot: decoded.value.ballot }),
    transaction: decoded.value,
  }
}
