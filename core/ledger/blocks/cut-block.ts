/**
 * Defines a *cut block*: a final block from which a node has erased transactions. It keeps the encoding of a
 * `Block`, and each remaining transaction keeps its index, so header, certificate and proofs still verify.
 *
 *     stub = 255 | root of the erased subtree, 32
 *
 * A stub replaces the first transaction of a subtree, and an empty entry each of the others. The last subtree of
 * a block may be incomplete. No transaction is empty or begins with 255.
 *
 * A stub does not show what it replaces, so anyone can cut anything. Code that needs all transactions uses
 * `transactionsRoot`, which a cut block never matches.
 */
import { zeroHash } from '@chainsafe/persistent-merkle-tree'
import { assert } from '../../base/assert.ts'
import { concat, equalBytes } from '../../base/bytes.ts'
import { MAX_BLOCK_TRANSACTIONS } from '../limits.ts'
import { encodeSszLengthChunk, hashLevel, hashPair, ROOT_BYTES } from '../trees/merkle.ts'
import type { Block } from '../types.ts'
import { computeTransactionRoots, LIST_DEPTH, type TransactionProof } from './transactions-root.ts'

const STUB = 255
const EMPTY: Uint8Array = /* @__PURE__ */ new Uint8Array(0)

/** Whether an entry of a block stands for an erased transaction: a stub, or an empty entry after one. */
export function isStub(entry: Uint8Array): boolean {
  return entry.length === 0 || entry[0] === STUB
}

export function isCutBlock({ transactions }: Pick<Block, 'transactions'>): boolean {
  return transactions.some(isStub)
}

/** Returns the `transactionsRoot` of the block that these entries were cut from; undefined if a stub is malformed. */
export function cutTransactionsRoot(entries: readonly Uint8Array[]): Uint8Array | undefined {
  const tree = buildTree(entries)
  return tree && hashPair(nodeAt(tree, LIST_DEPTH, 0), encodeSszLengthChunk(entries.length))
}

/** Whether a whole or cut block matches its header. Accepts hostile input. */
export function matchesCutRoot({ header, transactions }: Block): boolean {
  const root = cutTransactionsRoot(transactions)
  return root !== undefined && equalBytes(root, header.transactionsRoot)
}

/**
 * Erases transactions from a whole or cut block that matches its header. `isCut` is asked about each remaining
 * one. Returns the same object if it erases none.
 */
export function cutBlock(block: Block, isCut: (transaction: Uint8Array, index: number) => boolean): Block {
  const { header, transactions } = block
  const isGone = transactions.map((entry, index) => isStub(entry) || isCut(entry, index))
  if (transactions.every((entry, index) => isGone[index] === isStub(entry))) return block

  const tree = buildTree(transactions)
  assert(tree !== undefined, 'only a well-formed block is cut')
  const entries: Uint8Array[] = []
  const addSubtree = (level: number, first: number): void => {
    const covered = isGone.slice(first, first + 2 ** level)
    if (level > levelOf(covered.length)) addSubtree(level - 1, first)
    else if (covered.every(Boolean)) {
      const stub = concat(Uint8Array.of(STUB), nodeAt(tree, level, first >> level))
      entries.push(stub, ...covered.slice(1).map(() => EMPTY))
    } else if (level === 0) entries.push(transactions[first]!)
    else for (const half of [first, first + 2 ** (level - 1)]) addSubtree(level - 1, half)
  }
  addSubtree(LIST_DEPTH, 0)
  return { header, transactions: entries }
}

/** Joins two copies of one block, which both match its header. The result has each transaction that either has. */
export function mergeCutBlocks(one: Block, other: Block): Block {
  assert(one.transactions.length === other.transactions.length, 'copies of a block have the same length')
  const entries: Uint8Array[] = []
  while (entries.length < one.transactions.length) {
    const at = entries.length
    // Subtrees nest, so the copy with the smaller one also describes the rest of the larger one.
    const rank = ({ transactions }: Block): number => {
      if (transactions[at]!.length === 0) return Number.POSITIVE_INFINITY
      return isStub(transactions[at]!) ? countCovered(transactions, at) : 0
    }
    const { transactions } = rank(one) <= rank(other) ? one : other
    entries.push(...transactions.slice(at, at + countCovered(transactions, at)))
  }
  return { header: one.header, transactions: entries }
}

/** Proves a transaction of a whole block, or a remaining one of a cut block that matches its header. */
export function proveTransaction(entries: readonly Uint8Array[], index: number): TransactionProof {
  const [transaction, tree] = [entries[index], buildTree(entries)]
  assert(
    transaction !== undefined && !isStub(transaction) && tree !== undefined,
    'the block has the transaction',
  )

  const branch = Array.from({ length: LIST_DEPTH }, (_, level) => nodeAt(tree, level, (index >> level) ^ 1))
  return { transaction, index, branch: [...branch, encodeSszLengthChunk(entries.length)] }
}

/** The nodes of each level, from the leaves up. Those below a stub have no meaning. */
type Tree = readonly Uint8Array[]

function buildTree(entries: readonly Uint8Array[]): Tree | undefined {
  if (entries.length > MAX_BLOCK_TRANSACTIONS) return undefined

  const stubs: { readonly first: number; readonly level: number; readonly root: Uint8Array }[] = []
  for (let first = 0; first < entries.length; first++) {
    const entry = entries[first]!
    if (!isStub(entry)) continue
    const covered = countCovered(entries, first)
    const level = levelOf(covered)
    const fillsSubtree = covered === 2 ** level || first + covered === entries.length
    if (entry.length !== 1 + ROOT_BYTES || first % 2 ** level !== 0 || !fillsSubtree) return undefined
    stubs.push({ first, level, root: entry.subarray(1) })
    first += covered - 1
  }

  const tree: Uint8Array[] = []
  for (let level = 0; level <= LIST_DEPTH; level++) {
    const nodes = level === 0 ? computeTransactionRoots(entries) : hashLevel(tree[level - 1]!, level - 1)
    for (const stub of stubs)
      if (stub.level === level) nodes.set(stub.root, (stub.first >> level) * ROOT_BYTES)
    tree.push(nodes)
  }
  return tree
}

function nodeAt(tree: Tree, level: number, position: number): Uint8Array {
  const node = tree[level]!.slice(position * ROOT_BYTES, (position + 1) * ROOT_BYTES)
  return node.length === 0 ? zeroHash(level) : node
}

/** Counts the entry at `first` and the empty ones after it. */
function countCovered(entries: readonly Uint8Array[], first: number): number {
  let end = first + 1
  while (entries[end]?.length === 0) end++
  return end - first
}

/** Returns the level of the smallest subtree with this many leaves. */
function levelOf(leaves: number): number {
  return 32 - Math.clz32(leaves - 1)
}
