/**
 * The pages of an immutable list (`list-tree.ts`). A page has up to 1,024 slots for values.
 *
 * A block's voters are scattered over the roll. A tree of small objects would need several new ones for each
 * ballot, and they cost three times as much as its hashes. So the versions of a page share one *log* of their
 * changes, and a version is only a length of that log. Entries are never changed. A new version appends to the log
 * if it continues the log's end and there is room. Otherwise it begins a new log, with the values that are set.
 *
 * A log also caches the Merkle tree of one of its versions, above the *groups* of eight slots. To move the cache
 * to any other version, only the slots of the entries between both lengths are hashed again.
 */
import { hashInto, zeroHash } from '@chainsafe/persistent-merkle-tree'
import { assert } from '../../base/assert.ts'
import {
  copyHashedNode,
  copyNode,
  HASHED,
  HASHED_WORDS,
  hashTrees,
  NodeWithRoot,
  ROOT_WORDS,
} from './list-nodes.ts'
import { ROOT_BYTES, ZERO_ROOT } from './merkle.ts'

export const PAGE_DEPTH = 10
export const GROUP_DEPTH = 3
/** An entry has a value, and a word with its slot in the low half and that slot's previous entry in the high half. */
const ENTRY_WORDS: number = ROOT_WORDS + 1
/** Space in which a value's bytes become words. */
const VALUE: Uint8Array = new Uint8Array(ROOT_BYTES)
const VALUE_WORDS: Int32Array = new Int32Array(VALUE.buffer)
const ZERO_WORDS: Int32Array = new Int32Array(ROOT_WORDS)
/** Marks the groups of a page that must be hashed again. It holds only zeros between uses. */
const IS_STALE: Uint8Array = new Uint8Array(2 ** (PAGE_DEPTH - GROUP_DEPTH))

/** Different indexes in ascending order, and their new values. */
export interface ListChanges {
  readonly indexes: readonly number[]
  readonly values: readonly Uint8Array[]
}

/** Entries are numbered from 1, so that 0 means none, and the version of length n has the entries up to n. */
class PageLog {
  /** The page has 2^level slots. */
  readonly level: number
  readonly entries: Int32Array
  /** The last entry of each slot. */
  readonly lastEntries: Uint16Array
  length = 0
  /** The cached tree, if any version was hashed. Node 1 is the root, and the children of n are 2n and 2n + 1. */
  nodes: Int32Array | undefined = undefined
  hashedLength = 0

  constructor(level: number, room: number) {
    this.level = level
    this.entries = new Int32Array(room * ENTRY_WORDS)
    this.lastEntries = new Uint16Array(1 << level)
  }

  append(slot: number, words: Int32Array, from: number): void {
    const at = this.length * ENTRY_WORDS
    copyNode(this.entries, at, words, from)
    this.entries[at + ROOT_WORDS] = slot | (this.lastEntries[slot]! << 16)
    this.lastEntries[slot] = ++this.length
  }

  /** Returns where `entries` has a slot's value in the version of this length; negative if it is not set. */
  findValue(slot: number, length: number): number {
    let entry = this.lastEntries[slot]!
    while (entry > length) entry = this.entries[entry * ENTRY_WORDS - 1]! >>> 16
    return (entry - 1) * ENTRY_WORDS
  }

  /** Copies the values of a group in the cached version to `HASHED`, from `slot` on. */
  writeGroup(group: number, slot: number): void {
    const slots = 1 << groupDepthAt(this.level)
    for (let i = 0; i < slots; i++) {
      const from = this.findValue(group * slots + i, this.hashedLength)
      copyNode(HASHED_WORDS, (slot + i) * ROOT_WORDS, from < 0 ? ZERO_WORDS : this.entries, Math.max(0, from))
    }
  }
}

/** One version of a page. */
export class ListPage extends NodeWithRoot {
  readonly #log: PageLog
  readonly #length: number

  /** Makes a page of 2^level slots from its previous version, and the changes from `from` to just before `to`. */
  constructor(previous: ListPage | undefined, level: number, changes: ListChanges, from: number, to: number) {
    super()
    const log = previous === undefined ? new PageLog(level, to - from) : previous.#openLog(level, to - from)
    for (let i = from; i < to; i++) {
      assert(changes.values[i]!.length === ROOT_BYTES, 'a value has 32 bytes')
      VALUE.set(changes.values[i]!)
      log.append(changes.indexes[i]! & ((1 << level) - 1), VALUE_WORDS, 0)
    }
    this.#log = log
    this.#length = log.length
  }

