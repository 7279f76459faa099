/**
 * Keeps blocks and their certificates in numbered, append-only *segment* files, like geth's freezer. LevelDB
 * would write each block again at every compaction. It holds only each height's location, and the *tail*,
 * which says where the next record goes.
 *
 *     record   = height, 8 | certificate's length, 4 | block's length, 4 | certificate | packed block
 *     location = segment, 4 | offset, 4 | record's length, 4 | certificate's length, 4 | record's CRC-32, 4
 *     tail     = segment, 4 | synced bytes, 4 | end, 4
 *
 * **The database's batch is the only commit.** A segment is synced before the batch that points into it. So
 * bytes beyond the tail belong to no height, whatever a crash has left there, and the next write cuts them off.
 * Opening writes nothing, and a copy of the database fits every later copy of the segments.
 *
 * **A small block costs one sync.** Its record gets its location at once, but waits in the batch, because a
 * second sync would write more than the record. The waiting records go into the segment with the next large
 * block, or when there are enough of them.
 *
 * **A closed segment never changes**, so backups can share it. A mended block is a new record at the tail, and
 * nothing requires records to be in the order of their heights. To cut an election's ballots out of a segment,
 * append its records anew without them, and delete the file. A certificate signs only the header, so it stays
 * valid, and the first byte of a packed block can name such a shorter form.
 *
 * A read does not check the CRC, because its callers verify ids and signatures, and can use the sound part of a
 * damaged block. The CRC lets scrubs and backups find damage without decoding a block.
 */
import { crc32 } from 'node:zlib'
import { equalBytes } from '../core/base/index.ts'
import {
  BUCKET,
  buildBucketKey,
  decodeUint32,
  decodeUint32s,
  decodeUint64,
  encodeUint32,
  encodeUint32s,
  encodeUint64,
  keyRangeOfBucket,
} from './buckets.ts'
import { createDamagedDatabaseError } from './errors.ts'
import type { HistoryBatch } from './history-digest.ts'
import { MAX_VALUE_BYTES, SCAN_BYTES, SCAN_ENTRIES, STORE_SIZES } from './limits.ts'
import type { ChainDatabase, Database } from './types.ts'

const HEADER_BYTES = 16
const TAIL_KEY = buildBucketKey(BUCKET.tail)

/** A record's content. The block is packed (`block-compression.ts`). */
export interface BlockRecord {
  readonly height: number
  readonly packed: Uint8Array
  readonly certificate: Uint8Array
}

export interface RecordLocation {
  readonly segment: number
  readonly offset: number
  readonly length: number
  readonly certificateLength: number
  readonly crc: number
}

/** The open segment. The records from `synced` up to `end` wait in the database. */
interface Tail {
  readonly segment: number
  readonly synced: number
  readonly end: number
}

/** The segments of one chain store. Calls of `append` must not overlap. */
export class Segments {
  readonly #database: ChainDatabase
  #tail: Tail
  /** The waiting records, by their offsets. */
  readonly #waiting: Map<number, Uint8Array>

  private constructor(database: ChainDatabase, tail: Tail, waiting: Map<number, Uint8Array>) {
    this.#database = database
    this.#tail = tail
    this.#waiting = waiting
  }

  /** Adds the tail of a store without records to a batch. */
  static create(batch: HistoryBatch): void {
    batch.put(TAIL_KEY, encodeUint32s(1, 0, 0))
  }

  /** Loads the tail and the waiting records. Rejects with `damaged` if the tail is lost. */
  static async open(database: ChainDatabase): Promise<Segments> {
    const [segment = 0, synced = 0, end = 0] = decodeUint32s(await database.get(TAIL_KEY), 3) ?? []
    if (segment === 0 || synced > end || end - synced > STORE_SIZES.waitingBytes)
      throw createDamagedDatabaseError('the end of the last segment is not known')

    const waiting = new Map<number, Uint8Array>()
    for await (const [key, record] of database.entries({
      from: buildWaitingKey(synced),
      to: buildWaitingKey(end),
    })) {
      const offset = decodeUint32(key.subarray(1))
      if (offset !== undefined && offset + record.length <= end) waiting.set(offset, record)
    }
    return new Segments(database, { segment, synced, end }, waiting)
  }

