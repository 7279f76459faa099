/** Functions based on SHA-256 that the protocols need. */
import { hkdf } from '@noble/hashes/hkdf.js'
import { sha256 as nobleSha256 } from '@noble/hashes/sha2.js'
import { bigEndian, utf8 } from '../base/bytes.ts'
import { sha256, sha256Hex } from '../base/sha256.ts'
import { ORDER } from './group.ts'

export { sha256, sha256Hex }

/**
 * Computes Belenios' `H`: the SHA-256 of a text, read as a big-endian number and reduced modulo the group's
 * order.
 */
export function hashToScalar(text: string): bigint {
  return BigInt(`0x${sha256Hex(text)}`) % ORDER
}

/**
 * Derives up to 8160 secret bytes from a secret seed with HKDF-SHA-256 (RFC 5869). `domain` names the purpose
 * of the derived bytes.
 */
export function deriveBytes(seed: Uint8Array, domain: string, length: number): Uint8Array {
  return hkdf(nobleSha256, seed, undefined, utf8(domain), length)
}

/** Derives a scalar in 1..q-1 from a secret seed. It uses 64 derived bytes, so the bias is below 2^-250. */
export function deriveScalar(seed: Uint8Array, domain: string): bigint {
  return (bigEndian(deriveBytes(seed, domain, 64)) % (ORDER - 1n)) + 1n
}

/**
 * Derives the 128-bit weights with indexes from..from+count-1, with which many equations are checked in one
 * sum. Weights 2i and 2i + 1 are the halves of the SHA-256 of `SEED|i`.
 */
export function deriveShortWeights(seed: string, from: number, count: number): readonly bigint[] {
  let hash = ''
  return Array.from({ length: count }, (_, i) => {
    const isFirstHalf = (from + i) % 2 === 0
    if (isFirstHalf || i === 0) hash = sha256Hex(`${seed}|${(from + i) >> 1}`)
    return BigInt(`0x${isFirstHalf ? hash.slice(0, 32) : hash.slice(32)}`)
  })
}
