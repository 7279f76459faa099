/** What the branches and pages of an immutable list (`list-tree.ts`) share: their roots, and how they are hashed. */
import { hashInto } from '@chainsafe/persistent-merkle-tree'
import { ROOT_BYTES } from './merkle.ts'

/** Buffer for hashing many nodes in one call, which lets the hash library use SIMD instructions. */
export const HASHED: Uint8Array = new Uint8Array(1024 * ROOT_BYTES)
export const HASHED_WORDS: Int32Array = new Int32Array(HASHED.buffer)
export const ROOT_WORDS: number = ROOT_BYTES / 4

/**
 * A node that stores its root hash in eight number fields. A `Uint8Array` instead would add three heap
 * objects to each node, and reading each of them would cause a CPU cache miss.
 */
export class NodeWithRoot {
  hasRoot = false
  #w0 = 0
  #w1 = 0
  #w2 = 0
  #w3 = 0
  #w4 = 0
  #w5 = 0
  #w6 = 0
  #w7 = 0

  /** Copies this node's root from the buffer `HASHED`. `slot` is an offset in units of 32 bytes. */
  readRoot(slot: number): void {
    const at = slot * ROOT_WORDS
    this.#w0 = HASHED_WORDS[at]!
    this.#w1 = HASHED_WORDS[at + 1]!
    this.#w2 = HASHED_WORDS[at + 2]!
    this.#w3 = HASHED_WORDS[at + 3]!
    this.#w4 = HASHED_WORDS[at + 4]!
    this.#w5 = HASHED_WORDS[at + 5]!
    this.#w6 = HASHED_WORDS[at + 6]!
    this.#w7 = HASHED_WORDS[at + 7]!
    this.hasRoot = true
  }

  writeRoot(slot: number): void {
    const at = slot * ROOT_WORDS
    HASHED_WORDS[at] = this.#w0
    HASHED_WORDS[at + 1] = this.#w1
    HASHED_WORDS[at + 2] = this.#w2
    HASHED_WORDS[at + 3] = this.#w3
    HASHED_WORDS[at + 4] = this.#w4
    HASHED_WORDS[at + 5] = this.#w5
    HASHED_WORDS[at + 6] = this.#w6
    HASHED_WORDS[at + 7] = this.#w7
  }
}

/**
 * Computes the roots of `count` trees with 2^levels leaves each. `writeLeaves` copies a tree's leaves to a slot
 * of `HASHED`, and `readRoot` takes its root from a slot.
 */
export function hashTrees(
  count: number,
  levels: number,
  writeLeaves: (tree: number, slot: number) => void,
  readRoot: (tree: number, slot: number) => void,
): void {
  const width = ROOT_BYTES << levels
  for (let first = 0; first < count; first += HASHED.length / width) {
    const trees = Math.min(HASHED.length / width, count - first)
    for (let i = 0; i < trees; i++) writeLeaves(first + i, i << levels)
    for (let bytes = trees * width; bytes > trees * ROOT_BYTES; bytes /= 2)
      hashInto(HASHED.subarray(0, bytes), HASHED.subarray(0, bytes / 2))
    for (let i = 0; i < trees; i++) readRoot(first + i, i)
  }
}

export function copyHashedNode(slot: number): Uint8Array {
  return HASHED.slice(slot * ROOT_BYTES, (slot + 1) * ROOT_BYTES)
}

/** Copies words in a loop, which is faster than a copy method for so few bytes. */
export function copyNode(target: Int32Array, to: number, source: Int32Array, from: number): void {
  for (let i = 0; i < ROOT_WORDS; i++) target[to + i] = source[from + i]!
}

export function countBits(mask: number): number {
  let count = 0
  for (let rest = mask; rest !== 0; rest &= rest - 1) count++
  return count
}
