/**
 * An immutable SSZ list of 32-byte values. The values are kept in pages (`list-page.ts`), and the pages are the
 * leaves of a binary tree. A new version has new paths to the changed pages, and shares the rest. Pages and
 * subtrees that contain only zeros take no memory. Each root is computed once, when it is first needed.
 *
 * The tree is only as high as the list's length needs. The levels above it, up to the list's depth, pair its
 * root with zeros. They are hashed, but not kept.
 *
 * A long list takes about 50 bytes per value (`npm run bench -- storage`). A tree with a node for each value
 * would take 190 bytes per value.
 */
import { hashInto, zeroHash } from '@chainsafe/persistent-merkle-tree'
import { assert } from '../../base/assert.ts'
import { groupBy } from '../../base/collections.ts'
import { copyHashedNode, HASHED, HASHED_WORDS, hashTrees, NodeWithRoot, ROOT_WORDS } from './list-nodes.ts'
import { GROUP_DEPTH, type ListChanges, ListPage, PAGE_DEPTH } from './list-page.ts'
import { encodeSszLengthChunk, hashLevels, ROOT_BYTES, ZERO_ROOT } from './merkle.ts'

/** Maximum depth of a list. The limit exists because the code uses 32-bit operations on indexes. */
const MAX_DEPTH = 31
/** More than any height, so that one number can hold a depth and a height. */
const SHAPES = 32
/** Maximum number of pairs of nodes that fit into `HASHED`. */
const MAX_PAIRS: number = 512

export interface ListTree {
  readonly depth: number
  readonly length: number
  readonly tree: ListSubtree
  /** The list's root, once it is computed. */
  root: Uint8Array | undefined
}

class ListBranch extends NodeWithRoot {
  readonly left: ListSubtree
  readonly right: ListSubtree

  constructor(left: ListSubtree, right: ListSubtree) {
    super()
    this.left = left
    this.right = right
  }
}

/** A subtree; undefined if all its values are zero. */
type ListSubtree = ListPage | ListBranch | undefined

/** Makes a list of `length` zeros with room for 2^depth values. */
export function createZeroMerkleList(depth: number, length = 0): ListTree {
  assert(depth <= MAX_DEPTH && length <= 2 ** depth, 'a list is not longer than its limit')
  return { depth, length, tree: undefined, root: undefined }
}

/** Returns the level of the top of a list's tree: the lowest that has room for a group and for all values. */
function computeListTreeHeight({ depth, length }: Pick<ListTree, 'depth' | 'length'>): number {
  return Math.min(depth, Math.max(GROUP_DEPTH, 32 - Math.clz32(Math.max(0, length - 1))))
}

/**
 * Makes a list of `length` values by calling `getValue` for each index. If it returns undefined, the value at
 * that index is all zeros.
 */
export function buildListFromGetter(
  depth: number,
  length: number,
  getValue: (index: number) => Uint8Array | undefined,
): ListTree {
  assert(depth <= MAX_DEPTH && length <= 2 ** depth, 'a list is not longer than its limit')

  const buildSubtree = (level: number, start: number): ListSubtree => {
    if (start >= length) return undefined
    if (level > PAGE_DEPTH) {
      const left = buildSubtree(level - 1, start)
      const right = buildSubtree(level - 1, start + 2 ** (level - 1))
      return left === undefined && right === undefined ? undefined : new ListBranch(left, right)
    }

    const changes = collectListValues(start, Math.min(length, start + 2 ** level), getValue)
    return updateSubtree(undefined, level, changes, 0, changes.indexes.length)
  }
  return { depth, length, tree: buildSubtree(computeListTreeHeight({ depth, length }), 0), root: undefined }
}

export function buildListFromValues(depth: number, values: readonly Uint8Array[]): ListTree {
  return buildListFromGetter(depth, values.length, (index) => values[index])
}

export function copyListValueAt(list: ListTree, index: number): Uint8Array {
  return viewListValueAt(list, index).slice()
}

/**
 * Returns the value at an index without copying it. Callers must not change the value. They should not store
 * it either, because it keeps its whole page in memory.
 */
export function viewListValueAt(list: ListTree, index: number): Uint8Array {
  return findListPage(list, index)?.view(index) ?? ZERO_ROOT
}

function findListPage(list: ListTree, index: number): ListPage | undefined {
  assert(index >= 0 && index < list.length, 'an index lies inside its list')

  let { tree } = list
  let level = computeListTreeHeight(list)
  while (level > PAGE_DEPTH && tree !== undefined)
    tree = selectChildTowardsIndex(tree as ListBranch, index, --level)
  return tree as ListPage | undefined
}

