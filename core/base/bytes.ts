/**
 * Converts between bytes and text: hexadecimal, UTF-8, and base64 without padding (which Belenios uses for
 * hashes and trackers).
 *
 * In Node.js, hexadecimal and base64 are converted with `Buffer` for speed, because a node converts ids all
 * the time. Joining a string digit by digit is slower, and the result is also slow to use as a map key. The
 * fallback for other JavaScript engines produces the same text as `Buffer`.
 */
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { assert } from './assert.ts'

const BASE64 = /^[A-Za-z0-9+/]*$/
const UTF_8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'
const VALUES = Uint8Array.from({ length: 128 }, (_, code) => ALPHABET.indexOf(String.fromCharCode(code)))

/**
 * Maximum size of a typed array that V8 stores on its own heap. Reading such an array's `buffer` property
 * moves the data off the heap, which costs far more than copying it.
 */
const SHORT_BYTES = 64

type Written = 'hex' | 'base64'
const writeWithBuffer = createBufferWriter()

function createBufferWriter(): ((bytes: Uint8Array, as: Written) => string) | undefined {
  if (typeof Buffer !== 'function') return undefined
  const buffer = Buffer
  const copy = Buffer.alloc(SHORT_BYTES)
  return (bytes, as) => {
    if (bytes.length > SHORT_BYTES)
      return buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString(as)
    copy.set(bytes)
    return copy.toString(as, 0, bytes.length)
  }
}

export function toHex(bytes: Uint8Array): string {
  return writeWithBuffer?.(bytes, 'hex') ?? bytesToHex(bytes)
}

/** Converts each `size` bytes to a hexadecimal text. Makes no view of a part, which would be larger than its text. */
export function splitToHex(bytes: Uint8Array, size: number): string[] {
  const buffer =
    typeof Buffer === 'function' ? Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length) : undefined
  const texts = new Array<string>(bytes.length / size)
  for (let i = 0, at = 0; i < texts.length; i++, at += size)
    texts[i] = buffer?.toString('hex', at, at + size) ?? bytesToHex(bytes.subarray(at, at + size))
  return texts
}

/**
 * Decodes hexadecimal text, or returns undefined if the text is invalid. Upper-case digits are invalid, so
 * that each value has only one encoding.
 */
export function fromHex(text: string, length?: number): Uint8Array | undefined {
  if (text.length % 2 !== 0 || (length !== undefined && text.length !== 2 * length)) return undefined
  return hexAt(text, 0, text.length / 2)
}

/**
 * Decodes `length` bytes from the lower-case hexadecimal digits that start at position `at`. Returns
 * undefined if it meets any other character.
 */
export function hexAt(text: string, at: number, length: number): Uint8Array | undefined {
  const bytes = new Uint8Array(length)
  for (let i = 0; i < length; i++) {
    const high = hexDigit(text.charCodeAt(at + 2 * i))
    const low = hexDigit(text.charCodeAt(at + 2 * i + 1))
    if (high < 0 || low < 0) return undefined
    bytes[i] = 16 * high + low
  }
  return bytes
}

/** Returns the value of a hexadecimal digit, given its character code; -1 for any other character. */
export function hexDigit(code: number): number {
  if (code >= 0x30 && code <= 0x39) return code - 0x30
  return code >= 0x61 && code <= 0x66 ? code - 0x61 + 10 : -1
}

/** Encodes bytes as base64 without padding (RFC 4648). */
export function toBase64(bytes: Uint8Array): string {
  const padded = writeWithBuffer?.(bytes, 'base64')
  return padded === undefined ? writeBase64(bytes) : padded.replace(/=+$/, '')
}

/** Like {@link toBase64}, for engines without `Buffer`. */
export function writeBase64(bytes: Uint8Array): string {
  let text = ''
  for (let i = 0; i < bytes.length; i += 3) {
    const count = Math.min(3, bytes.length - i)
    const group = (bytes[i]! << 16) | ((bytes[i + 1] ?? 0) << 8) | (bytes[i + 2] ?? 0)
    for (let k = 0; k <= count; k++) text += ALPHABET[(group >> (18 - 6 * k)) & 63]!
  }
  return text
}

