/**
 * Lists the files of an archive without keeping their contents, which are read again when needed. For a valid
 * archive, the list takes four bytes of memory per ballot (`ballot-run.ts`), and about 50 bytes for each
 * other file.
 */

import { equalBytes, fromHex, toHex } from '../../base/bytes.ts'
import { appendTo } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { type ArchiveFile, nameOf } from '../archive/archive.ts'
import { archiveParts } from '../archive/read-archive.ts'
import type { ByteSource } from '../archive/read-tar.ts'
import { TAR_BLOCK_BYTES } from '../archive/tar.ts'
import { MAX_ARCHIVE_FILES } from '../limits.ts'
import { type BallotRun, createRunFinder } from './ballot-run.ts'
import { hashOf, loadFileHeader, type PlainFile, readPlainFiles } from './plain-files.ts'

export interface FileTable {
  readonly count: number
  /** The run of consecutive ballots. If the run is not empty, all file names are different. */
  readonly run: BallotRun
  isData(index: number): boolean
  hash(index: number): Uint8Array
  /** Returns the position of a file's content. */
  place(index: number): FileLocation
  /** Finds the first data file with this hash in its name. */
  dataOf(hash: Uint8Array): number | undefined
  /**
   * Maps a hexadecimal hash that several data files share to the indexes of those files, except the first.
   * Such duplicates are rare.
   */
  readonly more: ReadonlyMap<string, readonly number[]>
}

export interface FileLocation {
  readonly at: number
  readonly length: number
}

const HASH_BYTES = 32
const FIRST_FILES = 1024
/**
 * Maximum number of hash table slots probed for one file name. The limit protects against names that were
 * crafted to collide. Real hashes need less than a quarter as many probes.
 */
const MAX_STEPS = 1024
const NO_RUN: BallotRun = { from: 0, headers: new Uint32Array() }

/** Reads the names of all files. Refuses duplicate events but not duplicate data, like `archiveDirectory`. */
export function readFiles(source: ByteSource): Result<FileTable, CodedError<'archive-malformed'>> {
  const files = readWithRun(source) ?? readPlain(source)
  if (files !== undefined) return ok(files)

  // The fast readers gave up. Fall back to the slow reader, which can read every well-formed archive and says
  // what is wrong with a malformed one.
  const slow = createTable()
  for (const part of archiveParts(source)) {
    if (!part.ok) return part
    if (part.value.kind === 'header') continue
    const { hash, kind, at, content } = part.value
    const added = slow.add({ hash: fromHex(hash, HASH_BYTES)!, kind, at, length: content.length })
    if (added === 'crowded')
      return refuse('archive-malformed', `${nameOf(part.value)}: too many names begin alike to be hashes`)
    if (added === 'twice') return refuse('archive-malformed', `${nameOf(part.value)}: appears twice`)
  }
  return ok(slow.files)
}

export function loadFile(source: ByteSource, files: FileTable, index: number): ArchiveFile {
  const { at, length } = files.place(index)
  return {
    kind: files.isData(index) ? 'data' : 'event',
    hash: toHex(files.hash(index)),
    at,
    content: source.read(at, length),
  }
}

function readPlain(source: ByteSource): FileTable | undefined {
  const table = createTable()
  return readPlainFiles(source, (file) => table.add(file) === 'new') ? table.files : undefined
}

/**
 * Lists the files of an archive that has a run of ballots (`ballot-run.ts`). Returns undefined if there is no
 * run, if a tar header is unusual, or if two files might have the same name.
 */
function readWithRun(source: ByteSource): FileTable | undefined {
  const finder = createRunFinder(source)
  const others = createTable()
  /**
   * The first 53 bits of the hash in each file's name, used to find duplicates. The array is oversized, but
   * memory pages that are never written use no physical memory.
   */
  const names = new Float64Array(Math.min(source.length / TAR_BLOCK_BYTES, MAX_ARCHIVE_FILES))
  let count = 0

  const keep = (file: PlainFile | undefined): boolean => file === undefined || others.add(file) === 'new'
  const isPlain = readPlainFiles(source, (file) => {
    names[count++] = first53Bits(file.hash)
    return finder.take(file) || (keep(finder.left()) && keep(file))
  })
  const run = finder.found()
  if (!isPlain || !keep(finder.left()) || run.headers.length === 0) return undefined

  const sorted = names.subarray(0, count).sort()
  for (let i = 1; i < count; i++) if (sorted[i] === sorted[i - 1]) return undefined
  return combineWithRun(source, others.files, run)
}

