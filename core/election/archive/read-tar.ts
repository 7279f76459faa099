/**
 * Reads the tar format of `tar.ts`. It accepts only the header that `encodeTar` would write for the same name, size
 * and time. So for given files and a given time, only one archive is valid, and unused fields cannot hide data.
 */

import { equalBytes, fromUtf8 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { MAX_ARCHIVE_FILE_BYTES, MAX_ARCHIVE_FILES } from '../limits.ts'
import {
  countPadding,
  EMPTY_BLOCK,
  SIZE_AT,
  TAR_BLOCK_BYTES,
  TAR_NAME,
  type TarFile,
  TIME_AT,
  writeHeader,
} from './tar.ts'

const NAME_BYTES = 100

export interface TarLimits {
  readonly files: number
  readonly fileBytes: number
}

const ARCHIVE_LIMITS: TarLimits = { files: MAX_ARCHIVE_FILES, fileBytes: MAX_ARCHIVE_FILE_BYTES }

/** Bytes that can be read chunk by chunk, from memory or from a file that need not fit into memory. */
export interface ByteSource {
  readonly length: number
  /** Reads exactly these bytes, which must lie within the source. */
  read(at: number, length: number): Uint8Array
}

/** Wraps a byte array as a `ByteSource`. Reads return views of the array, not copies. */
export function sourceOf(bytes: Uint8Array): ByteSource {
  return { length: bytes.length, read: (at, length) => bytes.subarray(at, at + length) }
}

/**
 * Creates a source that reads ahead, fetching at least `aheadBytes` at a time, because most callers read
 * sequentially. The `read` callback must return exactly the requested bytes. The source never overwrites
 * bytes that it has returned, so callers may keep them.
 */
export function createReadAhead(
  length: number,
  read: (at: number, length: number) => Uint8Array,
  aheadBytes: number,
): ByteSource {
  let ahead: Uint8Array = new Uint8Array(0)
  let aheadAt = 0
  return {
    length,
    read: (at, wanted) => {
      if (at < aheadAt || at + wanted > aheadAt + ahead.length) {
        ahead = read(at, Math.max(wanted, Math.min(aheadBytes, length - at)))
        aheadAt = at
      }
      return ahead.subarray(at - aheadAt, at - aheadAt + wanted)
    },
  }
}

export interface DatedTarFile extends TarFile {
  /** Seconds since 1970; the same for all files. */
  readonly time: number
  readonly at: number
}

type Refused = CodedError<'archive-malformed'>

/**
 * Yields the files of a tar in order, one at a time. If it meets bytes that {@link encodeTar} would not have
 * written, it yields a refusal and stops.
 */
export function* tarFiles(
  source: ByteSource,
  limits: TarLimits = ARCHIVE_LIMITS,
): Generator<Result<DatedTarFile, Refused>, void> {
  const readFile = createReader(limits)
  if (source.length === 0) yield EMPTY
  for (let at = 0; at < source.length;) {
    const file = readFile(source, at)
    yield file
    if (!file.ok) return
    at = endOf(file.value)
  }
}

/** Reads a tar that arrives in chunks of any size. Holds little more than one file in memory. */
export async function* arrivingTarFiles(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Result<DatedTarFile, Refused>, void> {
  const readFile = createReader(ARCHIVE_LIMITS)
  let buffer = new Uint8Array()
  /**
   * `start` is the offset of the buffered bytes in the tar, and `length` is how many there are. `needed` is
   * how many bytes must be buffered before the next file can be read.
   */
  let start = 0
  let length = 0
  let needed = TAR_BLOCK_BYTES

  for await (const chunk of chunks) {
    if (length + chunk.length > buffer.length) {
      const larger = new Uint8Array(computeRoom(needed, length + chunk.length) + 2 * chunk.length)
      larger.set(buffer.subarray(0, length))
      buffer = larger
    }
    buffer.set(chunk, length)
    length += chunk.length
    if (length < needed) continue

    const bytes = buffer.subarray(0, length)
    let at = 0
    for (needed = neededBytes(bytes); at + needed <= length;) {
      const file = readFile(sourceOf(bytes), at, start)
      yield file
      if (!file.ok) return
      at = endOf(file.value) - start
      needed = neededBytes(bytes.subarray(at))
    }

    buffer = buffer.subarray(at)
    start += at
    length -= at
  }

  if (length > 0) yield readFile(sourceOf(buffer.subarray(0, length)), 0, start)
  else if (start === 0) yield EMPTY
}

/**
 * Returns the next size of a buffer that grows to `needed` bytes in steps of eight times. So a false header
 * reserves little memory, and the last step copies only an eighth of a long file.
 */
function computeRoom(needed: number, arrived: number): number {
  return needed > 8 * arrived ? computeRoom(Math.ceil(needed / 8), arrived) : needed
}

const EMPTY: Result<never, Refused> = refuse('archive-malformed', 'empty')

/**
 * Returns how many bytes must be buffered to read or refuse the first file in `bytes`. If the header is
 * invalid, the header alone is enough.
 */
function neededBytes(bytes: Uint8Array): number {
  const size =
    (bytes.length < TAR_BLOCK_BYTES ? undefined : readHeader(bytes.subarray(0, TAR_BLOCK_BYTES)))?.size ?? 0
  return size > MAX_ARCHIVE_FILE_BYTES ? TAR_BLOCK_BYTES : TAR_BLOCK_BYTES + size + countPadding(size)
}

function endOf({ at, content }: DatedTarFile): number {
  return at + content.length + countPadding(content.length)
}

/**
 * Returns a function that reads the files of a tar in order. `at` is the header's offset in `source`, and
 * `start` the offset of `source` in the tar.
 */
function createReader(
  limits: TarLimits,
): (source: ByteSource, at: number, start?: number) => Result<DatedTarFile, Refused> {
  let count = 0
  let firstTime: number | undefined
  return (source, at, start = 0) => {
    const malformed = (problem: string): Result<never, Refused> =>
      refuse('archive-malformed', `file ${count} at byte ${start + at}: ${problem}`)
    if (count === limits.files) return refuse('archive-malformed', `more than ${count} files`)

    if (at + TAR_BLOCK_BYTES > source.length) return malformed('cut off inside its header')
    const header = readHeader(source.read(at, TAR_BLOCK_BYTES))
    if (header === undefined) return malformed('not a header of the plain form')
    const { name, size, time } = header
    if (size > limits.fileBytes) return malformed(`${size} bytes, at most ${limits.fileBytes}`)

    const padded = size + countPadding(size)
    if (at + TAR_BLOCK_BYTES + padded > source.length) return malformed('cut off inside its content')
    const body = source.read(at + TAR_BLOCK_BYTES, padded)
    if (!equalBytes(body.subarray(size), EMPTY_BLOCK.subarray(0, padded - size)))
      return malformed('its padding is not empty')

    firstTime ??= time
    if (time !== firstTime) return malformed("another time than the first file's")
    count += 1
    return ok({ name, content: body.subarray(0, size), time, at: start + at + TAR_BLOCK_BYTES })
  }
}

function readHeader(
  block: Uint8Array,
): { readonly name: string; readonly size: number; readonly time: number } | undefined {
  const name = fromUtf8(block.subarray(0, Math.min(block.indexOf(0), NAME_BYTES)))
  const size = parseOctal(block, SIZE_AT, SIZE_AT + 11)
  const time = parseOctal(block, TIME_AT, TIME_AT + 11)
  if (name === undefined || !TAR_NAME.test(name) || size < 0 || time < 0) return undefined
  return equalBytes(writeHeader(EXPECTED, name, size, time), block) ? { name, size, time } : undefined
}
/** A reused buffer for the expected header. It saves an allocation for every file that is read. */
const EXPECTED: Uint8Array = new Uint8Array(TAR_BLOCK_BYTES)

/** Reads the octal digits from `from` up to `to`. Returns -1 if a byte is no such digit. */
export function parseOctal(block: Uint8Array, from: number, to: number): number {
  let value = 0
  for (let i = from; i < to; i++) {
    const digit = block[i]! - 0x30
    if (digit < 0 || digit > 7) return -1
    value = 8 * value + digit
  }
  return value
}
