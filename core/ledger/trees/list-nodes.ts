/** The nodes of an immutable list (`list-tree.ts`): pages of values, and the branches above them. */
import { assert } from '../../base/index.ts'
import { ROOT_BYTES, ZERO_ROOT } from './merkle.ts'

/**
 * Depth of the Merkle tree within one page. A page has at most 32 values, so that a 32-bit mask can mark
 * which values are set.
 */
export const PAGE_DEPTH = 5
const PAGE_SLOTS: number = 2 ** PAGE_DEPTH
/** Buffer for hashing many nodes in one call, which lets the hash library use SIMD instructions. */
export const HASHED: Uint8Array = new Uint8Array(1024 * ROOT_BYTES)
export const HASHED_WORDS: Int32Array = new Int32Array(HASHED.buffer)
export const ROOT_WORDS: number = ROOT_BYTES / 4
/** Number of words at the start of a page that hold one byte for each slot: the place of its value. */
const PLACES_WORDS: number = PAGE_SLOTS / 4
/** Space in which a value's bytes become words. */
const VALUE: Uint8Array = new Uint8Array(ROOT_BYTES)
const VALUE_WORDS: Int32Array = new Int32Array(VALUE.buffer)

/**
 * A node that stores its root hash in eight number fields. A `Uint8Array` instead would add three heap
 * objects to each node, and reading each of them would cause a CPU cache miss.
 */
class NodeWithRoot {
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
 * A page of up to 32 list values. It stores only the values that are set, in the order of their arrival, and has
 * room for up to twice as many. So a list with a slot for each voter takes memory mainly for those who have voted.
 *
 * If a change only fills empty slots and there is room, the new version of a page shares its bytes with the
 * previous version. Most changes are of that kind: a list grows, or a voter casts a first ballot. Sharing is safe
 * because a filled slot is never overwritten, and each version knows which slots are filled in that version.
 */
export class ListPage extends NodeWithRoot {
  /** The places and then the values, as words, because copying words is faster than making a view of each value. */
  readonly #words: Int32Array
  /** One bit for each slot that is filled in this version. All other slots are zeros, whatever the words contain. */
  readonly #filled: number
  /** Whether a later version of this page shares the words, and so has taken the free room. */
  #isHandedOn = false

  /** Makes a new page, or the next version of one. The caller must then set the values in the bit mask `slots`. */
  constructor(slots: number, previous?: ListPage) {
    super()
    const before = previous === undefined ? 0 : previous.#filled
    this.#filled = before | slots
    const count = countBits(this.#filled)
    const canShare =
      previous !== undefined &&
      !previous.#isHandedOn &&
      (before & slots) === 0 &&
      PLACES_WORDS + count * ROOT_WORDS <= previous.#words.length

    if (canShare) {
      previous.#isHandedOn = true
      this.#words = previous.#words
    } else {
      const room = count === 1 ? 1 : Math.max(4, 2 ** (32 - Math.clz32(count - 1)))
      this.#words = new Int32Array(PLACES_WORDS + room * ROOT_WORDS)
      if (previous !== undefined) this.#words.set(previous.#words)
    }

    let place = countBits(before)
    for (let rest = slots & ~before; rest !== 0; rest &= rest - 1) this.#setPlace(lowestBitOf(rest), place++)
  }

  /** Sets a value. Call this only on a page that was just made with this slot. */
  set(slot: number, value: Uint8Array): void {
    assert(value.length === ROOT_BYTES, 'a value has 32 bytes')
    VALUE.set(value)
    const to = this.#wordOffsetOfSlot(slot)
    for (let i = 0; i < ROOT_WORDS; i++) this.#words[to + i] = VALUE_WORDS[i]!
  }

  view(slot: number): Uint8Array {
    if (((this.#filled >>> slot) & 1) === 0) return ZERO_ROOT
    return new Uint8Array(this.#words.buffer, 4 * this.#wordOffsetOfSlot(slot), ROOT_BYTES)
  }

  /** Copies the values of the first `count` slots to `HASHED`. `slot` is an offset in units of 32 bytes. */
  writeValues(slot: number, count: number): void {
    const words = this.#words
    HASHED_WORDS.fill(0, slot * ROOT_WORDS, (slot + count) * ROOT_WORDS)
    for (let rest = this.#filled; rest !== 0; rest &= rest - 1) {
      const from = this.#wordOffsetOfSlot(lowestBitOf(rest))
      const to = (slot + lowestBitOf(rest)) * ROOT_WORDS
      for (let i = 0; i < ROOT_WORDS; i++) HASHED_WORDS[to + i] = words[from + i]!
    }
  }

  #setPlace(slot: number, place: number): void {
    const shift = 8 * (slot & 3)
    this.#words[slot >> 2] = (this.#words[slot >> 2]! & ~(255 << shift)) | (place << shift)
  }

  #wordOffsetOfSlot(slot: number): number {
    return PLACES_WORDS + ROOT_WORDS * ((this.#words[slot >> 2]! >>> (8 * (slot & 3))) & 255)
  }
}

function lowestBitOf(mask: number): number {
  return 31 - Math.clz32(mask & -mask)
}

export function countBits(mask: number): number {
  let count = 0
  for (let rest = mask; rest !== 0; rest &= rest - 1) count++
  return count
}

export class ListBranch extends NodeWithRoot {
  readonly left: ListSubtree
  readonly right: ListSubtree

  constructor(left: ListSubtree, right: ListSubtree) {
    super()
    this.left = left
    this.right = right
  }
}

/** A subtree; undefined if all its values are zero. */
export type ListSubtree = ListPage | ListBranch | undefined
