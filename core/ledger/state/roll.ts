/**
 * Stores an accepted roll. The chunks are kept as they were published: their entries are packed, and sorted
 * like Belenios' list of credentials (`compareCredentials`). So a voter's *roll index* is the voter's
 * position in that list. The roll never changes, so all versions of the state share it.
 *
 * The lowest levels of the Merkle tree are not stored: for each group of 16 entries, only the root is kept.
 * As a result, the entries and the tree together take 45 bytes per voter. The cost is that building a branch
 * must rehash one group.
 *
 * The roll's root is the SSZ root of List[RollEntry{credential: Bytes32, weight: uint64}, 2^20].
 */
import { hashInto, zeroHash } from '@chainsafe/persistent-merkle-tree'
import { assert } from '../../base/assert.ts'
import { concat, toHex } from '../../base/bytes.ts'
import { sumBigInts, sumOf } from '../../base/collections.ts'
import { isEncoded } from '../../election/ballots/tracker.ts'
import type { AnyBallot } from '../../election/question-types.ts'
import type { RollEntry } from '../../election/types.ts'
import { compareCredentials } from '../../election/voters/credential-order.ts'
import { CHUNK_DEPTH, CHUNK_ENTRIES, MAX_VOTERS, ROLL_DEPTH } from '../limits.ts'
import { encodeSszLengthChunk, hashLevel, hashPair, isProvedInList, ROOT_BYTES } from '../trees/merkle.ts'

/** Size of a packed ("flat") roll entry: the credential, then the weight in 8 bytes, little-endian. */
export const ENTRY_BYTES = 40
const CREDENTIAL_BYTES = 32
/**
 * Depth of the subtree of one group of entries. The subtree is not stored, because hashing its 16 entries
 * takes only about 10 microseconds.
 */
const GROUP_DEPTH = 4
const GROUP_ENTRIES: number = 2 ** GROUP_DEPTH
const GROUPS: number = CHUNK_ENTRIES / GROUP_ENTRIES
/**
 * Average number of entries in a section of the roll (`computeCredentialSearchSection`). The binary search for a credential covers
 * only one section, because a search of the whole roll would miss the processor's cache at each step.
 */
const SECTION_ENTRIES = 4

/** A chunk of a roll with its part of the Merkle tree; immutable. */
export interface HashedChunk {
  /** The chunk's entries, packed into `ENTRY_BYTES` each. */
  readonly bytes: Uint8Array
  /**
   * The Merkle tree above the chunk's groups of 16 entries. Node 1 is the root, and the children of node n
   * are 2n and 2n + 1.
   */
  readonly nodes: Uint8Array
}

export interface StoredRoll {
  readonly voters: number
  readonly totalWeight: bigint
  /** The chunks in order. All chunks but the last are full. */
  readonly chunks: readonly HashedChunk[]
  /**
   * The levels of the tree above the chunks. `tops[0]` has the chunks' roots, and each further level has the
   * parents of the previous level. The last level has one node.
   */
  readonly tops: readonly Uint8Array[]
  readonly root: Uint8Array
  /**
   * A search index. It holds the index of the first entry in each section ({@link computeCredentialSearchSection}), and ends with
   * the number of voters. An empty section starts at the same index as the next section.
   */
  readonly sections: Uint32Array
}

export function packRollEntries(entries: readonly RollEntry[]): Uint8Array {
  const bytes = new Uint8Array(entries.length * ENTRY_BYTES)
  const view = new DataView(bytes.buffer)
  for (const [i, { credential, weight }] of entries.entries()) {
    bytes.set(credential, i * ENTRY_BYTES)
    view.setBigUint64(i * ENTRY_BYTES + CREDENTIAL_BYTES, weight, true)
  }
  return bytes
}

/** Unpacks the result of {@link packRollEntries}. */
export function unpackRollEntries(bytes: Uint8Array): readonly RollEntry[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const entries: RollEntry[] = []
  for (let at = 0; at < bytes.length; at += ENTRY_BYTES) {
    const weight = view.getBigUint64(at + CREDENTIAL_BYTES, true)
    entries.push({ credential: bytes.slice(at, at + CREDENTIAL_BYTES), weight })
  }
  return entries
}

