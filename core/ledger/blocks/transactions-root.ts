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
import { appendTo, assert, splitBytes } from '../../base/index.ts'
import { MAX_BLOCK_TRANSACTIONS, MAX_TRANSACTION_BYTES } from '../limits.ts'
import { buildListBranch, buildListFromValues } from '../trees/list-tree.ts'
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

export function proveTransaction(transactions: readonly Uint8Array[], index: number): TransactionProof {
  const roots = splitBytes(computeTransactionRoots(transactions), ROOT_BYTES)
  const branch = buildListBranch(buildListFromValues(LIST_DEPTH, roots), index)
  return { transaction: transactions[index]!, index, branch }
}

/** Whether the block with this root of transactions has the proof's transaction. */
export function isTransactionProved(
  root: Uint8Array,
  { transaction, index, branch }: TransactionProof,
): boolean {
  return isProvedInList(root, LIST_DEPTH, index, computeTransactionRoots([transaction]), branch)
}

/**
 * Computes the root of each transaction. Transactions of equal length, such as the ballots of one election,
 * are hashed together.
 */
function computeTransactionRoots(transactions: readonly Uint8Array[]): Uint8Array {
  const byLength = new Map<number, number[]>()
  for (const [index, { length }] of transactions.entries()) {
    appendTo(byLength, length, index)
  }

  const roots = new Uint8Array(transactions.length * ROOT_BYTES)
  for (const [length, indexes] of byLength) {
    const rows = hashEqualLengthTransactions(
      indexes.map((index) => transactions[index]!),
      length,
    )
    for (const [row, index] of indexes.entries())
      roots.set(rows.subarray(row * ROOT_BYTES, (row + 1) * ROOT_BYTES), index * ROOT_BYTES)
  }
  return roots
}

/**
 * Computes the roots of transactions that all have the same length. Each transaction starts as a row of
 * Merkle leaves. Each pass moves one level up the tree, and overwrites every row with its parent nodes.
 */
function hashEqualLengthTransactions(transactions: readonly Uint8Array[], length: number): Uint8Array {
  assert(length <= MAX_TRANSACTION_BYTES, 'a transaction has its limit')

  const rows = transactions.length
  let width = Math.max(1, Math.ceil(length / ROOT_BYTES))
  const nodes = new Uint8Array(rows * (width + (width % 2)) * ROOT_BYTES)
  for (const [row, transaction] of transactions.entries()) nodes.set(transaction, row * width * ROOT_BYTES)

  /**
   * Replaces the nodes in each row by their parents. If a row has an odd number of nodes, `neighbour` is
   * appended first.
   */
  const hashRows = (neighbour: Uint8Array): void => {
    if (width % 2 === 1) appendToRows(nodes, rows, width, neighbour)
    width = Math.ceil(width / 2)
    const parentBytes = rows * width * ROOT_BYTES
    hashInto(nodes.subarray(0, 2 * parentBytes), nodes.subarray(0, parentBytes))
  }

  for (let level = 0; level < TRANSACTION_DEPTH; level++) hashRows(zeroHash(level))
  hashRows(encodeSszLengthChunk(length))
  return nodes.subarray(0, rows * ROOT_BYTES)
}

/** Copies 32-bit words in a loop, which is faster than a copy method for so few bytes. */
function appendToRows(nodes: Uint8Array, rows: number, width: number, node: Uint8Array): void {
  const words = new Uint32Array(nodes.buffer)
  const appended = new Uint32Array(node.slice().buffer)
  const rowWords = width * appended.length
  for (let row = rows - 1; row >= 0; row--) {
    const to = row * (rowWords + appended.length)
    for (let i = rowWords - 1; i >= 0; i--) words[to + i] = words[row * rowWords + i]!
    for (let i = 0; i < appended.length; i++) words[to + rowWords + i] = appended[i]!
  }
}
