/**
 * Refusals, hashes and texts. Hashes, keys and signatures are hexadecimal strings, so `===` compares them.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'

export type Hex = string

export const ZEROS: Hex = '00'.repeat(32)

/** Says which claim of the input is false. */
export class VerificationError extends Error {}

/** Refuses the input unless the condition holds. */
export function demand(condition: unknown, otherwise: string): asserts condition {
  if (!condition) throw new VerificationError(otherwise)
}

/** Refuses the input unless both values have the same JSON. */
export function demandSame(one: unknown, other: unknown, otherwise: string): void {
  demand(JSON.stringify(one) === JSON.stringify(other), otherwise)
}

/** Returns the SHA-256 of bytes, or of a text in UTF-8. */
export const hash = (data: Uint8Array | string): Hex =>
  bytesToHex(sha256(typeof data === 'string' ? utf8ToBytes(data) : data))

/** Results are cached, because tests verify many copies of one election that differ in one value. */
const hashes = new Map<Hex, Hex>()

/** Returns the SHA-256 of the bytes that the digits stand for. */
export function hashHex(digits: Hex): Hex {
  const digest = hashes.get(digits) ?? hash(hexToBytes(digits))
  hashes.set(digits, digest)
  return digest
}

/** Returns the bytes of a text as digits. */
export const hexOf = (text: string): Hex => bytesToHex(utf8ToBytes(text))

/** Decodes UTF-8, and keeps a byte order mark. */
export const textOf = (bytes: Uint8Array): string =>
  new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)

/** Returns base64 without padding. */
export const base64 = (digits: Hex): string =>
  btoa(String.fromCharCode(...hexToBytes(digits))).replaceAll('=', '')

/** Reverses the order of the bytes. */
export const reversed = (digits: Hex): Hex => bytesToHex(hexToBytes(digits).reverse())

/** Writes a number in `size` bytes, the highest first. */
export const bigEndian = (value: number | bigint | string, size = 32): Hex =>
  BigInt(value)
    .toString(16)
    .padStart(2 * size, '0')

/** Writes a number in `size` bytes, the lowest first. */
export const littleEndian = (value: number | bigint, size: number): Hex => reversed(bigEndian(value, size))

/** Reads digits as a big-endian number. */
export const numberOf = (digits: Hex): bigint => BigInt(`0x${digits}`)

/** Lists the integers from `first` to `last`, both included. */
export const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index)

/** Tells whether each value is above the one before. */
export const ascends = (values: readonly (number | string)[]): boolean =>
  values.every((value, index) => index === 0 || values[index - 1]! < value)