export function unpackRollEntry(bytes: Uint8Array, indexInChunk: number): RollEntry {
  const at = indexInChunk * ENTRY_BYTES
  return {
    credential: bytes.slice(at, at + CREDENTIAL_BYTES),
    weight: unpackVoterWeight(bytes, indexInChunk),
  }
}

export function unpackVoterWeight(bytes: Uint8Array, indexInChunk: number): bigint {
  const view = new DataView(bytes.buffer, bytes.byteOffset + indexInChunk * ENTRY_BYTES + CREDENTIAL_BYTES, 8)
  return view.getBigUint64(0, true)
}

/** Formats a chunk's entries as the JSON of Belenios' list of credentials, without the outer brackets. */
export function formatChunkCredentialsJson(bytes: Uint8Array, isWeighted: boolean): string {
  const digits = toHex(bytes)
  const lines: string[] = []
  for (let rollIndex = 0; rollIndex * ENTRY_BYTES < bytes.length; rollIndex++) {
    const at = 2 * rollIndex * ENTRY_BYTES
    const credential = digits.slice(at, at + 2 * CREDENTIAL_BYTES)
    lines.push(isWeighted ? `${credential},${unpackVoterWeight(bytes, rollIndex)}` : credential)
  }
  return `"${lines.join('","')}"`
}

/**
 * Number of entries in each chunk that `iterateRollJsonChunks` yields. A chunk takes only about a millisecond to format,
 * and other work can run between chunks.
 */
const TEXT_ENTRIES = 1024

/**
 * Yields the roll as the JSON of Belenios' list of credentials, in chunks, so that the whole text need not be
 * in memory.
 */
export function* iterateRollJsonChunks({ chunks }: StoredRoll, isWeighted: boolean): Iterable<string> {
  let separator = '['
  for (const { bytes } of chunks)
    for (let at = 0; at < bytes.length; at += TEXT_ENTRIES * ENTRY_BYTES) {
      yield separator +
        formatChunkCredentialsJson(bytes.subarray(at, at + TEXT_ENTRIES * ENTRY_BYTES), isWeighted)
      separator = ','
    }
  yield ']'
}

/** Returns the length of the text that {@link iterateRollJsonChunks} yields. All its characters are ASCII. */
export function measureRollJsonLength({ voters, chunks }: StoredRoll, isWeighted: boolean): number {
  const digits = 2 * CREDENTIAL_BYTES
  const separators = voters + 1
  let length = voters * (digits + 2) + separators
  if (!isWeighted) return length

  for (const { bytes } of chunks)
    for (let rollIndex = 0; rollIndex * ENTRY_BYTES < bytes.length; rollIndex++)
      length += 1 + String(unpackVoterWeight(bytes, rollIndex)).length
  return length
}

export function rollEntryAt(roll: StoredRoll, rollIndex: number): RollEntry {
  return unpackRollEntry(rollChunkOfVoter(roll, rollIndex).bytes, rollIndex % CHUNK_ENTRIES)
}

export function voterWeightAt(roll: StoredRoll, rollIndex: number): bigint {
  return unpackVoterWeight(rollChunkOfVoter(roll, rollIndex).bytes, rollIndex % CHUNK_ENTRIES)
}

function rollChunkOfVoter(roll: StoredRoll, rollIndex: number): HashedChunk {
  assert(rollIndex >= 0 && rollIndex < roll.voters, 'a place lies on its roll')
  return roll.chunks[Math.floor(rollIndex / CHUNK_ENTRIES)]!
}

export function findIndexOnRoll(roll: StoredRoll, credential: Uint8Array): number | undefined {
  if (credential.length !== CREDENTIAL_BYTES) return undefined
  const rollIndex = findRollLowerBound(roll, credential)
  return rollIndex < roll.voters && compareCredentialAt(roll, rollIndex, credential) === 0
    ? rollIndex
    : undefined
}

