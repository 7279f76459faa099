/**
 * Lists the files of an archive from the raw bytes of their tar headers, without decoding any name to a
 * string. This is five times as fast as `archiveParts`, but works only for a *plain* archive, one in which
 * every header is exactly as expected. For other archives, the audit falls back on `archiveParts`.
 */
import { equalBytes, fromHex, fromUtf8, hexDigit } from '../../base/bytes.ts'
import { nameOf } from '../archive/archive.ts'
import { archiveHeaderJson } from '../archive/events.ts'
import { archiveParts } from '../archive/read-archive.ts'
import { type ByteSource, parseOctal } from '../archive/read-tar.ts'
import { frameTarFile, TAR_BLOCK_BYTES } from '../archive/tar.ts'
import { MAX_ARCHIVE_FILE_BYTES, MAX_ARCHIVE_FILES } from '../limits.ts'

/**
 * Offsets in a tar header:
 * - HASH_END: the end of the hash in the file name;
 * - KIND_AT: the first character of "data" or "event" in the file name;
 * - SIZE_AT, SIZE_END: the start and end of the size field;
 * - SUM_AT, SUM_END: the start and end of the checksum field.
 */
const [HASH_END, KIND_AT, SIZE_AT, SIZE_END, SUM_AT, SUM_END] = [64, 65, 124, 135, 148, 154]
const ZERO = 0x30
const KINDS = ['data', 'event'] as const
/** The value of each byte as a hexadecimal digit, or -1. */
const HEX_DIGITS = Int8Array.from({ length: 256 }, (_, code) => hexDigit(code))
const NO_BYTES = new Uint8Array(TAR_BLOCK_BYTES)

/** A file of a plain archive. */
export interface PlainFile {
  readonly kind: (typeof KINDS)[number]
  /**
   * The hash in the file's name. This array is reused for the next file. To keep the hash, call
   * `hashOf(digits)`.
   */
  readonly hash: Uint8Array
  /** The hash as it is written in the name, in hexadecimal digits. */
  readonly digits: Uint8Array
  /** Offset of the content in the archive. */
  readonly at: number
  readonly length: number
}

/**
 * Calls `take` with each file of an archive, in order. Stops and returns false if a file's header or padding
 * is unusual, or if `take` returns false.
 */
export function readPlainFiles(source: ByteSource, take: (file: PlainFile) => boolean): boolean {
  const first = archiveParts(source).next().value
  if (first?.ok !== true || first.value.kind !== 'header') return false

  const { timestamp } = first.value
  const readers = KINDS.map((kind) => createHeaderReader(kind, timestamp))
  const hash = new Uint8Array(HASH_END / 2)
  let at = TAR_BLOCK_BYTES + padToBlocks(archiveHeaderJson(timestamp).length)

  for (let count = 1; at < source.length; count++) {
    if (count === MAX_ARCHIVE_FILES || at + TAR_BLOCK_BYTES > source.length) return false
    const header = source.read(at, TAR_BLOCK_BYTES)
    const kind = header[KIND_AT] === KINDS[0].charCodeAt(0) ? 0 : 1
    const length = readers[kind]!(header, hash)
    const content = at + TAR_BLOCK_BYTES
    at = content + padToBlocks(length)
    if (length < 0 || length > MAX_ARCHIVE_FILE_BYTES || at > source.length) return false
    const rest = at - content - length
    if (!equalBytes(source.read(content + length, rest), NO_BYTES.subarray(0, rest))) return false
    const digits = header.subarray(0, HASH_END)
    if (!take({ kind: KINDS[kind]!, hash, digits, at: content, length })) return false
  }
  return true
}

/**
 * Reads the tar header at this offset without validating it, so `readPlainFiles` must already have accepted
 * the archive. In the result, `end` is the offset of the next header.
 */
export function loadFileHeader(
  source: ByteSource,
  header: number,
): Pick<PlainFile, 'digits' | 'at' | 'length'> & { readonly end: number } {
  const block = source.read(header, TAR_BLOCK_BYTES)
  const length = parseOctal(block, SIZE_AT, SIZE_END)
  const at = header + TAR_BLOCK_BYTES
  return { digits: block.subarray(0, HASH_END), at, length, end: at + padToBlocks(length) }
}

/** Decodes a hash from its hexadecimal digits. */
export function hashOf(digits: Uint8Array): Uint8Array {
  return fromHex(fromUtf8(digits) ?? '') ?? new Uint8Array()
}

const padToBlocks = (size: number): number => Math.ceil(size / TAR_BLOCK_BYTES) * TAR_BLOCK_BYTES

/**
 * Returns a function that reads a file's tar header. That function decodes the hash from the file's name and
 * stores it in `hash`. It returns the file's size, or -1 if the header is not exactly as expected.
 */
function createHeaderReader(
  kind: (typeof KINDS)[number],
  time: number,
): (block: Uint8Array, hash: Uint8Array) => number {
  const { header } = frameTarFile(nameOf({ hash: '0'.repeat(HASH_END), kind }), 0, time)
  const leastSum = parseOctal(header, SUM_AT, SUM_END)
  // `header` takes over the fields that vary, so that one comparison checks all other bytes.
  return (block, hash) => {
    const sum = readName(block, hash)
    const size = parseOctal(block, SIZE_AT, SIZE_END)
    if (sum < 0 || size < 0) return -1

    let sizeSum = 0
    for (let i = SIZE_AT; i < SIZE_END; i++) {
      header[i] = block[i]!
      sizeSum += block[i]! - ZERO
    }
    for (let i = SUM_AT; i < SUM_END; i++) header[i] = block[i]!
    header.set(block.subarray(0, HASH_END))

    const isPlain =
      parseOctal(block, SUM_AT, SUM_END) === leastSum + sum + sizeSum && equalBytes(block, header)
    return isPlain ? size : -1
  }
}

/**
 * Decodes the hash in a file's name to `hash`. Returns how much its digits add to the checksum compared with
 * zeros, or -1 if a byte is not a hexadecimal digit.
 */
function readName(block: Uint8Array, hash: Uint8Array): number {
  let sum = 0
  for (let i = 0; i < HASH_END; i += 2) {
    const first = block[i]!
    const second = block[i + 1]!
    const high = HEX_DIGITS[first]!
    const low = HEX_DIGITS[second]!
    if (high < 0 || low < 0) return -1
    hash[i >> 1] = 16 * high + low
    sum += first + second - 2 * ZERO
  }
  return sum
}
