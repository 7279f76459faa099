/**
 * Encodes and decodes the WAL file. All numbers are little-endian, and checksums are CRC-32 (IEEE 802.3).
 *
 *     file   = header frame*
 *     header = "PSEPHOSJ" | version, 4 bytes | height, 8 bytes | checksum of the 20 bytes before, 4 bytes
 *     frame  = length of the body, 4 bytes | checksum of those 4 bytes | checksum of the body | body
 *     body   = mark? (length of the record, 4 bytes | record)*, but not empty
 *     mark   = ff ff ff ff | height, 8 bytes
 *
 * A mark begins another height, and voids all earlier records. Releases up to 0.10 wrote version 1, which has no
 * marks. They must not read a header before marks, because their repair would trust its outdated height.
 *
 * Each `sync` writes one frame, so a power cut can affect only the last frame. That frame is then torn:
 * either the file ends early, or some of the frame's sectors were never written and read as zeros. The
 * decoder drops a torn frame, and reports any other error as damage. It tells the two apart like this:
 *
 * - A length that does not match its checksum counts as damage, unless its sector was never written and no
 *   intact frame follows. The length has its own checksum because a corrupted length could otherwise make all
 *   later frames look like one torn frame.
 * - A body that does not match its checksum counts as damage, unless one of its sectors was never written and
 *   nothing follows it.
 */
import { crc32 } from 'node:zlib'
import { assert } from '../core/base/assert.ts'
import { utf8 } from '../core/base/bytes.ts'

const MAGIC: Uint8Array = utf8('PSEPHOSJ')
const VERSION = 2
/** Stands in place of a record's length. No record is that long. */
const MARK = 0xffff_ffff

/** The number of bytes that a disk writes atomically. Larger sector sizes are multiples of this. */
const SECTOR_BYTES = 512

export const HEADER_BYTES = 24
export const FRAME_HEADER_BYTES = 12
export const RECORD_HEADER_BYTES = 4
export const MARK_BYTES = 12

export type WalContent =
  | {
      readonly ok: true
      readonly height: number
      readonly records: readonly Uint8Array[]
      /**
       * Length of the intact part of the file. It is less than the file's length if the last frame is torn.
       */
      readonly intactBytes: number
    }
  | { readonly ok: false; readonly offset: number; readonly what: string }

export function encodeWalHeader(height: number): Uint8Array {
  assert(Number.isSafeInteger(height) && height >= 0, 'a journal belongs to a height')
  const bytes = new Uint8Array(HEADER_BYTES)
  const view = dataViewOf(bytes)
  bytes.set(MAGIC)
  view.setUint32(8, VERSION, true)
  view.setBigUint64(12, BigInt(height), true)
  view.setUint32(20, crc32(bytes.subarray(0, 20)), true)
  return bytes
}

/** Encodes records as one frame, after a mark if they begin a height. Without a mark, there must be a record. */
export function encodeWalFrame(records: readonly Uint8Array[], height?: number): Uint8Array {
  assert(records.length > 0 || height !== undefined, 'a frame is not empty')
  const markBytes = height === undefined ? 0 : MARK_BYTES
  const bodyBytes = records.reduce((sum, record) => sum + RECORD_HEADER_BYTES + record.length, markBytes)
  const bytes = new Uint8Array(FRAME_HEADER_BYTES + bodyBytes)
  const view = dataViewOf(bytes)

  if (height !== undefined) {
    view.setUint32(FRAME_HEADER_BYTES, MARK, true)
    view.setBigUint64(FRAME_HEADER_BYTES + RECORD_HEADER_BYTES, BigInt(height), true)
  }
  let at = FRAME_HEADER_BYTES + markBytes
  for (const record of records) {
    view.setUint32(at, record.length, true)
    bytes.set(record, at + RECORD_HEADER_BYTES)
    at += RECORD_HEADER_BYTES + record.length
  }

  view.setUint32(0, bodyBytes, true)
  view.setUint32(4, crc32(bytes.subarray(0, 4)), true)
  view.setUint32(8, crc32(bytes.subarray(FRAME_HEADER_BYTES)), true)
  return bytes
}

/** Decodes the last height of a file. The height of a damaged file is unknown, because damage can hide a mark. */
export function decodeWal(bytes: Uint8Array): WalContent {
  let height = decodeWalHeader(bytes)
  if (height === undefined) return { ok: false, offset: 0, what: 'the header is not that of a journal' }

  let records: Uint8Array[] = []
  let at = HEADER_BYTES
  while (at < bytes.length) {
    const frame = decodeWalFrame(bytes, at)
    if (frame.type === 'torn') break
    if (frame.type === 'damaged') return { ok: false, offset: at, what: frame.what }
    if (frame.height !== undefined) [height, records] = [frame.height, []]
    for (const record of frame.records) records.push(record)
    at = frame.end
  }
  return { ok: true, height, records, intactBytes: at }
}