/** Returns the index of a ballot's voter; undefined if the credential is not on the roll. */
export function findBallotRollIndex(roll: StoredRoll, ballot: AnyBallot): number | undefined {
  return isEncoded(ballot) ? ballot.placeOn(roll, findIndexOnRoll) : findIndexOnRoll(roll, ballot.credential)
}

/**
 * Compares the credential at an index on the roll with `credential`. Searches call this function very often,
 * so it avoids allocating a subarray.
 */
function compareCredentialAt(roll: StoredRoll, rollIndex: number, credential: Uint8Array): number {
  return compareCredentials(
    rollChunkOfVoter(roll, rollIndex).bytes,
    credential,
    (rollIndex % CHUNK_ENTRIES) * ENTRY_BYTES,
  )
}

/**
 * Finds the first index on the roll whose credential does not sort before `credential`. Returns the number of
 * voters if there is no such index.
 */
export function findRollLowerBound(roll: StoredRoll, credential: Uint8Array): number {
  const section = computeCredentialSearchSection(credential, 0, roll.sections.length - 1)
  let low = roll.sections[section]!
  let high = roll.sections[section + 1]!
  while (low < high) {
    const middle = (low + high) >>> 1
    if (compareCredentialAt(roll, middle, credential) < 0) low = middle + 1
    else high = middle
  }
  return low
}

/**
 * Returns the index of the section that a credential falls into. Reads the credential's three most
 * significant bytes as a number, and divides the range of such numbers into `count` equal sections.
 */
function computeCredentialSearchSection(bytes: Uint8Array, at: number, count: number): number {
  const last = at + CREDENTIAL_BYTES - 1
  return Math.floor((((bytes[last]! << 16) | (bytes[last - 1]! << 8) | bytes[last - 2]!) * count) / 0x1000000)
}

function buildRollSearchIndex(chunks: readonly HashedChunk[], voters: number): Uint32Array {
  const count = Math.ceil(voters / SECTION_ENTRIES)
  const sections = new Uint32Array(count + 1)
  for (const { bytes } of chunks)
    for (let at = 0; at < bytes.length; at += ENTRY_BYTES)
      sections[computeCredentialSearchSection(bytes, at, count) + 1]! += 1
  for (let section = 1; section <= count; section++) sections[section]! += sections[section - 1]!
  return sections
}

/**
 * Reusable buffer for the whole Merkle tree of a chunk, numbered like {@link HashedChunk.nodes}. With new
 * arrays for each chunk, loading a roll would allocate three times the roll's size and keep much of it.
 */
const TREE: Uint8Array = /* @__PURE__ */ new Uint8Array(4 * CHUNK_ENTRIES * ROOT_BYTES)

export function buildChunkTree(bytes: Uint8Array): HashedChunk {
  const levelOf = (count: number): Uint8Array => TREE.subarray(count * ROOT_BYTES, 2 * count * ROOT_BYTES)
  TREE.fill(0)
  writeRollEntryRoots(bytes, levelOf(2 * CHUNK_ENTRIES), levelOf(CHUNK_ENTRIES))
  for (let count = CHUNK_ENTRIES; count > 1; count /= 2) hashInto(levelOf(count), levelOf(count / 2))
  return { bytes, nodes: TREE.slice(0, 2 * GROUPS * ROOT_BYTES) }
}

/**
 * Builds a roll from its chunks in order, without copying their bytes. All chunks but the last must be full,
 * and the entries must ascend across all chunks.
 */