  /** Returns a log that ends with this version, and has room for `added` entries. */
  #openLog(level: number, added: number): PageLog {
    const old = this.#log
    const hasRoom = (old.length + added) * ENTRY_WORDS <= old.entries.length
    if (old.length === this.#length && old.level === level && hasRoom) return old

    // The room doubles, until it has all slots and an eighth more for values that replace others.
    const needed = Math.min(this.#length, 1 << old.level) + added
    const log = new PageLog(level, Math.max(needed, Math.min(2 * needed, (9 << level) >> 3)))
    for (let slot = 0; slot < 1 << old.level; slot++) {
      const from = old.findValue(slot, this.#length)
      if (from >= 0) log.append(slot, old.entries, from)
    }

    if (old.nodes !== undefined && old.level === level) {
      log.nodes = this.#loadNodes().slice()
      log.hashedLength = log.length
    }
    return log
  }

  view(index: number): Uint8Array {
    const from = this.#log.findValue(index & ((1 << this.#log.level) - 1), this.#length)
    return from < 0 ? ZERO_ROOT : new Uint8Array(this.#log.entries.buffer, 4 * from, ROOT_BYTES)
  }

  /** Returns the siblings within this page of the value at a list's index, from the leaf up. */
  buildBranch(index: number): readonly Uint8Array[] {
    const nodes = this.#loadNodes()
    const { level } = this.#log
    const depth = groupDepthAt(level)
    const slot = index & ((1 << level) - 1)

    const siblings: Uint8Array[] = []
    this.#log.writeGroup(slot >> depth, 0)
    for (let leaves = 1 << depth; leaves > 1; leaves /= 2) {
      siblings.push(copyHashedNode(((slot >> siblings.length) % leaves) ^ 1))
      if (leaves > 2)
        hashInto(HASHED.subarray(0, leaves * ROOT_BYTES), HASHED.subarray(0, (leaves / 2) * ROOT_BYTES))
    }
    for (let node = ((1 << level) + slot) >> depth; node > 1; node >>= 1) {
      copyNode(HASHED_WORDS, 0, nodes, (node ^ 1) * ROOT_WORDS)
      siblings.push(copyHashedNode(0))
    }
    return siblings
  }

  /** Moves the log's cache to this version, and returns it. */
  #loadNodes(): Int32Array {
    if (this.#log.nodes === undefined || this.#log.hashedLength !== this.#length)
      ListPage.hashAll([this], this.#log.level)
    return this.#log.nodes!
  }

  /** Computes the roots of pages of one level side by side, because each call of the hasher has a fixed cost. */
  static hashAll(pages: readonly ListPage[], level: number): void {
    const stale: StaleNodes = { logs: [], nodes: [] }
    // A cache holds one version at a time, so a second version with the same log must wait.
    const byLog = new Map(pages.map((page) => [page.#log, page]))
    for (const page of byLog.values()) collectStaleGroups(page.#log, page.#length, stale)
    hashStaleNodes(stale, level)

    for (const page of byLog.values()) {
      copyNode(HASHED_WORDS, 0, page.#log.nodes!, ROOT_WORDS)
      page.readRoot(0)
    }
    if (byLog.size < pages.length)
      ListPage.hashAll(
        pages.filter(({ hasRoot }) => !hasRoot),
        level,
      )
  }
}

function groupDepthAt(level: number): number {
  return Math.min(level, GROUP_DEPTH)
}

/** Nodes of cached trees, each with its log. The nodes of one log follow each other in ascending order. */
interface StaleNodes {
  readonly logs: PageLog[]
  readonly nodes: number[]
}

/** Adds the groups in which the cached version differs from the version of this length. */
function collectStaleGroups(log: PageLog, length: number, stale: StaleNodes): void {
  const depth = groupDepthAt(log.level)
  const groups = 1 << (log.level - depth)
  log.nodes ??= buildZeroNodes(groups, depth)

  const last = Math.max(length, log.hashedLength)
  for (let entry = Math.min(length, log.hashedLength) + 1; entry <= last; entry++)
    IS_STALE[(log.entries[entry * ENTRY_WORDS - 1]! & 0xffff) >> depth] = 1
  log.hashedLength = length

  for (let group = 0; group < groups; group++) {
    if (IS_STALE[group] === 0) continue
    IS_STALE[group] = 0
    stale.logs.push(log)
    stale.nodes.push(groups + group)
  }
}

function buildZeroNodes(groups: number, depth: number): Int32Array {
  const nodes = new Int32Array(2 * groups * ROOT_WORDS)
  for (let first = groups, level = depth; first >= 1; first /= 2, level++) {
    VALUE.set(zeroHash(level))
    for (let node = first; node < 2 * first; node++) copyNode(nodes, node * ROOT_WORDS, VALUE_WORDS, 0)
  }
  return nodes
}

/** Hashes these groups of pages with 2^level slots, and then their ancestors. Overwrites both lists. */
function hashStaleNodes({ logs, nodes }: StaleNodes, level: number): void {
  const depth = groupDepthAt(level)
  const readNode = (i: number, slot: number): void =>
    copyNode(logs[i]!.nodes!, nodes[i]! * ROOT_WORDS, HASHED_WORDS, slot * ROOT_WORDS)
  const writeChildren = (i: number, slot: number): void => {
    copyNode(HASHED_WORDS, slot * ROOT_WORDS, logs[i]!.nodes!, 2 * nodes[i]! * ROOT_WORDS)
    copyNode(HASHED_WORDS, (slot + 1) * ROOT_WORDS, logs[i]!.nodes!, (2 * nodes[i]! + 1) * ROOT_WORDS)
  }

  let count = nodes.length
  hashTrees(
    count,
    depth,
    (i, slot) => logs[i]!.writeGroup(nodes[i]! - (1 << (level - depth)), slot),
    readNode,
  )
  for (let height = depth; height < level; height++) {
    let parents = 0
    for (let i = 0; i < count; i++) {
      const parent = nodes[i]! >> 1
      if (parents > 0 && logs[parents - 1] === logs[i] && nodes[parents - 1] === parent) continue
      logs[parents] = logs[i]!
      nodes[parents++] = parent
    }
    count = parents
    hashTrees(count, 1, writeChildren, readNode)
  }
}
