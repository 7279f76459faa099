/**
 * Encodes and decodes the WAL file. All numbers are little-endian, and checksums are CRC-32 (IEEE 802.3).
 *
 *     file   = header frame*
 *     header = "PSEPHOSJ" | version, 4 bytes | height, 8 bytes | checksum of the 20 bytes before, 4 bytes
 *     frame  = length of the body, 4 bytes | checksum of those 4 bytes | checksum of the body | body
 *     body   = (length of the record, 4 bytes | record)+
 *
 * Each `sync` writes one frame, so a power cut can affect only the last frame. That frame is then torn:
 * either the file ends early, or some of the frame's sectors were never written and read as zeros. The
 * decoder drops a torn frame, and reports any other error as damage. It tells the two apart like this:
 *
 * - A length that does not match its checksum counts as damage, unless its sector was never written and no
 *   intact frame follows. The length has its own checksum because a corrupted length could otherwise make all
 *   later frames look like one torn frame.
 * - A body that does not match its checksum counts as damage if another frame follows it.
 */
import { crc32 } from 'node:zlib'
import { assert, utf8 } from '../core/base/index.ts'

const MAGIC: Uint8Array = utf8('PSEPHOSJ')
const VERSION = 1

/** The number of bytes that a disk writes atomically. Larger sector sizes are multiples of this. */
const SECTOR_BYTES = 512

export const HEADER_BYTES = 24
export const FRAME_HEADER_BYTES = 12
export const RECORD_HEADER_BYTES = 4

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
  | {
      readonly ok: false
      readonly offset: number
      readonly what: string
      readonly height: number | undefined
    }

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

/** Encodes records as one frame. There must be at least one record. */
export function encodeWalFrame(records: readonly Uint8Array[]): Uint8Array {
  assert(records.length > 0, 'a frame has a record')
  const bodyBytes = records.reduce((sum, record) => sum + RECORD_HEADER_BYTES + record.length, 0)
  const bytes = new Uint8Array(FRAME_HEADER_BYTES + bodyBytes)
  const view = dataViewOf(bytes)

  let at = FRAME_HEADER_BYTES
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

export function decodeWal(bytes: Uint8Array): WalContent {
  const height = decodeWalHeader(bytes)
  if (height === undefined)
    return { ok: false, height, offset: 0, what: 'the header is not that of a journal' }

  const records: Uint8Array[] = []
  let at = HEADER_BYTES
  while (at < bytes.length) {
    const frame = decodeWalFrame(bytes, at)
    if (frame.type === 'torn') break
    if (frame.type === 'damaged') return { ok: false, height, offset: at, what: frame.what }
    for (const record of frame.records) records.push(record)
    at = frame.end
  }
  return { ok: true, height, records, intactBytes: at }
}

type Frame =
  | { readonly type: 'intact'; readonly records: readonly Uint8Array[]; readonly end: number }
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
    return end === bytes.length
      ? { type: 'torn' }
      : { type: 'damaged', what: 'a frame does not fit its checksum, and more follows it' }
  }

  const records = decodeWalFrameRecords(body)
  if (records === undefined) return { type: 'damaged', what: 'the records of a frame do not fill it' }
  return { type: 'intact', records, end }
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

function decodeWalFrameRecords(body: Uint8Array): readonly Uint8Array[] | undefined {
  const view = dataViewOf(body)
  const records: Uint8Array[] = []
  let at = 0
  while (at < body.length) {
    if (body.length - at < RECORD_HEADER_BYTES) return undefined
    const end = at + RECORD_HEADER_BYTES + view.getUint32(at, true)
    if (end > body.length) return undefined
    records.push(body.slice(at + RECORD_HEADER_BYTES, end))
    at = end
  }
  return records.length > 0 ? records : undefined
}

function decodeWalHeader(bytes: Uint8Array): number | undefined {
  if (bytes.length < HEADER_BYTES || !MAGIC.every((byte, i) => bytes[i] === byte)) return undefined
  const view = dataViewOf(bytes)
  if (view.getUint32(20, true) !== crc32(bytes.subarray(0, 20))) return undefined
  if (view.getUint32(8, true) !== VERSION) return undefined

  const height = view.getBigUint64(12, true)
  return height <= BigInt(Number.MAX_SAFE_INTEGER) ? Number(height) : undefined
}

function isAllZeros(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte === 0)
}

function dataViewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
}
