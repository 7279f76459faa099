/**
 * Finds the tables of a LevelDB database that are too damaged for LevelDB to read (LevelDB,
 * doc/table_format.md). classic-level verifies no checksum of a table, and a failed assertion of LevelDB ends
 * the whole process: a key that is too short or out of order is enough.
 *
 * A wrong checksum alone is no verdict, because the bit may lie in a value that was overwritten long ago. It
 * only selects the blocks whose structure is checked. The check of the chain judges their content.
 */
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { compareBytes } from '../core/base/bytes.ts'
import { toStorageError } from './files.ts'

const FOOTER_BYTES = 48
const MAGIC = 0xdb4775248b80fb57n
/** A block is followed by its kind of compression and its checksum. */
const TRAILER_BYTES = 5
/** Each key ends with its sequence number and its type. */
const TAG_BYTES = 8
/** Maximum ratio of Snappy's compression: three bytes stand for 64. */
const MAX_EXPANSION = 22

/** The place of a block in its table, without the trailer. */
export interface BlockHandle {
  readonly offset: number
  readonly size: number
}

type BlockEntry = readonly [key: Buffer, value: Buffer]

/** Returns the names of the damaged tables in a closed database. Skips those that are known to be `sound`. */
export async function findDamagedTables(
  path: string,
  sound?: ReadonlySet<string>,
  onWrongChecksum?: () => void,
): Promise<readonly string[]> {
  const damaged: string[] = []
  for (const name of await listTables(path)) {
    if (sound?.has(name)) continue
    const table = await readTable(join(path, name))
    if (table === undefined || isDamagedTable(table, onWrongChecksum)) damaged.push(name)
  }
  return damaged
}

/** Returns the names of a database's tables. */
export async function listTables(path: string): Promise<readonly string[]> {
  try {
    return (await readdir(path)).filter((name) => /^\d+\.(?:ldb|sst)$/.test(name))
  } catch (error) {
    throw toStorageError(path, error)
  }
}

/**
 * Reads a table. Returns undefined if the disk cannot read a sector, which would end the process too, because
 * LevelDB maps tables into memory. A table that LevelDB has just deleted counts as empty.
 */
export function readTable(path: string): Promise<Buffer | undefined> {
  return readFile(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'EIO') return undefined
    if (error.code === 'ENOENT') return Buffer.alloc(0)
    throw toStorageError(path, error)
  })
}

/** Whether a table's structure is broken. */
export function isDamagedTable(file: Buffer, onWrongChecksum?: () => void): boolean {
  return findMalformedBlocks(file, onWrongChecksum)?.length !== 0
}

/**
 * Returns the blocks of a table whose structure is broken, or undefined if its footer is wrong. A file without
 * a footer has none: LevelDB refuses or deletes it. A scrub writes to these blocks, so no place is taken from a
 * damaged footer or index. In a well-formed table, it calls `onWrongChecksum` if any block has one.
 */
export function findMalformedBlocks(
  file: Buffer,
  onWrongChecksum?: () => void,
): readonly BlockHandle[] | undefined {
  if (file.length < FOOTER_BYTES || file.readBigUInt64LE(file.length - 8) !== MAGIC) return []

  const footer = new Cursor(file.subarray(-FOOTER_BYTES))
  const handles = unlessMalformed(() => ({
    filters: footer.readBlockHandle(file),
    index: footer.readBlockHandle(file),
  }))
  if (handles === undefined) return undefined
  // The footer has no checksum, but its two blocks lie just before it.
  if (endOf(handles.filters) !== handles.index.offset || endOf(handles.index) !== file.length - FOOTER_BYTES)
    return undefined

  const malformed: BlockHandle[] = []
  const filters = unlessMalformed(() => decodeBlockOfHandles(file, handles.filters))
  if (filters === undefined) malformed.push(handles.filters)
  const index = unlessMalformed(() => {
    const entries = decodeBlockOfHandles(file, handles.index)
    requireAscendingKeys(entries.map(([key]) => key))
    return entries
  })
  if (index === undefined) return [...malformed, handles.index]

  const lookUpBlocks = [handles.index, handles.filters, ...(filters ?? []).map(([, handle]) => handle)]
  if (onWrongChecksum && !lookUpBlocks.every((handle) => hasValidChecksum(file, handle))) onWrongChecksum()

  for (const [i, [upperLimit, handle]] of index.entries()) {
    if (hasValidChecksum(file, handle)) continue
    onWrongChecksum?.()

    const isWellFormed = unlessMalformed(() => {
      // The index has a key between each two blocks, which may equal the last key of the first.
      const keys = decodeTableBlock(file, handle).map(([key]) => key)
      if (!keys.at(-1)?.equals(upperLimit)) keys.push(upperLimit)
      const lowerLimit = index[i - 1]?.[0]
      if (lowerLimit !== undefined) keys.unshift(lowerLimit)
      requireAscendingKeys(keys)
      return true
    })
    if (isWellFormed) continue
    if (!hasValidChecksum(file, handles.index)) return [...malformed, handles.index]
    malformed.push(handle)
  }
  return malformed
}