  /** Reads the record of a stored height. Rejects with `damaged` if it is missing. */
  async read(height: number): Promise<BlockRecord> {
    const location = decodeLocation(await this.#database.get(buildLocationKey(height)))
    if (location === undefined) throw createDamagedDatabaseError(`the block of height ${height} is missing`)

    const { segment, offset, length, certificateLength } = location
    const tail = this.#tail
    // Otherwise the next append would overwrite the record.
    if (segment > tail.segment || (segment === tail.segment && offset + length > tail.end))
      throw createDamagedDatabaseError(`the block of height ${height} lies beyond the last segment's end`)

    const record =
      this.#findWaiting(location) ?? (await this.#database.segments.read(segment, offset, length))
    const blockAt = HEADER_BYTES + certificateLength
    const header = encodeHeader(height, certificateLength, length - blockAt)
    if (record.length !== length || !equalBytes(record.subarray(0, HEADER_BYTES), header))
      throw createDamagedDatabaseError(`the block of height ${height} is missing in segment ${segment}`)
    return { height, certificate: record.slice(HEADER_BYTES, blockAt), packed: record.subarray(blockAt) }
  }

  /** Stores records, and adds their locations to a batch. The caller must write it, or stop appending. */
  async append(records: readonly BlockRecord[], batch: HistoryBatch): Promise<void> {
    const sizes = this.#database.sizes ?? STORE_SIZES
    const { segment, synced, end: start } = this.#tail
    const end = records.reduce((sum, record) => sum + measureRecord(record), start)
    const mayWait = end - start <= sizes.smallRecordBytes && end - synced <= sizes.waitingBytes

    const from = mayWait ? start : synced
    const bytes = new Uint8Array(end - from)
    let offset = start
    for (const record of records) {
      const encoded = encodeRecordInto(bytes.subarray(offset - from), record)
      const location = encodeUint32s(
        segment,
        offset,
        encoded.length,
        record.certificate.length,
        crc32(encoded),
      )
      batch.add(buildLocationKey(record.height), location)
      if (mayWait) {
        batch.put(buildWaitingKey(offset), encoded)
        this.#waiting.set(offset, encoded)
      }
      offset += encoded.length
    }

    if (mayWait) this.#tail = { segment, synced, end }
    else {
      for (const [offset, record] of this.#waiting) {
        bytes.set(record, offset - synced)
        batch.remove(buildWaitingKey(offset))
      }
      await this.#database.segments.append(segment, synced, bytes)
      this.#waiting.clear()
      const isFull = end >= sizes.segmentBytes
      this.#tail = isFull ? { segment: segment + 1, synced: 0, end: 0 } : { segment, synced: end, end }
    }
    batch.put(TAIL_KEY, encodeUint32s(this.#tail.segment, this.#tail.synced, this.#tail.end))
  }

  /** Reads all records in the order of their heights, and yields the CRC that each has now. */
  async *scan(): AsyncIterable<{ readonly height: number; readonly crc: number; readonly isSound: boolean }> {
    let window: { segment: number; offset: number; bytes: Uint8Array } | undefined
    const readAhead = async ({ segment, offset, length }: RecordLocation): Promise<Uint8Array> => {
      const at = window?.segment === segment ? offset - window.offset : -1
      if (window !== undefined && at >= 0 && at + length <= window.bytes.length)
        return window.bytes.subarray(at, at + length)

      // A bad sector further on must not count against this record.
      const read = (size: number) => this.#database.segments.read(segment, offset, size)
      const ahead = await read(Math.max(length, SCAN_BYTES))
      window = { segment, offset, bytes: ahead.length < length ? await read(length) : ahead }
      return window.bytes.subarray(0, length)
    }

    for await (const [height, location] of iterateLocations(this.#database, 1)) {
      const crc = crc32(this.#findWaiting(location) ?? (await readAhead(location)))
      yield { height, crc, isSound: crc === location.crc }
    }
  }

  #findWaiting({ segment, offset }: RecordLocation): Uint8Array | undefined {
    return segment === this.#tail.segment ? this.#waiting.get(offset) : undefined
  }
}

/**
 * Yields the well-formed locations from a height on. It reads them in chunks, because an open iterator keeps
 * LevelDB from deleting files.
 */
export async function* iterateLocations(
  database: Database,
  fromHeight: number,
): AsyncIterable<readonly [height: number, location: RecordLocation]> {
  const { to } = keyRangeOfBucket(BUCKET.location)
  for (let from = buildLocationKey(fromHeight); ;) {
    const chunk = await Array.fromAsync(database.entries({ from, to, limit: SCAN_ENTRIES }))
    for (const [key, value] of chunk) {
      const [height, location] = [decodeUint64(key.subarray(1)), decodeLocation(value)]
      if (height !== undefined && location !== undefined) yield [height, location]
    }

    const last = chunk[SCAN_ENTRIES - 1]
    if (last === undefined) return
    from = Uint8Array.of(...last[0], 0)
  }
}

export function buildLocationKey(height: number): Uint8Array {
  return buildBucketKey(BUCKET.location, encodeUint64(height))
}

/** Decodes a location; undefined if it is missing or malformed. */
export function decodeLocation(bytes: Uint8Array | undefined): RecordLocation | undefined {
  const [segment = 0, offset = 0, length = 0, certificateLength = 0, crc = 0] = decodeUint32s(bytes, 5) ?? []
  if (length < HEADER_BYTES + certificateLength || length > MAX_VALUE_BYTES) return undefined
  return { segment, offset, length, certificateLength, crc }
}

/** Returns the key of the waiting record at this offset of the open segment. */
export function buildWaitingKey(offset: number): Uint8Array {
  return buildBucketKey(BUCKET.waiting, encodeUint32(offset))
}

function measureRecord({ packed, certificate }: BlockRecord): number {
  return HEADER_BYTES + certificate.length + packed.length
}

function encodeHeader(height: number, certificateLength: number, blockLength: number): Uint8Array {
  return encodeUint32s(Math.floor(height / 2 ** 32), height % 2 ** 32, certificateLength, blockLength)
}

/** Writes a record at the start of `target`, and returns that part of it. */
function encodeRecordInto(target: Uint8Array, record: BlockRecord): Uint8Array {
  const { height, packed, certificate } = record
  target.set(encodeHeader(height, certificate.length, packed.length))
  target.set(certificate, HEADER_BYTES)
  target.set(packed, HEADER_BYTES + certificate.length)
  return target.subarray(0, measureRecord(record))
}
