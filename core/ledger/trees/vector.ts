/**
 * An immutable vector, stored as a tree of arrays with up to 32 children each. Changing one element copies a
 * few short arrays and shares the rest.
 */
import { assert } from '../../base/assert.ts'

const BITS = 5
const WIDTH: number = 1 << BITS

type Branch<T> = readonly (Branch<T> | T)[]

export interface PersistentVector<T> {
  readonly length: number
  /** Levels of branches above the elements. */
  readonly levels: number
  readonly root: Branch<T>
}

export function emptyVector<T>(): PersistentVector<T> {
  return { length: 0, levels: 1, root: [] }
}

export function elementAt<T>(vector: PersistentVector<T>, index: number): T {
  assert(index >= 0 && index < vector.length, 'an index lies inside its vector')
  let branch = vector.root
  for (let level = vector.levels - 1; level > 0; level--)
    branch = branch[(index >>> (level * BITS)) & (WIDTH - 1)] as Branch<T>
  return branch[index & (WIDTH - 1)] as T
}

/** Replaces the element at `index`, or appends the element if `index` equals the vector's length. */
export function withVectorElement<T>(
  vector: PersistentVector<T>,
  index: number,
  element: T,
): PersistentVector<T> {
  assert(index >= 0 && index <= vector.length, 'an index lies inside its vector or just behind it')

  const isFull = index === WIDTH ** vector.levels
  const levels = isFull ? vector.levels + 1 : vector.levels
  const root: Branch<T> = isFull ? [vector.root] : vector.root
  return {
    length: Math.max(vector.length, index + 1),
    levels,
    root: replaceInBranch(root, levels - 1, index, element),
  }
}

function replaceInBranch<T>(branch: Branch<T>, level: number, index: number, element: T): Branch<T> {
  const slot = (index >>> (level * BITS)) & (WIDTH - 1)
  const copy = [...branch]
  copy[slot] =
    level === 0 ? element : replaceInBranch((branch[slot] ?? []) as Branch<T>, level - 1, index, element)
  return copy
}

export function* iterateElements<T>(vector: PersistentVector<T>): IterableIterator<T> {
  for (let index = 0; index < vector.length; index++) yield elementAt(vector, index)
}

/**
 * Returns a function that merges all elements of a vector into one, in order. It remembers the result for
 * each branch, so a later version of the vector costs only its changed branches. `merge` must be associative.
 */
export function memoizeVectorFold<T extends object>(
  merge: (parts: readonly T[]) => T,
): (vector: PersistentVector<T>) => T {
  const foldedBranches = new WeakMap<Branch<T>, T>()
  const fold = (branch: Branch<T>, level: number): T => {
    const merged =
      foldedBranches.get(branch) ??
      merge(branch.map((child) => (level === 0 ? (child as T) : fold(child as Branch<T>, level - 1))))
    foldedBranches.set(branch, merged)
    return merged
  }
  return ({ root, levels }) => fold(root, levels - 1)
}

/**
 * Returns the indexes at which `after` has another element than its earlier version `before`, or a new one.
 * Skips the branches that both share, so the cost does not depend on the vector's length.
 */
export function findChangedIndexes<T>(before: PersistentVector<T>, after: PersistentVector<T>): number[] {
  const indexes: number[] = []
  const compare = (old: Branch<T> | undefined, branch: Branch<T>, level: number, first: number): void => {
    if (old === branch) return
    for (const [slot, child] of branch.entries()) {
      const index = first + slot * WIDTH ** level
      if (level > 0) compare(old?.[slot] as Branch<T> | undefined, child as Branch<T>, level - 1, index)
      else if (child !== old?.[slot]) indexes.push(index)
    }
  }

  let root = before.root
  for (let levels = before.levels; levels < after.levels; levels++) root = [root]
  compare(root, after.root, after.levels - 1, 0)
  return indexes
}