/** Returns all keys and values in a sound table, also those that are overwritten. */
export function decodeTable(file: Buffer): readonly BlockEntry[] {
  const footer = new Cursor(file.subarray(-FOOTER_BYTES))
  footer.readBlockHandle(file)
  const index = decodeBlockOfHandles(file, footer.readBlockHandle(file))
  return index.flatMap(([, handle]) => decodeTableBlock(file, handle))
}

function endOf({ offset, size }: BlockHandle): number {
  return offset + size + TRAILER_BYTES
}

/** Decodes a block whose values point to other blocks. */
function decodeBlockOfHandles(
  file: Buffer,
  handle: BlockHandle,
): readonly (readonly [Buffer, BlockHandle])[] {
  return decodeTableBlock(file, handle).map(([key, value]) => [key, new Cursor(value).readBlockHandle(file)])
}

function unlessMalformed<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

/** Like the methods of `Buffer`, all readers in this file report a broken structure as a `RangeError`. */
function requireTableInvariant(isMet: boolean): void {
  if (!isMet) throw new RangeError('the table is malformed')
}

class Cursor {
  readonly #bytes: Buffer
  offset = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.offset === this.#bytes.length
  }

  readBytes(length: number): Buffer {
    requireTableInvariant(this.offset + length <= this.#bytes.length)
    this.offset += length
    return this.#bytes.subarray(this.offset - length, this.offset)
  }

  readUint(length: number): number {
    this.offset += length
    return this.#bytes.readUIntLE(this.offset - length, length)
  }

  readVarint(): number {
    for (let value = 0, unit = 1; ; unit *= 128) {
      requireTableInvariant(unit < 2 ** 35)
      const byte = this.readUint(1)
      value += (byte & 127) * unit
      if (byte < 128) return value
    }
  }

  readBlockHandle(file: Buffer): BlockHandle {
    const [offset, size] = [this.readVarint(), this.readVarint()]
    requireTableInvariant(offset + size + TRAILER_BYTES <= file.length)
    return { offset, size }
  }
}

/** Decodes a block. A search begins at its *restart points*, so each must be an entry with a whole key. */
function decodeTableBlock(file: Buffer, { offset, size }: BlockHandle): readonly BlockEntry[] {
  const stored = file.subarray(offset, offset + size)
  const compression = file.readUInt8(offset + size)
  requireTableInvariant(compression <= 1)
  const block = compression === 0 ? stored : uncompressSnappy(stored)

  const entriesEnd = block.length - 4 - 4 * block.readUInt32LE(block.length - 4)
  requireTableInvariant(entriesEnd >= 0)

  const cursor = new Cursor(block.subarray(0, entriesEnd))
  const entries: BlockEntry[] = []
  const wholeKeyOffsets = new Set([0])
  for (let key = Buffer.alloc(0); !cursor.isAtEnd;) {
    const start = cursor.offset
    const [sharedBytes, unsharedBytes, valueBytes] = [
      cursor.readVarint(),
      cursor.readVarint(),
      cursor.readVarint(),
    ]
    requireTableInvariant(sharedBytes <= key.length)
    if (sharedBytes === 0) wholeKeyOffsets.add(start)
    key = Buffer.concat([key.subarray(0, sharedBytes), cursor.readBytes(unsharedBytes)])
    entries.push([key, cursor.readBytes(valueBytes)])
  }

  for (let at = entriesEnd; at < block.length - 4; at += 4)
    requireTableInvariant(wholeKeyOffsets.has(block.readUInt32LE(at)))
  return entries
}

