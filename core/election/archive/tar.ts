/**
 * Writes the tar format of `.bel` files (specification 4.4: "an old-style tar archive" that grows
 * by appending).
 *
 * The output matches that of the official Belenios tool byte for byte. Each file has a 512-byte header in the
 * Unix version 7 format (no `ustar` magic, no prefix, no owner names). All headers have mode 644, owner and
 * group 0, type `0`, and the same modification time. Contents are padded with zeros to a multiple of 512
 * bytes. The archive does not end with the usual blocks of zeros, so new files can simply be appended.
 */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { MAX_ARCHIVE_FILE_BYTES } from '../limits.ts'

/** Size of a tar block. Headers and contents start at multiples of this size. */
export const TAR_BLOCK_BYTES = 512
export const EMPTY_BLOCK: Uint8Array = new Uint8Array(TAR_BLOCK_BYTES)
export const SIZE_AT = 124
export const TIME_AT = 136
const CHECKSUM_AT = 148
const TYPE_AT = 156
export const TAR_NAME: RegExp = /^[\x21-\x7e]{1,99}$/
/** The largest number with eleven octal digits. */
export const MAX_TAR_NUMBER: number = 8 ** 11 - 1

export interface TarFile {
  readonly name: string
  readonly content: Uint8Array
}

/** Writes a tar archive. `time` is the modification time of every file, in seconds since 1970. */
export function encodeTar(files: Iterable<TarFile>, time: number): Uint8Array {
  return concatAll([...files].flatMap((file) => encodeTarFile(file, time)))
}

/** Writes one file of a tar: header, content, padding. A whole tar is just a concatenation of these parts. */
export function encodeTarFile({ name, content }: TarFile, time: number): readonly Uint8Array[] {
  const { header, end } = frameTarFile(name, content.length, time)
  return [header, content, end]
}

/** Returns the bytes before and after a file's content. Writes the header into `block`. */
export function frameTarFile(
  name: string,
  length: number,
  time: number,
  block: Uint8Array = new Uint8Array(TAR_BLOCK_BYTES),
): { readonly header: Uint8Array; readonly end: Uint8Array } {
  assert(TAR_NAME.test(name), 'the name of a file in a tar is short printable ASCII')
  assert(length <= MAX_ARCHIVE_FILE_BYTES, 'a file of a tar is within its limit')
  return {
    header: writeHeader(block, name, length, time),
    end: EMPTY_BLOCK.subarray(0, countPadding(length)),
  }
}

/** A header without the fields that differ between files: name, size, time and checksum. */
const BLANK: Uint8Array = new Uint8Array(TAR_BLOCK_BYTES)
writeAscii(BLANK, 100, '0000644\0')
writeAscii(BLANK, 108, '0000000\0')
writeAscii(BLANK, 116, '0000000\0')
writeAscii(BLANK, CHECKSUM_AT, '        ')
writeAscii(BLANK, TYPE_AT, '0')
const BLANK_SUM: number = sumOf(BLANK)

export function writeHeader(block: Uint8Array, name: string, size: number, time: number): Uint8Array {
  block.set(BLANK)
  const sum =
    BLANK_SUM +
    writeAscii(block, 0, name) +
    writeAscii(block, SIZE_AT, formatOctal(size)) +
    writeAscii(block, TIME_AT, formatOctal(time))
  writeAscii(block, CHECKSUM_AT, `${sum.toString(8).padStart(6, '0')}\0 `)
  return block
}

/** Writes ASCII text into a header, and returns the sum of the text's bytes for the checksum. */
function writeAscii(block: Uint8Array, at: number, text: string): number {
  let sum = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    block[at + i] = code
    sum += code
  }
  return sum
}

function formatOctal(value: number): string {
  assert(Number.isInteger(value), 'a number in a tar header is an integer')
  assert(value >= 0, 'a number in a tar header is not negative')
  assert(value <= MAX_TAR_NUMBER, 'a number in a tar header has eleven octal digits')
  return value.toString(8).padStart(11, '0')
}

export const countPadding = (size: number): number =>
  (TAR_BLOCK_BYTES - (size % TAR_BLOCK_BYTES)) % TAR_BLOCK_BYTES
