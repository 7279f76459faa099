/**
 * The form of blocks in the database. The first byte says whether the block is deflated (RFC 1951, by Node's
 * zlib) or stored as it is, which happens if it is large or deflating does not make it smaller. The ballots
 * of a block repeat the election's uuid and hash and the offsets of their encoding, about a sixth of a small
 * ballot. The rest looks random, so the fastest level compresses as well as the others. A window of 2 kB
 * reaches the ballot before, and takes half the time of the largest one.
 *
 * Unpacking accepts any bytes. It returns undefined if they are not a packed value or would exceed the
 * largest value.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { concat } from '../core/base/index.ts'
import { MAX_DEFLATED_BYTES, MAX_VALUE_BYTES } from './limits.ts'

const PLAIN = 0
const DEFLATED = 1

/** Packs bytes. The result is at most one byte longer. */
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
