/** The nodes of an immutable list (`list-tree.ts`): pages of values, and the branches above them. */
import { assert } from '../../base/index.ts'
import { ROOT_BYTES, ZERO_ROOT } from './merkle.ts'

/**
 * Depth of the Merkle tree within one page. A page has at most 32 values, so that a 32-bit mask can mark
 * which values are set.
 */
export const PAGE_DEPTH = 5
const PAGE_SLOTS: number = 2 ** PAGE_DEPTH
/** The bit mask of all slots in a page. */
const ALL_SLOTS = -1
/** Maximum number of values in a packed page. Each change copies such a page. */
const MAX_PACKED: number = PAGE_SLOTS / 2
/** Buffer for hashing many nodes in one call, which lets the hash library use SIMD instructions. */
export const HASHED: Uint8Array = new Uint8Array(1024 * ROOT_BYTES)
export const HASHED_WORDS: Int32Array = new Int32Array(HASHED.buffer)
export const ROOT_WORDS: number = ROOT_BYTES / 4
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
 * A page of up to 32 list values. A page with few values is *packed*: it stores only those. So a list with a
 * slot for each voter takes memory mainly for the voters who have voted.
 *
 * Any other page has room for all values. If a change only fills empty slots, the new version of such a page
 * shares its bytes with the previous version. Most changes are of that kind: a list grows, or a voter casts a
 * first ballot. Sharing is safe because a filled slot is never overwritten, and each version knows which
 * slots are filled in that version.
 */
export class ListPage extends NodeWithRoot {
  /** The bytes of the values, as words, because copying words is faster than making a view of each value. */
  readonly #words: Int32Array
  /**
   * One bit for each slot that is filled in this version. All other slots are treated as zeros, whatever
   * the bytes contain.
   */
  readonly #filled: number
  /** Whether a later version of this page shares the bytes, and so might have filled more slots in them. */
  #isHandedOn = false

  /** `filled` is a bit mask of the slots that have a value. The caller must set these values. */
  constructor(filled: number, shared?: Int32Array) {
    super()
    const count = countBits(filled)
    this.#words = shared ?? new Int32Array(ROOT_WORDS * (count <= MAX_PACKED ? count : PAGE_SLOTS))
    this.#filled = filled
  }

  /** `slots` is a bit mask of the values that the caller will then set. */
  createNextVersion(slots: number): ListPage {
    const canShare = !this.#isPacked() && !this.#isHandedOn && (this.#filled & slots) === 0
    this.#isHandedOn ||= canShare
    if (canShare) return new ListPage(this.#filled | slots, this.#words)

    const page = new ListPage(this.#filled | slots)
    this.#copyValuesInto(page.#words, 0, page.#isPacked() ? page.#filled : ALL_SLOTS)
    return page
  }

  /** Sets a value. Call this only on a page that was just made with this slot. */
  set(slot: number, value: Uint8Array): void {
    assert(value.length === ROOT_BYTES, 'a value has 32 bytes')
    VALUE.set(value)
    this.#words.set(VALUE_WORDS, this.#wordOffsetOfSlot(slot))
  }

  view(slot: number): Uint8Array {
    if (!this.#isSlotFilled(slot)) return ZERO_ROOT
    return new Uint8Array(this.#words.buffer, 4 * this.#wordOffsetOfSlot(slot), ROOT_BYTES)
  }

  /** Copies the values of the first `count` slots to `HASHED`. `slot` is an offset in units of 32 bytes. */
  writeValues(slot: number, count: number): void {
    const offset = slot * ROOT_WORDS
    if (count === PAGE_SLOTS && !this.#isPacked() && !this.#isHandedOn) {
      HASHED_WORDS.set(this.#words, offset)
      return
    }

    HASHED_WORDS.fill(0, offset, offset + count * ROOT_WORDS)
    this.#copyValuesInto(HASHED_WORDS, offset, ALL_SLOTS)
  }

  /** Copies all values to the word `offset` of `target`, which has room for the slots set in `layout`. */
  #copyValuesInto(target: Int32Array, offset: number, layout: number): void {
    const words = this.#words
    const isPacked = this.#isPacked()
    for (let slot = 0, from = 0, to = offset; slot < PAGE_SLOTS; slot++) {
      const isFilled = this.#isSlotFilled(slot)
      if (isFilled) for (let i = 0; i < ROOT_WORDS; i++) target[to + i] = words[from + i]!
      if (isFilled || !isPacked) from += ROOT_WORDS
      if (((layout >>> slot) & 1) === 1) to += ROOT_WORDS
    }
  }

  #isSlotFilled(slot: number): boolean {
    return ((this.#filled >>> slot) & 1) === 1
  }

  #isPacked(): boolean {
    return this.#words.length < PAGE_SLOTS * ROOT_WORDS
  }

  #wordOffsetOfSlot(slot: number): number {
    return ROOT_WORDS * (this.#isPacked() ? countBits(this.#filled & ~(-1 << slot)) : slot)
  }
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