/** Of two entries with one key, the newer comes first. */
function requireAscendingKeys(keys: readonly Buffer[]): void {
  const tagOf = (key: Buffer): bigint => key.readBigUInt64LE(key.length - TAG_BYTES)
  for (const [i, key] of keys.entries()) {
    requireTableInvariant(key.length >= TAG_BYTES)
    const previous = keys[i - 1]
    if (previous === undefined) continue

    const order = compareBytes(previous.subarray(0, -TAG_BYTES), key.subarray(0, -TAG_BYTES))
    requireTableInvariant(order < 0 || (order === 0 && tagOf(previous) > tagOf(key)))
  }
}

/** Follows Snappy's format_description.txt. */
function uncompressSnappy(bytes: Buffer): Buffer {
  const cursor = new Cursor(bytes)
  const total = cursor.readVarint()
  requireTableInvariant(total <= MAX_EXPANSION * bytes.length)

  const plain = Buffer.alloc(total)
  let filled = 0
  while (!cursor.isAtEnd) {
    const tag = cursor.readUint(1)
    const [kind, rest] = [tag & 3, tag >> 2]
    if (kind === 0) {
      const literal = cursor.readBytes(1 + (rest < 60 ? rest : cursor.readUint(rest - 59)))
      plain.set(literal, filled)
      filled += literal.length
      continue
    }

    // The other kinds copy earlier output.
    const length = kind === 1 ? 4 + (rest & 7) : 1 + rest
    const distance = kind === 1 ? 256 * (rest >> 3) + cursor.readUint(1) : cursor.readUint(kind === 2 ? 2 : 4)
    requireTableInvariant(distance > 0 && distance <= filled)
    for (const end = filled + length; filled < end; filled++) plain[filled] = plain[filled - distance]!
  }

  requireTableInvariant(filled === total)
  return plain
}

/** Compares a block's CRC-32C, which LevelDB stores rotated and shifted. */
function hasValidChecksum(file: Buffer, { offset, size }: BlockHandle): boolean {
  const crc = crc32c(new DataView(file.buffer, file.byteOffset + offset, size + 1))
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0 === file.readUInt32LE(offset + size + 1)
}

/** Entry `256 * n + byte` is the remainder of this byte, followed by n zero bytes. */
const REMAINDERS = new Int32Array(8 * 256)
for (let i = 0; i < REMAINDERS.length; i++) {
  let value = i < 256 ? i : REMAINDERS[i - 256]!
  for (let bit = 0; bit < 8; bit++) value = (value >>> 1) ^ (value & 1 ? 0x82f63b78 : 0)
  REMAINDERS[i] = value
}

/** Computes the checksum of RFC 3720, eight bytes at a time. Node.js has only that of IEEE 802.3. */
export function crc32c(view: DataView): number {
  const table = REMAINDERS
  const length = view.byteLength
  let crc = -1
  let at = 0

  for (; at + 8 <= length; at += 8) {
    const low = crc ^ view.getInt32(at, true)
    const high = view.getInt32(at + 4, true)
    crc =
      table[1792 + (low & 255)]! ^
      table[1536 + ((low >>> 8) & 255)]! ^
      table[1280 + ((low >>> 16) & 255)]! ^
      table[1024 + (low >>> 24)]! ^
      table[768 + (high & 255)]! ^
      table[512 + ((high >>> 8) & 255)]! ^
      table[256 + ((high >>> 16) & 255)]! ^
      table[high >>> 24]!
  }

  for (; at < length; at++) crc = (crc >>> 8) ^ table[(crc ^ view.getUint8(at)) & 255]!
  return ~crc >>> 0
}
