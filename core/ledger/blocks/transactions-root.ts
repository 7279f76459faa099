/**
 * Computes the SSZ root of a block's transactions, whose type is List[ByteList[MAX_TRANSACTION_BYTES],
 * MAX_BLOCK_TRANSACTIONS] (SimpleSerialize, "Merkleization").
 *
 * Computing the root of a small ballot takes 26 hashes. In half of them, the right child is only zero
 * padding. The SSZ library computes most of these hashes one by one. This module instead hashes the same tree
 * level of many transactions in a single call. The hasher can then use vector instructions, which makes it
 * three times as fast.
 */
import { hashInto, zeroHash } from '@chainsafe/persistent-merkle-tree'
import { assert } from '../../base/assert.ts'
import { appendTo } from '../../base/collections.ts'
import { MAX_BLOCK_TRANSACTIONS, MAX_TRANSACTION_BYTES } from '../limits.ts'
import { ROOT_WORDS } from '../trees/list-nodes.ts'
import { encodeSszLengthChunk, hashLevel, hashPair, isProvedInList, ROOT_BYTES } from '../trees/merkle.ts'

/** The depth of one transaction's Merkle tree, and the depth of the tree of a block's transactions. */
const TRANSACTION_DEPTH = Math.log2(MAX_TRANSACTION_BYTES / ROOT_BYTES)
export const LIST_DEPTH: number = Math.log2(MAX_BLOCK_TRANSACTIONS)
assert(Number.isInteger(TRANSACTION_DEPTH) && Number.isInteger(LIST_DEPTH), 'both limits are whole trees')

export function transactionsRoot(transactions: readonly Uint8Array[]): Uint8Array {
  assert(transactions.length <= MAX_BLOCK_TRANSACTIONS, 'a block holds so many transactions')

  let nodes = computeTransactionRoots(transactions)
  for (let level = 0; level < LIST_DEPTH; level++) nodes = hashLevel(nodes, level)
  const root = transactions.length === 0 ? zeroHash(LIST_DEPTH) : nodes
  return hashPair(root, encodeSszLengthChunk(transactions.length))
}

/** A transaction, with its Merkle branch to the root of its block's transactions. */
export interface TransactionProof {
  readonly transaction: Uint8Array
  readonly index: number
  readonly branch: readonly Uint8Array[]
}

/** Whether the block with this root of transactions has the proof's transaction. */
export function isTransactionProved(
  root: Uint8Array,
  { transaction, index, branch }: TransactionProof,
): boolean {
  return isProvedInList(root, LIST_DEPTH, index, computeTransactionRoots([transaction]), branch)
}

/** Reusable space for the rows of leaves. New memory for each block would cost a page fault every 4 kB. */
const NODES = /* @__PURE__ */ new Uint8Array(MAX_TRANSACTION_BYTES)
const WORDS = /* @__PURE__ */ new Int32Array(NODES.buffer)

/**
 * Computes the root of each transaction. Transactions of equal length, such as the ballots of one election,
 * are hashed together.
 */
export function computeTransactionRoots(transactions: readonly Uint8Array[]): Uint8Array {
  const byLength = new Map<number, number[]>()
  for (let index = 0; index < transactions.length; index++)
    appendTo(byLength, transactions[index]!.length, index)

  const roots = new Int32Array(transactions.length * ROOT_WORDS)
  for (const [length, indexes] of byLength) {
    assert(length <= MAX_TRANSACTION_BYTES, 'a transaction has its limit')
    // Zeros fill a row up to an even number of leaves.
    const width = 2 * Math.max(1, Math.ceil(length / (2 * ROOT_BYTES)))
    const atOnce = Math.floor(NODES.length / (width * ROOT_BYTES))

    for (let first = 0; first < indexes.length; first += atOnce) {
      const rows = Math.min(atOnce, indexes.length - first)
      NODES.fill(0, 0, rows * width * ROOT_BYTES)
      for (let row = 0; row < rows; row++)
        NODES.set(transactions[indexes[first + row]!]!, row * width * ROOT_BYTES)
      hashRows(rows, width, length)
      for (let row = 0; row < rows; row++)
        for (let i = 0; i < ROOT_WORDS; i++)
          roots[indexes[first + row]! * ROOT_WORDS + i] = WORDS[row * ROOT_WORDS + i]!
    }
  }
  return new Uint8Array(roots.buffer)
}

/**
 * Replaces each row of leaves in `NODES` by the root of its transaction, which has `length` bytes. Each pass
 * moves one level up. A row with an odd number of nodes first gets zeros, or at the top the length.
 */
function hashRows(rows: number, leaves: number, length: number): void {
  for (let level = 0, width = leaves; level <= TRANSACTION_DEPTH; level++) {
    if (width % 2 === 1)
      appendToRows(rows, width, level < TRANSACTION_DEPTH ? zeroHash(level) : encodeSszLengthChunk(length))
    width = Math.ceil(width / 2)
    const parentBytes = rows * width * ROOT_BYTES
    hashInto(NODES.subarray(0, 2 * parentBytes), NODES.subarray(0, parentBytes))
  }
}

/** Copies 32-bit words in a loop, which is faster than a copy method for so few bytes. */
function appendToRows(rows: number, width: number, node: Uint8Array): void {
  const rowWords = width * ROOT_WORDS
  const last = rows * (rowWords + ROOT_WORDS) - ROOT_WORDS
  NODES.set(node, 4 * last)
  for (let row = rows - 1; row >= 0; row--) {
    const to = row * (rowWords + ROOT_WORDS)
    for (let i = rowWords - 1; i >= 0; i--) WORDS[to + i] = WORDS[row * rowWords + i]!
    for (let i = 0; i < ROOT_WORDS; i++) WORDS[to + rowWords + i] = WORDS[last + i]!
  }
}
