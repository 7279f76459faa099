/**
 * Keeps blocks and their certificates in numbered, append-only *segment* files, like geth's freezer. LevelDB
 * would write each block again at every compaction. It holds only each height's location, and the *tail*,
 * which says where the next record goes.
 *
 *     record   = CRC-32 of the rest, 4 | height, 8 | certificate's length, 4 | block's length, 4 |
 *                certificate | packed block
 *     location = segment, 4 | offset, 4 | record's length, 4 | certificate's length, 4 | CRC-32, 4 | certificate?
 *     tail     = segment, 4 | synced bytes, 4 | end, 4
 *
 * **The database's batch is the only commit.** A segment is synced before the batch that points into it. So
 * bytes beyond the tail belong to no height, whatever a crash has left there, and the next write cuts them off.
 * Opening writes nothing, and a copy of the database fits every later copy of the segments that it names.
 *
 * **A small block costs one sync.** Its record gets its location at once, but waits in the batch, because a
 * second sync would write more than the record. The waiting records go into the segment with the next large
 * block, or when there are enough of them.
 *
 * **A large block is written before the vote.** A validator must keep a block for which it votes. So it stores the
 * block as the height's *candidate*: a record without a certificate. If that block becomes final, the certificate
 * follows its location, whose CRC covers both. Otherwise the record stays unused.
 *
 * **A segment below the tail's is closed, and never changes**, so backups can share it. A mended block is a new
 * record at the tail. But a home whose database is older than its segments, such as a restored one, writes the
 * later segments anew. So backups must compare hashes, not names, and a home must not share their files.
 *
 * **A closed segment can vanish.** Records need not be in the order of their heights, so `erase-blocks.ts` appends
 * a segment's records anew in a shorter form, and then deletes the file. Its number is not used again.
 *
 * A read does not check the CRC, because its callers verify ids and signatures, and can use the sound part of a
 * damaged block. The CRC lets scrubs and backups find damage without decoding a block.
 */
import { crc32 } from 'node:zlib'
import { assert } from '../core/base/assert.ts'
import { concat, equalBytes } from '../core/base/bytes.ts'
import { hasErrorCode } from '../core/base/unknown.ts'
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
  readEntries,
} from './buckets.ts'
import { createDamagedDatabaseError } from './errors.ts'
import type { HistoryBatch } from './history-digest.ts'
import { MAX_VALUE_BYTES, SCAN_BYTES, SCAN_ENTRIES, STORE_SIZES } from './limits.ts'
import type { ChainDatabase, Database } from './types.ts'

