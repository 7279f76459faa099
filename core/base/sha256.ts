/**
 * Computes SHA-256 (FIPS 180-4) with OpenSSL if it is available, and otherwise with the noble library. Both
 * give the same digests.
 *
 * Speed matters, because most of the work on a block's transactions, ids and Merkle roots is hashing. OpenSSL
 * uses the processor's SHA instructions, and hashes the JSON of a ballot in 2 microseconds instead of 15.
 * This file loads OpenSSL with `process.getBuiltinModule`, because an import would fail in a browser.
 */
import { sha256 as nobleSha256 } from '@noble/hashes/sha2.js'
import { toHex, utf8 } from './bytes.ts'

const SHA256_BYTES = 32
// biome-ignore lint/style/noRestrictedGlobals: see the head of this file
const builtin = typeof process === 'object' ? process.getBuiltinModule?.('node:crypto') : undefined
/**
 * OpenSSL's SHA-256, or undefined without Node.js. It returns the digest as a string: in hexadecimal (`hex`),
 * or with one character for each byte (`binary`).
 */
const opensslHash =
  builtin && ((input: Uint8Array | string, as: 'hex' | 'binary'): string => builtin.hash('sha256', input, as))

export function sha256(input: Uint8Array | string): Uint8Array {
  const digest = new Uint8Array(SHA256_BYTES)
  writeSha256(digest, 0, input)
  return digest
}

/** Like {@link sha256}, but writes the digest into `to` at position `at`. */
export function writeSha256(to: Uint8Array, at: number, input: Uint8Array | string): void {
  if (opensslHash === undefined) {
    to.set(nobleSha256(typeof input === 'string' ? utf8(input) : input), at)
    return
  }
  // Getting the digest as a string is three times as fast as getting it as a `Buffer`.
  const digest = opensslHash(input, 'binary')
  for (let i = 0; i < SHA256_BYTES; i++) to[at + i] = digest.charCodeAt(i)
}

export function sha256Hex(input: Uint8Array | string): string {
  return opensslHash?.(input, 'hex') ?? toHex(sha256(input))
}

/** The SHA-256 of an input that grows. Immutable. */
export interface RunningSha256 {
  /** Returns the running hash of the input so far followed by `text`. */
  with(text: string): RunningSha256
  digest(): Uint8Array
}

/** Returns the running hash of an empty input. */
export function runningSha256(): RunningSha256 {
  return builtin === undefined
    ? wrapRunningHash(nobleSha256.create(), (hash) => hash.clone())
    : wrapRunningHash(builtin.createHash('sha256'), (hash) => hash.copy())
}

function wrapRunningHash<H extends { update(bytes: Uint8Array): H; digest(): Uint8Array }>(
  hash: H,
  copy: (hash: H) => H,
): RunningSha256 {
  return {
    with: (text) => wrapRunningHash(copy(hash).update(utf8(text)), copy),
    digest: () => new Uint8Array(copy(hash).digest()),
  }
}

/** Like {@link sha256Hex}, for a large input that comes in chunks. */
export function sha256HexOf(chunks: Iterable<Uint8Array>): string {
  const hash = builtin?.createHash('sha256') ?? nobleSha256.create()
  for (const chunk of chunks) hash.update(chunk)
  return toHex(hash.digest())
}
