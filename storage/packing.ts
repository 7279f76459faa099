/**
 * The form of blocks in the database. The first byte says whether the block is deflated (RFC 1951, by Node's
 * zlib) or plain. A block stays plain if it is large or if deflating does not shrink it. The ballots of a
 * block repeat the election's uuid and hash and their SSZ offsets, which make up about a sixth of a small
 * ballot. The rest looks random, so zlib's fastest level compresses as well as its slower levels. A zlib
 * window of 2 kB reaches back to the previous ballot, and compresses twice as fast as the largest window.
 *
 * Unpacking accepts any bytes. It returns undefined if they are not a packed value or would unpack to more
 * than the size limit.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { concat } from '../core/base/index.ts'
import { MAX_DEFLATED_BYTES, MAX_VALUE_BYTES } from './limits.ts'

const PLAIN = 0
const DEFLATED = 1

/** Compresses bytes if that is worthwhile. The result is at most one byte longer than the input. */
export function pack(bytes: Uint8Array): Uint8Array {
  const deflated =
    bytes.length > MAX_DEFLATED_BYTES ? bytes : deflateRawSync(bytes, { level: 1, windowBits: 11 })
  return deflated.length < bytes.length
    ? concat(Uint8Array.of(DEFLATED), deflated)
    : concat(Uint8Array.of(PLAIN), bytes)
}

/** Unpacks bytes; undefined if they are not a packed value of at most `maxBytes`. Never throws. */
export function unpack(packed: Uint8Array, maxBytes: number = MAX_VALUE_BYTES): Uint8Array | undefined {
  const content = packed.subarray(1)
  if (packed[0] === PLAIN) return content.length > maxBytes ? undefined : content.slice()
  if (packed[0] !== DEFLATED) return undefined
  try {
    return new Uint8Array(inflateRawSync(content, { maxOutputLength: maxBytes }))
  } catch {
    return undefined
  }
}