const CRC_BYTES = 4
const HEADER_BYTES = CRC_BYTES + 16
const LOCATION_BYTES = 20
const TAIL_KEY = buildBucketKey(BUCKET.tail)
const CANDIDATE_KEY = buildBucketKey(BUCKET.candidate)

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
  /** Present if the record was a candidate. */
  readonly certificate?: Uint8Array | undefined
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
    const location = await this.locate(height)
    if (location === undefined) throw createDamagedDatabaseError(`the block of height ${height} is missing`)
    try {
      return splitRecord(height, location, await this.#readRecord(height, location))
    } catch (error) {
      // An erasure may have moved the record during the read.
      if ((await this.locate(height))?.segment !== location.segment) return this.read(height)
      throw error
    }
  }

  /** Reads a height's location; undefined if it is missing or malformed. */
  async locate(height: number): Promise<RecordLocation | undefined> {
    return decodeLocation(await this.#database.get(buildLocationKey(height)))
  }

  /** Reads a record of a closed segment; undefined if it is not what was written. */
  async readIfSound(height: number, location: RecordLocation): Promise<BlockRecord | undefined> {
    const record = await this.#database.segments.read(location.segment, location.offset, location.length)
    return computeLocationCrc(record, location) === location.crc
      ? splitRecord(height, location, record)
      : undefined
  }

  /** Reads a height's candidate; undefined if it has none, or that is damaged. */
  async readCandidate(
    height: number,
  ): Promise<{ readonly location: RecordLocation; readonly packed: Uint8Array } | undefined> {
    try {
      const location = decodeLocation(await this.#database.get(CANDIDATE_KEY))
      if (location === undefined) return undefined
      const record = await this.#readRecord(height, location)
      return computeCrc(record) === location.crc
        ? { location, packed: record.subarray(HEADER_BYTES) }
        : undefined
    } catch (error) {
      if (hasErrorCode(error, 'damaged')) return undefined
      throw error
    }
  }

  async #readRecord(height: number, location: RecordLocation): Promise<Uint8Array> {
    const { segment, offset, length, certificateLength } = location
    const tail = this.#tail
    // Otherwise the next append would overwrite the record.
    if (segment > tail.segment || (segment === tail.segment && offset + length > tail.end))
      throw createDamagedDatabaseError(`the block of height ${height} lies beyond the last segment's end`)

    const record =
      this.#findWaiting(location) ?? (await this.#database.segments.read(segment, offset, length))
    const header = encodeHeader(height, certificateLength, length - HEADER_BYTES - certificateLength)
    if (record.length !== length || !equalBytes(record.subarray(CRC_BYTES, HEADER_BYTES), header))
      throw createDamagedDatabaseError(`the block of height ${height} is missing in segment ${segment}`)
    return record
  }

  /** Stores records, and adds their locations to a batch. The caller must write it, or stop appending. */
  async append(records: readonly BlockRecord[], batch: HistoryBatch): Promise<void> {
    for (const [height, location] of await this.#write(records, batch))
      batch.add(buildLocationKey(height), encodeLocation(location))
  }

  /** Like `append`, for a candidate. Returns its location. */
  async appendCandidate(height: number, packed: Uint8Array, batch: HistoryBatch): Promise<RecordLocation> {
    const [written] = await this.#write([{ height, packed, certificate: new Uint8Array(0) }], batch)
    assert(written !== undefined, 'a record has a location')
    batch.put(CANDIDATE_KEY, encodeLocation(written[1]))
    return written[1]
  }

  /** Like `append`, but closes the open segment, if it has records. Returns the number of the next open one. */
  async seal(batch: HistoryBatch): Promise<number> {
    if (this.#tail.end > 0) await this.#write([], batch, true)
    return this.#tail.segment
  }

  /** Ends a height's candidate in a batch. With a certificate, it becomes the height's block. */
  static settleCandidate(
    height: number,
    location: RecordLocation,
    certificate: Uint8Array | undefined,
    batch: HistoryBatch,
  ): void {
    batch.remove(CANDIDATE_KEY)
    if (certificate === undefined) return
    const crc = crc32(certificate, location.crc)
    batch.add(buildLocationKey(height), concat(encodeLocation({ ...location, crc }), certificate))
  }

  async #write(
    records: readonly BlockRecord[],
    batch: HistoryBatch,
    isLast = false,
  ): Promise<readonly (readonly [height: number, location: RecordLocation])[]> {
    const sizes = this.#database.sizes ?? STORE_SIZES
    const { segment, synced, end: start } = this.#tail
    const end = records.reduce((sum, record) => sum + measureRecord(record), start)
    const mayWait = !isLast && end - start <= sizes.smallRecordBytes && end - synced <= sizes.waitingBytes

    const from = mayWait ? start : synced
    const bytes = new Uint8Array(end - from)
    let offset = start
    const written: (readonly [number, RecordLocation])[] = []
    for (const record of records) {
      const [length, certificateLength] = [measureRecord(record), record.certificate.length]
      const encoded = bytes.subarray(offset - from, offset - from + length)
      const crc = encodeRecordInto(encoded, record)
      written.push([record.height, { segment, offset, length, certificateLength, crc }])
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
      const isFull = isLast || end >= sizes.segmentBytes
      this.#tail = isFull ? { segment: segment + 1, synced: 0, end: 0 } : { segment, synced: end, end }
    }
    batch.put(TAIL_KEY, encodeUint32s(this.#tail.segment, this.#tail.synced, this.#tail.end))
    return written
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
      const crc = computeLocationCrc(this.#findWaiting(location) ?? (await readAhead(location)), location)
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
    const chunk = await readEntries(database, { from, to, limit: SCAN_ENTRIES })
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
  const numbers = decodeUint32s(bytes?.subarray(0, LOCATION_BYTES), 5)
  if (bytes === undefined || numbers === undefined) return undefined
  const [segment = 0, offset = 0, length = 0, certificateLength = 0, crc = 0] = numbers
  if (length < HEADER_BYTES + certificateLength || length > MAX_VALUE_BYTES) return undefined

  const certificate = bytes.length > LOCATION_BYTES ? bytes.slice(LOCATION_BYTES) : undefined
  return { segment, offset, length, certificateLength, crc, certificate }
}

function encodeLocation({ segment, offset, length, certificateLength, crc }: RecordLocation): Uint8Array {
  return encodeUint32s(segment, offset, length, certificateLength, crc)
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

function computeCrc(record: Uint8Array): number {
  return crc32(record.subarray(CRC_BYTES))
}

/** Returns the CRC that a location has if this is its record. */
function computeLocationCrc(record: Uint8Array, { certificate }: RecordLocation): number {
  return certificate ? crc32(certificate, computeCrc(record)) : computeCrc(record)
}

function splitRecord(height: number, location: RecordLocation, record: Uint8Array): BlockRecord {
  const blockAt = HEADER_BYTES + location.certificateLength
  const certificate = location.certificate ?? record.slice(HEADER_BYTES, blockAt)
  return { height, certificate, packed: record.subarray(blockAt) }
}

/** Fills `target` with a record, and returns its CRC. */
function encodeRecordInto(target: Uint8Array, { height, packed, certificate }: BlockRecord): number {
  target.set(encodeHeader(height, certificate.length, packed.length), CRC_BYTES)
  target.set(certificate, HEADER_BYTES)
  target.set(packed, HEADER_BYTES + certificate.length)

  const crc = computeCrc(target)
  target.set(encodeUint32(crc))
  return crc
}
