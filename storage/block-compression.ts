/**
 * Packs and unpacks blocks for the database. The first byte of a packed block says whether the rest is plain
 * or compressed with DEFLATE (RFC 1951, using Node's zlib). A block stays plain if it is large or if
 * compression does not shrink it.
 *
 * Compression helps because every ballot in a block repeats the election's uuid, the election's hash and the
 * offsets of the SSZ encoding. These make up about a sixth of a small ballot. The other bytes look random, so
 * zlib's fastest level compresses as well as its slower levels. A 2 kB zlib window is large enough to reach
 * the previous ballot, and is twice as fast as the largest window.
 *
 * `decompressBlock` accepts any input. It returns undefined if the input is not a packed value or would unpack to more
 * than the size limit.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { concat } from '../core/base/bytes.ts'
import { MAX_DEFLATED_BYTES, MAX_VALUE_BYTES } from './limits.ts'

const PLAIN = 0
const DEFLATED = 1

/** Compresses bytes if that is worthwhile. The result is at most one byte longer than the input. */
export function compressBlock(bytes: Uint8Array): Uint8Array {
  const deflated =
    bytes.length > MAX_DEFLATED_BYTES ? bytes : deflateRawSync(bytes, { level: 1, windowBits: 11 })
  return deflated.length < bytes.length
    ? concat(Uint8Array.of(DEFLATED), deflated)
    : concat(Uint8Array.of(PLAIN), bytes)
}

/** Unpacks bytes; undefined if they are not a packed value of at most `maxBytes`. Never throws. */
export function decompressBlock(
  packed: Uint8Array,
  maxBytes: number = MAX_VALUE_BYTES,
): Uint8Array | undefined {
  const content = packed.subarray(1)
  if (packed[0] === PLAIN) return content.length > maxBytes ? undefined : content.slice()
  if (packed[0] !== DEFLATED) return undefined

  try {
    return new Uint8Array(inflateRawSync(content, { maxOutputLength: maxBytes }))
  } catch {
    return undefined
  }
}