/** Decodes unpadded base64; undefined if the text is not a canonical encoding. */
export function fromBase64(text: string, length?: number): Uint8Array | undefined {
  if (!BASE64.test(text) || text.length % 4 === 1) return undefined
  // The bits of the last character that belong to no byte must be 0.
  const spareBits = (6 * text.length) % 8
  if (spareBits > 0 && VALUES[text.charCodeAt(text.length - 1)]! % 2 ** spareBits !== 0) return undefined

  const bytes = typeof Buffer === 'function' ? new Uint8Array(Buffer.from(text, 'base64')) : readBase64(text)
  return length === undefined || bytes.length === length ? bytes : undefined
}

/** Decodes valid base64 on engines without `Buffer`. */
export function readBase64(text: string): Uint8Array {
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4))
  let buffer = 0
  let bits = 0
  let at = 0
  for (let i = 0; i < text.length; i++) {
    buffer = ((buffer << 6) | VALUES[text.charCodeAt(i)]!) & 0xffffff
    bits += 6
    if (bits >= 8) {
      bits -= 8
      bytes[at++] = (buffer >> bits) & 255
    }
  }
  return bytes
}

/** Encodes bytes as base64url without padding (RFC 4648, section 5). */
export function toBase64Url(bytes: Uint8Array): string {
  return toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_')
}

/** Decodes `length` bytes of unpadded base64url; undefined if the text is missing or not canonical. */
export function fromBase64Url(text: string | undefined, length: number): Uint8Array | undefined {
  if (text === undefined || /[+/]/.test(text)) return undefined
  return fromBase64(text.replaceAll('-', '+').replaceAll('_', '/'), length)
}

export function utf8(text: string): Uint8Array {
  return utf8ToBytes(text)
}

/** Decodes UTF-8; undefined if the bytes are invalid. Keeps a byte order mark. */
export function fromUtf8(bytes: Uint8Array): string | undefined {
  try {
    return UTF_8.decode(bytes)
  } catch {
    return undefined
  }
}

export function fromJson(bytes: Uint8Array): unknown {
  return jsonOf(fromUtf8(bytes) ?? '')
}

/** Parses JSON; undefined if it is malformed. */
export function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

export function concat(...parts: readonly Uint8Array[]): Uint8Array {
  return concatAll(parts)
}

/**
 * Like {@link concat}, but takes an array of any length. Spreading tens of thousands of arguments into a call
 * would overflow the stack.
 */
export function concatAll(parts: readonly Uint8Array[]): Uint8Array {
  let length = 0
  for (let i = 0; i < parts.length; i++) length += parts[i]!.length
  const joined = new Uint8Array(length)
  let at = 0
  for (let i = 0; i < parts.length; i++) {
    joined.set(parts[i]!, at)
    at += parts[i]!.length
  }
  return joined
}

/**
 * Whether two byte arrays are equal. Do not use it for secrets, because its running time depends on the
 * bytes.
 */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && compareBytes(a, b) === 0
}

/** Minimum length in bytes at which `Buffer.compare` is faster than a loop. */
const NODE_COMPARES_FROM = 128

/** Compares in lexicographic order: the result is negative, zero or positive. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length)
  if (length >= NODE_COMPARES_FROM && typeof Buffer === 'function') return Buffer.compare(a, b)
  for (let i = 0; i < length; i++) {
    const difference = a[i]! - b[i]!
    if (difference !== 0) return difference
  }
  return a.length - b.length
}

export function bigEndian(bytes: Uint8Array): bigint {
  return bytes.length === 0 ? 0n : BigInt(`0x${toHex(bytes)}`)
}

/** Reads a number from the 32 little-endian bytes at position `at`. */
export function littleEndian(view: DataView, at: number): bigint {
  const low = view.getBigUint64(at, true) | (view.getBigUint64(at + 8, true) << 64n)
  const high = view.getBigUint64(at + 16, true) | (view.getBigUint64(at + 24, true) << 64n)
  return low | (high << 128n)
}

export function toBigEndian(value: bigint, length: number): Uint8Array {
  assert(value >= 0n, 'a number written as bytes is not negative')
  const text = value.toString(16)
  assert(text.length <= 2 * length, 'a number written as bytes fits its length')
  return hexAt(text.padStart(2 * length, '0'), 0, length)!
}
