/**
 * An immutable map from 32-byte ids to their positions in a list. The map's root hash commits to the set of
 * ids. The map is a radix trie over the nibbles of the ids. Its leaves are buckets of up to fifteen
 * ids (`id-bucket.ts`).
 *
 * The trie's shape depends only on the set of ids: a prefix gets a branch node if sixteen or more ids share
 * it. Ids are SHA-256 hashes, so the depth stays near log16(n). An attacker must compute 2^k hashes to find
 * ids that share k leading bits, and such ids add only k/4 levels to the trie.
 *
 * The hash of an empty node is 32 zero bytes. The hash of a bucket is SHA-256 over a tag and the bucket's ids
 * in ascending order. The hash of a branch is SHA-256 over another tag and the hashes of its sixteen
 * children. Hashes are computed only when a root or a proof needs them. To show that an id is absent, a proof
 * gives the path down to the bucket where the id would be.
 */
import { assert } from '../../base/assert.ts'
import { concat, equalBytes, utf8 } from '../../base/bytes.ts'
import { writeSha256 } from '../../base/sha256.ts'
import { sha256 } from '../../crypto/hash.ts'
import {
  BUCKET_TAG,
  countBucketIds,
  EMPTY_BUCKET,
  encodeBucket,
  findInBucket,
  type IdBucket,
  idByteInBucket,
  listBucketIds,
  MAX_BUCKET_IDS,
  sliceBucket,
  withBucketIds,
} from './id-bucket.ts'
import { isWellFormedBranch as areHashes, ROOT_BYTES, ZERO_ROOT } from './merkle.ts'

const WIDTH = 16
const ALL_CHILDREN: number = 2 ** WIDTH - 1
const NIBBLES = 64
const BRANCH_TAG: Uint8Array = utf8('psephos/id-branch/1')

/** An inner node of the trie. The id's next four bits select one of its sixteen children. */
interface Branch {
  readonly children: readonly (TrieNode | undefined)[]
  /** Whether any child is a branch. */
  readonly hasBranches: boolean
  /**
   * The input of this branch's hash: the tag and the children's hashes. A set bit in `stale` marks a child
   * whose hash is out of date or missing.
   */
  content: Uint8Array | undefined
  stale: number
  /**
   * Whether another version of this branch may share `content`. If so, `content` must be copied before it is
   * changed.
   */
  isShared: boolean
}

type TrieNode = IdBucket | Branch

/** One version of the map. Immutable, except that hashes are filled in when they are needed. */
export interface IdTrie {
  readonly node: TrieNode | undefined
  root?: Uint8Array
}

export const EMPTY_TRIE: IdTrie = { node: undefined }

/** Proof that an id is not in a set: the siblings along its path, and the bucket where it would be. */
export interface AbsenceProof {
  /**
   * For each branch on the path, from the root down, the hashes of the fifteen children that are not on the
   * path.
   */
  readonly siblings: readonly Uint8Array[]
  /** The ids in the bucket, in ascending order; empty if there is no bucket. */
  readonly bucket: readonly Uint8Array[]
}

/** Maximum number of siblings in a proof, for the deepest possible trie. */
export const MAX_TRIE_SIBLINGS: number = NIBBLES * (WIDTH - 1)

function nibbleAt(id: Uint8Array, level: number): number {
  return nibbleOfByte(id[level >> 1]!, level)
}

/** Returns the high half of a byte on even levels, and the low half on odd levels. */
function nibbleOfByte(byte: number, level: number): number {
  return level % 2 === 0 ? byte >> 4 : byte & 15
}

function isBucket(node: TrieNode): node is IdBucket {
  return typeof node === 'string'
}

export function findStoredPosition(trie: IdTrie, id: Uint8Array): number | undefined {
  if (id.length !== NIBBLES / 2) return undefined
  let node = trie.node
  for (let level = 0; node !== undefined && !isBucket(node); level++)
    node = node.children[nibbleAt(id, level)]
  return node === undefined ? undefined : findInBucket(node, id)
}

export function withIdInTrie(trie: IdTrie, id: Uint8Array, position: number): IdTrie {
  return withIdsInTrie(trie, [id], position)
}

/**
 * Adds ids at consecutive positions, starting at `first`. The ids must differ from each other and from all
 * ids in the map.
 */
export function withIdsInTrie(trie: IdTrie, ids: readonly Uint8Array[], first: number): IdTrie {
  if (ids.length === 0) return trie
  assert(first >= 0 && first + ids.length <= 2 ** 32, 'a position has four bytes')
  return { node: insertIntoNode(trie.node, 0, ids, 0, ids.length, first) }
}

/**
 * Returns a new version of `node` that also contains the ids from index `from` to just before `to`. `level` is
 * the node's depth below the root. Consecutive ids for the same child are added together.
 */
