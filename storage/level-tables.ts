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
import { compareBytes } from '../core/base/index.ts'
import { failure } from './files.ts'

const FOOTER_BYTES = 48
const MAGIC = 0xdb4775248b80fb57n
/** A block is followed by its kind of compression and its checksum. */
const TRAILER_BYTES = 5
/** Each key ends with its sequence number and its type. */
const TAG_BYTES = 8
/** Maximum ratio of Snappy's compression: three bytes stand for 64. */
const MAX_EXPANSION = 22

interface BlockHandle {
  readonly offset: number
  readonly size: number
}

type BlockEntry = readonly [key: Buffer, value: Buffer]

/** Returns the names of the damaged tables in a closed database. Skips those that are known to be `sound`. */
export async function damagedTables(path: string, sound?: ReadonlySet<string>): Promise<readonly string[]> {
  const damaged: string[] = []
  try {
    for (const name of await readdir(path))
      if (
        /^\d+\.(?:ldb|sst)$/.test(name) &&
        !sound?.has(name) &&
        isDamagedTable(await readFile(join(path, name)))
      )
        damaged.push(name)
  } catch (error) {
    throw failure(path, error)
  }
  return damaged
}

/** Whether a table's structure is broken. A file without a footer is not: LevelDB refuses or deletes it. */
export function isDamagedTable(file: Buffer): boolean {
  if (file.length < FOOTER_BYTES || file.readBigUInt64LE(file.length - 8) !== MAGIC) return false
  try {
    const footer = new Cursor(file.subarray(-FOOTER_BYTES))
    const [filters, index] = [footer.handle(file), footer.handle(file)]
    for (const [, value] of entriesOf(file, filters)) new Cursor(value).handle(file)
    const blocks = entriesOf(file, index)
    requireOrder(blocks.map(([key]) => key))
    for (const [i, [limit, value]] of blocks.entries()) {
      const handle = new Cursor(value).handle(file)
      if (hasChecksum(file, handle)) continue
      const keys = entriesOf(file, handle).map(([key]) => key)
      // The index has a key between each two blocks, which may equal the last key of the first.
      const after = keys.at(-1)?.equals(limit) ? [] : [limit]
      requireOrder([...(i > 0 ? [blocks[i - 1]![0]] : []), ...keys, ...after])
    }
    return false
  } catch (error) {
    if (error instanceof RangeError) return true
    throw error
  }
}

/** Like the methods of `Buffer`, all readers in this file report a broken structure as a `RangeError`. */
function demand(isMet: boolean): void {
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

  take(length: number): Buffer {
    demand(this.offset + length <= this.#bytes.length)
    this.offset += length
    return this.#bytes.subarray(this.offset - length, this.offset)
  }

  uint(length: number): number {
    this.offset += length
    return this.#bytes.readUIntLE(this.offset - length, length)
  }

  varint(): number {
    for (let value = 0, unit = 1; ; unit *= 128) {
      demand(unit < 2 ** 35)
      const byte = this.uint(1)
      value += (byte & 127) * unit
      if (byte < 128) return value
    }
  }

  handle(file: Buffer): BlockHandle {
    const [offset, size] = [this.varint(), this.varint()]
    demand(offset + size + TRAILER_BYTES <= file.length)
    return { offset, size }
  }
}

/** Decodes a block. A search begins at its *restart points*, so each must be an entry with a whole key. */
function entriesOf(file: Buffer, { offset, size }: BlockHandle): readonly BlockEntry[] {
  const [stored, compression] = [file.subarray(offset, offset + size), file[offset + size]!]
  demand(compression <= 1)
  const block = compression === 0 ? stored : uncompress(stored)
  const end = block.length - 4 - 4 * block.readUInt32LE(block.length - 4)
  demand(end >= 0)
  const cursor = new Cursor(block.subarray(0, end))
  const entries: BlockEntry[] = []
  const starts = new Set([0])
  for (let key = Buffer.alloc(0); !cursor.isAtEnd; ) {
    const start = cursor.offset
    const [shared, own, valueBytes] = [cursor.varint(), cursor.varint(), cursor.varint()]
    demand(shared <= key.length)
    if (shared === 0) starts.add(start)
    key = Buffer.concat([key.subarray(0, shared), cursor.take(own)])
    entries.push([key, cursor.take(valueBytes)])
  }
  for (let at = end; at < block.length - 4; at += 4) demand(starts.has(block.readUInt32LE(at)))
  return entries
}

/** Demands ascending keys. Of two entries with one key, the newer comes first. */
function requireOrder(keys: readonly Buffer[]): void {
  const tagOf = (key: Buffer): bigint => key.readBigUInt64LE(key.length - TAG_BYTES)
  for (const [i, key] of keys.entries()) {
    demand(key.length >= TAG_BYTES)
    const before = keys[i - 1]
    if (before === undefined) continue
    const order = compareBytes(before.subarray(0, -TAG_BYTES), key.subarray(0, -TAG_BYTES))
    demand(order < 0 || (order === 0 && tagOf(before) > tagOf(key)))
  }
}

/** Undoes Snappy's compression (Snappy, format_description.txt). */
function uncompress(bytes: Buffer): Buffer {
  const cursor = new Cursor(bytes)
  const total = cursor.varint()
  demand(total <= MAX_EXPANSION * bytes.length)
  const plain = Buffer.alloc(total)
  let filled = 0
  while (!cursor.isAtEnd) {
    const tag = cursor.uint(1)
    const [kind, rest] = [tag & 3, tag >> 2]
    if (kind === 0) {
      const literal = cursor.take(1 + (rest < 60 ? rest : cursor.uint(rest - 59)))
      plain.set(literal, filled)
      filled += literal.length
      continue
    }
    const length = kind === 1 ? 4 + (rest & 7) : 1 + rest
    const distance = kind === 1 ? 256 * (rest >> 3) + cursor.uint(1) : cursor.uint(kind === 2 ? 2 : 4)
    demand(distance > 0 && distance <= filled)
    for (const until = filled + length; filled < until; filled++) plain[filled] = plain[filled - distance]!
  }
  demand(filled === total)
  return plain
}

/** Compares a block's CRC-32C, which LevelDB stores rotated and shifted. */
function hasChecksum(file: Buffer, { offset, size }: BlockHandle): boolean {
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
