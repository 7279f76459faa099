/**
 * Defines a *whole block*: a block with its decoded transactions, which are known to match the header. {@link
 * wholeBlock} checks the match, so that later code need not check it again.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { memoize } from '../../base/memoize.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '../limits.ts'
import { type Decoded, decodeWithId, type FindBelenios } from '../transactions/decoded.ts'
import type { Block, BlockHeader, BlockRejection } from '../types.ts'
import { blockId, decodeBlock, encodeBlock } from './block.ts'
import { transactionsRoot } from './transactions-root.ts'

export interface WholeBlock {
  readonly id: string
  readonly header: BlockHeader
  readonly transactions: readonly Decoded[]
  readonly bytes: Uint8Array
}

/**
 * Builds a block from a header and its transactions, in the block's order. Refuses transactions that do not
 * match the header's `transactionsRoot`.
 */
export function wholeBlock(
  header: BlockHeader,
  transactions: readonly Decoded[],
): Result<WholeBlock, BlockRejection> {
  const counted = checkTransactionCount(transactions)
  if (!counted.ok) return counted

  const encoded = transactions.map(({ bytes }) => bytes)
  // Check the size before hashing, because a short message can repeat the id of one large transaction
  // thousands of times.
  const contentBytes = encoded.reduce((sum, { length }) => sum + length, 0)
  if (contentBytes > MAX_BLOCK_BYTES) return refuseLargeBlock(contentBytes)
  if (!equalBytes(header.transactionsRoot, transactionsRoot(encoded)))
    return refuse('wrong-transactions-root', 'it has not the transactions of its header')

  const block = assembleUncheckedBlock(header, transactions)
  return block.bytes.length > MAX_BLOCK_BYTES ? refuseLargeBlock(block.bytes.length) : ok(block)
}

function refuseLargeBlock(bytes: number): Result<never, BlockRejection> {
  return refuse('too-large', `${bytes} bytes, at most ${MAX_BLOCK_BYTES}`)
}

function checkTransactionCount({ length }: readonly unknown[]): Result<void, BlockRejection> {
  return length <= MAX_BLOCK_TRANSACTIONS
    ? ok(undefined)
    : refuse('too-large', `${length} transactions, at most ${MAX_BLOCK_TRANSACTIONS}`)
}

/**
 * Builds a block without checking that the transactions match the header. The caller must ensure that they
 * do.
 */
export function assembleUncheckedBlock(header: BlockHeader, transactions: readonly Decoded[]): WholeBlock {
  const bytes = encodeBlock({ header, transactions: transactions.map((decoded) => decoded.bytes) })
  return { id: toHex(blockId(header)), header, transactions, bytes }
}

const indexTransactions = memoize(
  ({ transactions }: WholeBlock): ReadonlyMap<string, Decoded> =>
    new Map(transactions.map((transaction) => [transaction.id, transaction])),
)

export function transactionIn(block: WholeBlock, id: string): Decoded | undefined {
  return indexTransactions(block).get(id)
}

/** Decodes a block, and calls `decode` for each of its transactions. */
export function decodeWholeBlock(
  bytes: Uint8Array,
  findElection?: FindBelenios,
  decode: typeof decodeWithId = decodeWithId,
): Result<WholeBlock, BlockRejection> {
  const block = decodeBlock(bytes)
  return block.ok ? decodeTransactions(block.value, findElection, decode) : block
}

export function decodeTransactions(
  block: Block,
  findElection?: FindBelenios,
  decode: typeof decodeWithId = decodeWithId,
): Result<WholeBlock, BlockRejection> {
  const counted = checkTransactionCount(block.transactions)
  if (!counted.ok) return counted

  const transactions: Decoded[] = []
  for (const [index, encoded] of block.transactions.entries()) {
    const decoded = decode(encoded, findElection)
    if (!decoded.ok) return refuse('malformed', `transaction ${index}: ${decoded.error.detail}`)
    transactions.push(decoded.value)
  }
  return wholeBlock(block.header, transactions)
}