function insertIntoNode(
  node: TrieNode | undefined,
  level: number,
  ids: readonly Uint8Array[],
  from: number,
  to: number,
  first: number,
): TrieNode {
  let branch = node ?? EMPTY_BUCKET
  if (isBucket(branch)) {
    if (countBucketIds(branch) + to - from <= MAX_BUCKET_IDS)
      return withBucketIds(branch, ids, from, to, first)
    branch = splitBucket(branch, level)
  }
  assert(level < NIBBLES, 'two ids differ somewhere')

  const children = branch.children.slice()
  let { stale, hasBranches } = branch
  for (let start = from, end = from; start < to; start = end) {
    const slot = nibbleAt(ids[start]!, level)
    do end += 1
    while (end < to && nibbleAt(ids[end]!, level) === slot)
    children[slot] = insertIntoNode(children[slot], level + 1, ids, start, end, first)
    hasBranches ||= !isBucket(children[slot])
    stale |= 1 << slot
  }

  const { content } = branch
  // Copying `content` for nearly every new id would cost more than the hashing does. So if all children are
  // buckets, `content` is moved from the old version of the branch to the new one. If the old version is ever
  // needed, it must rehash its buckets. For a branch higher in the trie, both versions share `content`
  // instead, because rehashing its whole subtree would cost far more than a copy.
  const isShared = branch.isShared || hasBranches
  if (isShared) branch.isShared = true
  else {
    branch.content = undefined
    branch.stale = ALL_CHILDREN
  }
  return { children, hasBranches, content, stale, isShared }
}

/** Returns a branch with the ids of a bucket at this level. */
function splitBucket(bucket: IdBucket, level: number): Branch {
  const slotAt = (place: number): number => nibbleOfByte(idByteInBucket(bucket, place, level >> 1), level)
  const children = new Array(WIDTH).fill(undefined)
  for (let from = 0, to = 0, count = countBucketIds(bucket); from < count; from = to) {
    do to += 1
    while (to < count && slotAt(to) === slotAt(from))
    children[slotAt(from)] = sliceBucket(bucket, from, to)
  }
  return { children, hasBranches: false, content: undefined, stale: ALL_CHILDREN, isShared: false }
}

export function trieRoot(trie: IdTrie): Uint8Array {
  trie.root ??= hashTrieNode(trie.node)
  return trie.root
}

function hashTrieNode(node: TrieNode | undefined): Uint8Array {
  return node === undefined ? ZERO_ROOT : sha256(encodeTrieNode(node))
}

/** Returns the bytes to hash for a node. A bucket's bytes are valid only until the next call. */
function encodeTrieNode(node: TrieNode): Uint8Array {
  return isBucket(node) ? encodeBucket(node) : refreshBranchChildHashes(node)
}

function refreshBranchChildHashes(branch: Branch): Uint8Array {
  if (branch.content !== undefined && branch.stale === 0) return branch.content

  const reusable = branch.isShared ? branch.content?.slice() : branch.content
  const content = reusable ?? concat(BRANCH_TAG, new Uint8Array(WIDTH * ROOT_BYTES))
  for (let slot = 0, stale = branch.stale; stale !== 0; slot++, stale >>= 1) {
    const child = (stale & 1) === 1 ? branch.children[slot] : undefined
    if (child !== undefined) writeSha256(content, childHashOffset(slot), encodeTrieNode(child))
  }

  branch.content = content
  branch.stale = 0
  branch.isShared = false
  return content
}

function childHashOffset(slot: number): number {
  return BRANCH_TAG.length + slot * ROOT_BYTES
}

/** Proves that an id is not in the set. The caller must have checked that the id is absent. */
export function proveIdAbsent(trie: IdTrie, id: Uint8Array): AbsenceProof {
  assert(id.length === NIBBLES / 2, 'an id has 32 bytes')
  assert(findStoredPosition(trie, id) === undefined, 'what is there is not proved to be absent')

  const siblings: Uint8Array[] = []
  let node = trie.node
  for (let level = 0; node !== undefined && !isBucket(node); level++) {
    const content = refreshBranchChildHashes(node)
    const pathSlot = nibbleAt(id, level)
    for (let slot = 0; slot < WIDTH; slot++)
      if (slot !== pathSlot) siblings.push(content.slice(childHashOffset(slot), childHashOffset(slot + 1)))
    node = node.children[pathSlot]
  }
  return { siblings, bucket: listBucketIds(node ?? EMPTY_BUCKET) }
}

/** Verifies that the set with this root does not have the id. Safe to call with hostile input. */
export function isIdProvedAbsent(root: Uint8Array, id: Uint8Array, proof: AbsenceProof): boolean {
  const found = computeAbsenceRoot(proof, id)
  return found !== undefined && equalBytes(found, root)
}

/**
 * Computes the trie root that a proof of absence leads to. Returns undefined if the proof is invalid. Safe to
 * call with hostile input.
 */
export function computeAbsenceRoot(
  { siblings, bucket }: AbsenceProof,
  id: Uint8Array,
): Uint8Array | undefined {
  const levels = siblings.length / (WIDTH - 1)
  if (id.length !== NIBBLES / 2 || !Number.isInteger(levels) || levels > NIBBLES) return undefined
  if (!areHashes(siblings, siblings.length) || !areHashes(bucket, bucket.length)) return undefined
  if (bucket.length > MAX_BUCKET_IDS || bucket.some((other) => equalBytes(other, id))) return undefined

  let hash = bucket.length === 0 ? ZERO_ROOT : sha256(concat(utf8(BUCKET_TAG), ...bucket))
  for (let level = levels - 1; level >= 0; level--) {
    const levelSiblings = siblings.slice(level * (WIDTH - 1), (level + 1) * (WIDTH - 1))
    hash = sha256(concat(BRANCH_TAG, ...levelSiblings.toSpliced(nibbleAt(id, level), 0, hash)))
  }
  return hash
}
