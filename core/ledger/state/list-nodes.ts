/** The nodes of an immutable list (`list-tree.ts`): pages of values, and the branches above them. */
import { assert } from '../../base/index.ts'
import { ROOT_BYTES, ZERO_ROOT } from '../proofs/merkle.ts'

/**
 * Depth of the Merkle tree within one page. A page has at most 32 values, so that a 32-bit mask can mark
 * which values are set.
 */
export const PAGE_DEPTH = 5
/** Buffer for hashing many nodes in one call, which lets the hash library use SIMD instructions. */
export const HASHED: Uint8Array = new Uint8Array(1024 * ROOT_BYTES)
const HASHED_WORDS: Int32Array = new Int32Array(HASHED.buffer)
const ROOT_WORDS: number = ROOT_BYTES / 4

/**
 * A node that stores its root hash in eight number fields. A `Uint8Array` instead would add three heap
 * objects to each node, and reading each of them would cause a CPU cache miss.
 */
class Rooted {
  hasRoot = false
  #w0 = 0
  #w1 = 0
  #w2 = 0
  #w3 = 0
  #w4 = 0
  #w5 = 0
  #w6 = 0
  #w7 = 0

  /** Copies this node's root from the buffer `HASHED`. `place` is an offset in units of 32 bytes. */
  readRoot(place: number): void {
    const at = place * ROOT_WORDS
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

  writeRoot(place: number): void {
    const at = place * ROOT_WORDS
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
 * A page of up to 32 list values. If a change only fills empty places, the new version of the page shares its
 * bytes with the previous version. Most changes are of that kind: a list grows, or a voter casts a first
 * ballot. Sharing is safe because a filled place is never overwritten, and each version knows which places
 * are filled in that version.
 */
export class Page extends Rooted {
  readonly #bytes: Uint8Array
  /**
   * One bit for each place that is filled in this version. All other places are treated as zeros, whatever
   * the bytes contain.
   */
  #filled: number
  /** Whether a later version of this page shares the bytes, and so might have filled more places in them. */
  #isHandedOn = false

  constructor(bytes: Uint8Array, filled = 0) {
    super()
    this.#bytes = bytes
    this.#filled = filled
  }

  /**
   * Creates the next version of this page. `places` is a bit mask of the values that the caller will then
   * set.
   */
  next(places: number): Page {
    if (this.#isHandedOn || (this.#filled & places) !== 0)
      return new Page(this.values().slice(), this.#filled)
    this.#isHandedOn = true
    return new Page(this.#bytes, this.#filled)
  }

  /** Sets a value. Call this only on a page that was just made. */
  set(place: number, value: Uint8Array): void {
    assert(value.length === ROOT_BYTES, 'a value has 32 bytes')
    this.#bytes.set(value, place * ROOT_BYTES)
    this.#filled |= 1 << place
  }

  view(place: number): Uint8Array {
    return this.#has(place) ? this.#bytes.subarray(place * ROOT_BYTES, (place + 1) * ROOT_BYTES) : ZERO_ROOT
  }

  /** Returns all values, concatenated. The result is valid only until `next` is called. */
  values(): Uint8Array {
    if (!this.#isHandedOn) return this.#bytes
    const own = this.#bytes.slice()
    for (let at = 0; at < own.length; at += ROOT_BYTES)
      if (!this.#has(at / ROOT_BYTES)) own.fill(0, at, at + ROOT_BYTES)
    return own
  }

  #has(place: number): boolean {
    return ((this.#filled >>> place) & 1) === 1
  }
}

export class Branch extends Rooted {
  readonly left: Tree
  readonly right: Tree

  constructor(left: Tree, right: Tree) {
    super()
    this.left = left
    this.right = right
  }
}

/** A subtree; undefined if all its values are zero. */
export type Tree = Page | Branch | undefined