interface FrameBody {
  /** The height of its mark, if it has one. */
  readonly height: number | undefined
  readonly records: readonly Uint8Array[]
}

type Frame =
  | (FrameBody & { readonly type: 'intact'; readonly end: number })
  | { readonly type: 'torn' }
  | { readonly type: 'damaged'; readonly what: string }

function decodeWalFrame(bytes: Uint8Array, at: number): Frame {
  if (bytes.length - at < FRAME_HEADER_BYTES) return { type: 'torn' }

  const view = dataViewOf(bytes)
  if (view.getUint32(at + 4, true) !== crc32(bytes.subarray(at, at + 4))) {
    return isWalFrameHeaderTorn(bytes, at)
      ? { type: 'torn' }
      : { type: 'damaged', what: 'the length of a frame does not fit its checksum' }
  }

  const end = at + FRAME_HEADER_BYTES + view.getUint32(at, true)
  if (end > bytes.length) return { type: 'torn' }

  const body = bytes.subarray(at + FRAME_HEADER_BYTES, end)
  if (view.getUint32(at + 8, true) !== crc32(body)) {
    return end === bytes.length && hasUnwrittenSector(bytes, at)
      ? { type: 'torn' }
      : { type: 'damaged', what: 'a frame does not fit its checksum' }
  }

  const content = decodeWalFrameBody(body)
  if (content === undefined) return { type: 'damaged', what: 'the records of a frame do not fill it' }
  return { type: 'intact', ...content, end }
}

/** Whether a sector has only zeros from position `from` on. */
function hasUnwrittenSector(bytes: Uint8Array, from: number): boolean {
  for (let at = from - (from % SECTOR_BYTES); at < bytes.length; at += SECTOR_BYTES)
    if (isAllZeros(bytes.subarray(Math.max(at, from), at + SECTOR_BYTES))) return true
  return false
}

/**
 * Whether a power cut tore the header of the frame at `at`: a sector that holds part of the header was never
 * written, and no intact frame follows.
 */
function isWalFrameHeaderTorn(bytes: Uint8Array, at: number): boolean {
  const nextSector = at - (at % SECTOR_BYTES) + SECTOR_BYTES
  const spansTwoSectors = nextSector < at + FRAME_HEADER_BYTES
  const isSectorUnwritten =
    isAllZeros(bytes.subarray(at, nextSector)) ||
    (spansTwoSectors && isAllZeros(bytes.subarray(nextSector, nextSector + SECTOR_BYTES)))
  return isSectorUnwritten && !hasIntactWalFrameFrom(bytes, at + 1)
}

/** Whether an intact frame begins at position `from` or later. */
function hasIntactWalFrameFrom(bytes: Uint8Array, from: number): boolean {
  const view = dataViewOf(bytes)
  for (let at = from; at + FRAME_HEADER_BYTES <= bytes.length; at++) {
    const end = at + FRAME_HEADER_BYTES + view.getUint32(at, true)
    if (end > bytes.length || view.getUint32(at + 4, true) !== crc32(bytes.subarray(at, at + 4))) continue
    if (view.getUint32(at + 8, true) === crc32(bytes.subarray(at + FRAME_HEADER_BYTES, end))) return true
  }
  return false
}

function decodeWalFrameBody(body: Uint8Array): FrameBody | undefined {
  const view = dataViewOf(body)
  const hasMark = body.length >= MARK_BYTES && view.getUint32(0, true) === MARK
  const height = hasMark ? decodeHeight(view, RECORD_HEADER_BYTES) : undefined

  const records: Uint8Array[] = []
  let at = height === undefined ? 0 : MARK_BYTES
  while (at < body.length) {
    if (body.length - at < RECORD_HEADER_BYTES) return undefined
    const end = at + RECORD_HEADER_BYTES + view.getUint32(at, true)
    if (end > body.length) return undefined
    records.push(body.slice(at + RECORD_HEADER_BYTES, end))
    at = end
  }
  return body.length > 0 ? { height, records } : undefined
}

function decodeWalHeader(bytes: Uint8Array): number | undefined {
  if (bytes.length < HEADER_BYTES || !MAGIC.every((byte, i) => bytes[i] === byte)) return undefined
  const view = dataViewOf(bytes)
  if (view.getUint32(20, true) !== crc32(bytes.subarray(0, 20))) return undefined
  return [1, VERSION].includes(view.getUint32(8, true)) ? decodeHeight(view, 12) : undefined
}

function decodeHeight(view: DataView, at: number): number | undefined {
  const height = view.getBigUint64(at, true)
  return height <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(height) : undefined
}

function isAllZeros(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte === 0)
}

function dataViewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
}