export function buildRollFromChunks(chunks: readonly HashedChunk[]): StoredRoll {
  assert(
    chunks.every(({ bytes }, i) => i === chunks.length - 1 || bytes.length === CHUNK_ENTRIES * ENTRY_BYTES),
    'all chunks but the last are full',
  )
  const voters = sumOf(chunks, ({ bytes }) => bytes.length) / ENTRY_BYTES
  assert(voters >= 1 && voters <= MAX_VOTERS, 'a roll has its limits')

  const tops = [concat(...chunks.map(({ nodes }) => nodes.subarray(ROOT_BYTES, 2 * ROOT_BYTES)))]
  for (let depth = CHUNK_DEPTH; depth < ROLL_DEPTH; depth++) tops.push(hashLevel(tops.at(-1)!, depth))
  const root = hashPair(tops.at(-1)!, encodeSszLengthChunk(voters))

  const totalWeight = sumBigInts(chunks, ({ bytes }) => sumWeights(bytes))
  return { voters, totalWeight, chunks, tops, root, sections: buildRollSearchIndex(chunks, voters) }
}

function sumWeights(bytes: Uint8Array): bigint {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  let sum = 0n
  for (let at = CREDENTIAL_BYTES; at < bytes.length; at += ENTRY_BYTES) sum += view.getBigUint64(at, true)
  return sum
}

/** Returns the root of each entry. Appends all-zero roots until there are `length` roots. */
function computeRollEntryRoots(bytes: Uint8Array, length: number): Uint8Array {
  const roots = new Uint8Array(length * ROOT_BYTES)
  writeRollEntryRoots(bytes, new Uint8Array(2 * roots.length), roots)
  return roots
}

/**
 * Writes the `hash_tree_root` of each entry to `roots`: the hash over the credential followed by the weight,
 * which is padded to 32 bytes. `leaves` is working space, and must hold zeros.
 */
function writeRollEntryRoots(bytes: Uint8Array, leaves: Uint8Array, roots: Uint8Array): void {
  const voters = bytes.length / ENTRY_BYTES
  for (let rollIndex = 0; rollIndex < voters; rollIndex++)
    leaves.set(
      bytes.subarray(rollIndex * ENTRY_BYTES, (rollIndex + 1) * ENTRY_BYTES),
      rollIndex * 2 * ROOT_BYTES,
    )
  hashInto(leaves.subarray(0, voters * 2 * ROOT_BYTES), roots.subarray(0, voters * ROOT_BYTES))
}

export function buildRollBranch(roll: StoredRoll, rollIndex: number): readonly Uint8Array[] {
  const { bytes, nodes } = rollChunkOfVoter(roll, rollIndex)
  const branch: Uint8Array[] = []
  const pushSibling = (level: Uint8Array, index: number): void => {
    const at = (index ^ 1) * ROOT_BYTES
    branch.push(at < level.length ? level.slice(at, at + ROOT_BYTES) : zeroHash(branch.length).slice())
  }

  const indexInChunk = rollIndex % CHUNK_ENTRIES
  const group = Math.floor(indexInChunk / GROUP_ENTRIES)
  let level = computeRollEntryRoots(
    bytes.subarray(group * GROUP_ENTRIES * ENTRY_BYTES, (group + 1) * GROUP_ENTRIES * ENTRY_BYTES),
    GROUP_ENTRIES,
  )
  for (let index = indexInChunk % GROUP_ENTRIES; branch.length < GROUP_DEPTH; index >>= 1) {
    pushSibling(level, index)
    level = hashLevel(level, branch.length)
  }

  for (let node = GROUPS + group; node > 1; node >>= 1) pushSibling(nodes, node)
  for (const [depth, top] of roll.tops.entries())
    if (depth < roll.tops.length - 1) pushSibling(top, Math.floor(rollIndex / CHUNK_ENTRIES) >> depth)
  return [...branch, encodeSszLengthChunk(roll.voters)]
}

/** Whether the roll with this root has the entry at that index. Safe to call with hostile input. */
export function isProvedOnRoll(
  root: Uint8Array,
  entry: RollEntry,
  rollIndex: number,
  branch: readonly Uint8Array[],
): boolean {
  if (entry.credential.length !== CREDENTIAL_BYTES || entry.weight < 0n || entry.weight >= 2n ** 64n)
    return false
  return isProvedInList(
    root,
    ROLL_DEPTH,
    rollIndex,
    computeRollEntryRoots(packRollEntries([entry]), 1),
    branch,
  )
}