function selectChildTowardsIndex(branch: ListBranch, index: number, level: number): ListSubtree {
  return isRightChild(index, level) ? branch.right : branch.left
}

function isRightChild(index: number, level: number): boolean {
  return ((index >>> level) & 1) === 1
}

export function withListValue(list: ListTree, index: number, value: Uint8Array): ListTree {
  return withListValues(list, { indexes: [index], values: [value] })
}

/** Replaces the values at several indexes. A node above several changed values is copied only once. */
export function withListValues(list: ListTree, changes: ListChanges): ListTree {
  const [first, last] = [changes.indexes[0], changes.indexes.at(-1)]
  if (first === undefined || last === undefined) return list
  assert(first >= 0 && last < list.length, 'an index lies inside its list')

  const { depth, length, tree } = list
  return {
    depth,
    length,
    tree: updateSubtree(tree, computeListTreeHeight(list), changes, 0, changes.indexes.length),
    root: undefined,
  }
}

/** Returns the subtree with some changes applied: those from index `from` up to, but not including, `to`. */
function updateSubtree(
  tree: ListSubtree,
  level: number,
  changes: ListChanges,
  from: number,
  to: number,
): ListSubtree {
  if (from === to) return tree

  if (level <= PAGE_DEPTH) return new ListPage(tree as ListPage | undefined, level, changes, from, to)

  const branch = tree as ListBranch | undefined
  let split = from
  for (let end = to; split < end;) {
    const middle = (split + end) >>> 1
    if (isRightChild(changes.indexes[middle]!, level - 1)) end = middle
    else split = middle + 1
  }
  return new ListBranch(
    updateSubtree(branch?.left, level - 1, changes, from, split),
    updateSubtree(branch?.right, level - 1, changes, split, to),
  )
}

export function withListValueAppended(list: ListTree, value: Uint8Array): ListTree {
  return withListValuesFrom(list, list.length, [value])
}

/**
 * Writes `values` starting at index `first`. Overwrites existing values, and extends the list if necessary.
 */
export function withListValuesFrom(list: ListTree, first: number, values: readonly Uint8Array[]): ListTree {
  const length = Math.max(list.length, first + values.length)
  assert(first <= list.length && length <= 2 ** list.depth, 'a list is not longer than its limit')

  const { depth } = list
  const height = computeListTreeHeight({ depth, length })
  let { tree } = list
  // A list's only page first grows to its full size, and then gets branches above it.
  for (let level = computeListTreeHeight(list); tree !== undefined && level < height; level++)
    tree =
      level < PAGE_DEPTH
        ? new ListPage(tree as ListPage, level + 1, { indexes: [], values: [] }, 0, 0)
        : new ListBranch(tree, undefined)

  return withListValues(
    { depth, length, tree, root: undefined },
    { indexes: values.map((_, i) => first + i), values },
  )
}

/** Computes the SSZ `hash_tree_root` of the list. */
export function computeMerkleListRoot(list: ListTree): Uint8Array {
  if (list.root === undefined) hashParallelLists([list], computeListTreeHeight(list), list.depth)
  assert(list.root !== undefined, 'a hashed list has its root')
  return list.root
}

/** Computes the missing roots of many lists side by side, because each call of the hasher has a fixed cost. */
export function computeMerkleListRoots(lists: readonly ListTree[]): void {
  const unhashed = lists.filter(({ root }) => root === undefined)
  for (const [shape, group] of groupBy(unhashed, (list) => SHAPES * list.depth + computeListTreeHeight(list)))
    for (let first = 0; first < group.length; first += MAX_PAIRS)
      hashParallelLists(group.slice(first, first + MAX_PAIRS), shape % SHAPES, Math.floor(shape / SHAPES))
}

/** Computes the roots of lists whose trees have the same height and depth, with one call a level. */
function hashParallelLists(lists: readonly ListTree[], height: number, depth: number): void {
  const tops = lists.map(({ tree }) => tree).filter((tree) => tree !== undefined)
  hashListLevel(
    tops.filter(({ hasRoot }) => !hasRoot),
    height,
  )

  const pairs = HASHED.subarray(0, 2 * lists.length * ROOT_BYTES)
  const parents = HASHED.subarray(0, lists.length * ROOT_BYTES)
  for (const [slot, { tree }] of lists.entries()) writeSubtreeRoot(tree, height, slot)
  for (let level = height; level < depth; level++) {
    interleaveSibling(lists.length, zeroHash(level))
    hashInto(pairs, parents)
  }

  interleaveSibling(lists.length, ZERO_ROOT)
  const view = new DataView(HASHED.buffer)
  for (const [slot, { length }] of lists.entries()) view.setUint32((2 * slot + 1) * ROOT_BYTES, length, true)
  hashInto(pairs, parents)
  for (const [slot, list] of lists.entries()) list.root = copyHashedNode(slot)
}