/** Combines a run of ballots and the other files into one table. */
function combineWithRun(source: ByteSource, others: FileTable, run: BallotRun): FileTable {
  const { from, headers } = run
  const files = 2 * headers.length
  const isInRun = (index: number): boolean => index >= from && index < from + files
  const otherOf = (index: number): number => (index < from ? index : index - files)
  const inRun = (index: number): ReturnType<typeof loadFileHeader> => {
    const data = loadFileHeader(source, headers[(index - from) >> 1]! * TAR_BLOCK_BYTES)
    return (index - from) % 2 === 0 ? data : loadFileHeader(source, data.end)
  }

  /**
   * A table of all files. It is built only if a hash must be looked up among the ballots, which never happens
   * for a valid archive.
   */
  let fullTable: FileTable | undefined
  return {
    count: others.count + files,
    run,
    more: others.more,
    isData: (index) => (isInRun(index) ? (index - from) % 2 === 0 : others.isData(otherOf(index))),
    hash: (index) => (isInRun(index) ? hashOf(inRun(index).digits) : others.hash(otherOf(index))),
    place: (index) => (isInRun(index) ? inRun(index) : others.place(otherOf(index))),
    dataOf: (hash) => {
      const otherIndex = others.dataOf(hash)
      if (otherIndex !== undefined) return otherIndex < from ? otherIndex : otherIndex + files
      fullTable ??= readPlain(source)
      return fullTable?.dataOf(hash)
    },
  }
}

interface GrowingTable {
  readonly files: FileTable
  /**
   * Adds the next file. Returns `twice` if an event with this name exists already, and `crowded` if no free
   * slot is found within MAX_STEPS.
   */
  add(file: Pick<PlainFile, 'hash' | 'kind' | 'at' | 'length'>): 'new' | 'twice' | 'crowded'
}

function createTable(): GrowingTable {
  let count = 0
  let hashes = new Uint8Array(FIRST_FILES * HASH_BYTES)
  /**
   * The position of each file's content, counted in tar blocks. In a tar archive, content always starts at a
   * block boundary.
   */
  let blocks = new Uint32Array(FIRST_FILES)
  let lengths = new Uint32Array(FIRST_FILES)
  let kinds = new Uint8Array(FIRST_FILES)
  /**
   * A hash table whose slots hold a file's index plus 1, or 0 if they are free. At least half of the slots
   * are free.
   */
  let slots = new Uint32Array(2 * FIRST_FILES)
  const more = new Map<string, number[]>()
  const hash = (index: number): Uint8Array => hashes.subarray(HASH_BYTES * index, HASH_BYTES * (index + 1))

  /** Finds the slot of a file, or a free slot for it; undefined if the search takes too long. */
  const findSlot = (name: Uint8Array, kind: number): number | undefined => {
    const begin = first32Bits(name)
    for (let step = 0; step < MAX_STEPS; step++) {
      const slot = (begin + step) % slots.length
      const index = slots[slot]! - 1
      if (index < 0 || (kinds[index] === kind && equalBytes(hash(index), name))) return slot
    }
    return undefined
  }

  const grow = (): boolean => {
    hashes = copyInto(hashes, new Uint8Array(2 * hashes.length))
    blocks = copyInto(blocks, new Uint32Array(2 * blocks.length))
    lengths = copyInto(lengths, new Uint32Array(2 * lengths.length))
    kinds = copyInto(kinds, new Uint8Array(2 * kinds.length))
    slots = new Uint32Array(2 * slots.length)
    for (let index = 0; index < count; index++) {
      const slot = findSlot(hash(index), kinds[index]!)
      if (slot === undefined) return false
      // If several files have the same name, the slot keeps the first file.
      if (slots[slot] === 0) slots[slot] = index + 1
    }
    return true
  }

  const add: GrowingTable['add'] = ({ hash: name, kind, at, length }) => {
    const number = kind === 'event' ? EVENT : DATA
    const isRoomy = count < kinds.length || grow()
    const twin = isRoomy ? findSlot(name, EVENT) : undefined
    const slot = isRoomy ? findSlot(name, number) : undefined
    if (slot === undefined || twin === undefined) return 'crowded'
    if (slots[twin] !== 0) return 'twice'

    hashes.set(name, HASH_BYTES * count)
    blocks[count] = at / TAR_BLOCK_BYTES
    lengths[count] = length
    kinds[count] = number
    count += 1
    if (slots[slot] === 0) slots[slot] = count
    else appendTo(more, toHex(name), count - 1)
    return 'new'
  }

  const files: FileTable = {
    get count() {
      return count
    },
    run: NO_RUN,
    more,
    isData: (index) => kinds[index] === DATA,
    hash,
    place: (index) => ({ at: blocks[index]! * TAR_BLOCK_BYTES, length: lengths[index]! }),
    dataOf: (name) => {
      const slot = findSlot(name, DATA)
      return slot === undefined || slots[slot] === 0 ? undefined : slots[slot]! - 1
    },
  }
  return { files, add }
}

/**
 * Returns the first four bytes of a hash as a number, which selects the first slot to probe in the hash
 * table.
 */
function first32Bits(hash: Uint8Array): number {
  return ((hash[0]! << 24) | (hash[1]! << 16) | (hash[2]! << 8) | hash[3]!) >>> 0
}

/** Returns the first 53 bits of a hash, the most that a JavaScript number holds exactly. */
function first53Bits(hash: Uint8Array): number {
  return first32Bits(hash) * 2 ** 21 + ((hash[4]! << 13) | (hash[5]! << 5) | (hash[6]! >> 3))
}

const DATA = 0
const EVENT = 1

function copyInto<T extends Uint8Array | Uint32Array>(from: T, to: T): T {
  to.set(from)
  return to
}