/** Moves each of the first `count` nodes in `HASHED` to twice its slot, and puts `sibling` after it. */
function interleaveSibling(count: number, sibling: Uint8Array): void {
  const last = (2 * count - 1) * ROOT_WORDS
  HASHED.set(sibling, 4 * last)
  for (let from = (count - 1) * ROOT_WORDS; from >= 0; from -= ROOT_WORDS)
    for (let word = 0; word < ROOT_WORDS; word++) {
      HASHED_WORDS[2 * from + ROOT_WORDS + word] = HASHED_WORDS[last + word] ?? 0
      HASHED_WORDS[2 * from + word] = HASHED_WORDS[from + word] ?? 0
    }
}

/** Returns a copy of a subtree's root, and computes that root if it is missing. */
function hashSubtree(tree: ListSubtree, level: number): Uint8Array {
  if (tree === undefined) return zeroHash(level).slice()
  if (!tree.hasRoot) hashListLevel([tree], level)
  tree.writeRoot(0)
  return copyHashedNode(0)
}

/**
 * Computes the roots of these nodes, which are all on one level. First computes any missing roots below them.
 */
function hashListLevel(nodes: readonly (ListPage | ListBranch)[], level: number): void {
  if (level <= PAGE_DEPTH) {
    ListPage.hashAll(nodes as readonly ListPage[], level)
    return
  }

  const unhashedChildren: (ListPage | ListBranch)[] = []
  for (const { left, right } of nodes as readonly ListBranch[]) {
    if (left !== undefined && !left.hasRoot) unhashedChildren.push(left)
    if (right !== undefined && !right.hasRoot) unhashedChildren.push(right)
  }
  if (unhashedChildren.length > 0) hashListLevel(unhashedChildren, level - 1)

  const writeChildren = (i: number, slot: number): void => {
    const { left, right } = nodes[i] as ListBranch
    writeSubtreeRoot(left, level - 1, slot)
    writeSubtreeRoot(right, level - 1, slot + 1)
  }
  hashTrees(nodes.length, 1, writeChildren, (i, slot) => nodes[i]!.readRoot(slot))
}

function writeSubtreeRoot(tree: ListSubtree, level: number, slot: number): void {
  if (tree === undefined) HASHED.set(zeroHash(level), slot * ROOT_BYTES)
  else tree.writeRoot(slot)
}

/**
 * Returns the Merkle branch from a value to {@link computeMerkleListRoot}: the siblings from the leaf up, then the list's
 * length.
 */
export function buildListBranch(list: ListTree, index: number): readonly Uint8Array[] {
  assert(index >= 0 && index < list.length, 'an index lies inside its list')

  const upperSiblings: Uint8Array[] = []
  let { tree } = list
  let level = list.depth
  while (level > computeListTreeHeight(list)) upperSiblings.push(hashSubtree(undefined, --level))
  while (level > PAGE_DEPTH) {
    level -= 1
    const branch = tree as ListBranch | undefined
    upperSiblings.push(hashSubtree(isRightChild(index, level) ? branch?.left : branch?.right, level))
    tree = branch && selectChildTowardsIndex(branch, index, level)
  }

  const lowerSiblings =
    (tree as ListPage | undefined)?.buildBranch(index) ??
    Array.from({ length: level }, (_, i) => hashSubtree(undefined, i))
  return [...lowerSiblings, ...upperSiblings.reverse(), encodeSszLengthChunk(list.length)]
}

/** Returns the root of subtree `number` among those with 2^level values. `level` is at least that of a page. */
export function hashListSubtree(list: ListTree, level: number, number: number): Uint8Array {
  const first = number * 2 ** level
  assert(level >= PAGE_DEPTH && first < list.length, 'a subtree has whole pages, and lies inside its list')

  let { tree } = list
  let height = computeListTreeHeight(list)
  while (height > level) {
    height -= 1
    tree = tree && selectChildTowardsIndex(tree as ListBranch, first, height)
  }

  return hashLevels(hashSubtree(tree, height), height, level)
}

/** Returns the values from index `from` to just before `to`, without those that are undefined. */
export function collectListValues(
  from: number,
  to: number,
  getValue: (index: number) => Uint8Array | undefined,
): ListChanges {
  const indexes: number[] = []
  const values: Uint8Array[] = []
  for (let index = from; index < to; index++) {
    const value = getValue(index)
    if (value === undefined) continue
    indexes.push(index)
    values.push(value)
  }
  return { indexes, values }
}
