/**
 * Implements AES in CCM mode (RFC 3610; NIST SP 800-38C), which encrypts a message and detects tampering. It
 * is built on AES-CBC and AES-CTR from `@noble/ciphers`, which has no CCM. `node:crypto` has CCM, but
 * browsers do not.
 *
 * The parameters are those of Belenios, which takes them from the SJCL library. The tag has M = 8 bytes. The
 * length field has L = 2 bytes, so messages are shorter than 65,536 bytes and nonces have 13 bytes. There is
 * no associated data, and keys have 32 bytes. The caller must never encrypt two messages with the same key
 * and nonce.
 *
 * Deviation: {@link encryptBlocks} also supports associated data and other key sizes, because the RFC's test
 * vectors use them.
 */
import { cbc, ctr } from '@noble/ciphers/aes.js'
import { assert } from '../../base/assert.ts'
import { concat } from '../../base/bytes.ts'

/** Length of a key, of a nonce, and of the tag after the encrypted message. */
const CCM_KEY_BYTES = 32
export const CCM_NONCE_BYTES = 13
export const CCM_TAG_BYTES = 8
/** Maximum length of a message, because the length is written in L = 2 bytes. */
export const MAX_CCM_BYTES = 65535

const BLOCK_BYTES = 16
const LENGTH_BYTES = 15 - CCM_NONCE_BYTES
const NO_DATA = new Uint8Array(0)

/**
 * Encrypts up to 65,535 bytes with a key of 32 bytes and a nonce of 13. The result is as long as the message,
 * plus a tag of 8 bytes.
 */
export function encryptCcm(key: Uint8Array, nonce: Uint8Array, plaintext: Uint8Array): Uint8Array {
  assert(key.length === CCM_KEY_BYTES, 'a key of AES-256 has 32 bytes')
  return encryptBlocks(key, nonce, plaintext, NO_DATA)
}

/**
 * Decrypts the result of {@link encryptCcm}; undefined if the bytes were changed, or encrypted with another
 * key or nonce.
 */
export function decryptCcm(key: Uint8Array, nonce: Uint8Array, bytes: Uint8Array): Uint8Array | undefined {
  assert(key.length === CCM_KEY_BYTES, 'a key of AES-256 has 32 bytes')
  return openBlocks(key, nonce, bytes, NO_DATA)
}

/**
 * Like {@link encryptCcm}, but with any key size of AES, and with associated data of less than 65,280 bytes.
 */
export function encryptBlocks(
  key: Uint8Array,
  nonce: Uint8Array,
  plaintext: Uint8Array,
  associated: Uint8Array,
): Uint8Array {
  assert(plaintext.length <= MAX_CCM_BYTES, 'the length of a message fits two bytes')
  const tag = authenticate(key, nonce, plaintext, associated)
  const encrypted = applyStream(key, nonce, concat(tag, plaintext))
  return concat(encrypted.subarray(BLOCK_BYTES), encrypted.subarray(0, CCM_TAG_BYTES))
}

/** Like {@link decryptCcm}, but with any key size of AES, and with associated data. */
export function openBlocks(
  key: Uint8Array,
  nonce: Uint8Array,
  bytes: Uint8Array,
  associated: Uint8Array,
): Uint8Array | undefined {
  const length = bytes.length - CCM_TAG_BYTES
  if (length < 0 || length > MAX_CCM_BYTES) return undefined

  const block = new Uint8Array(BLOCK_BYTES)
  block.set(bytes.subarray(length))
  const decrypted = applyStream(key, nonce, concat(block, bytes.subarray(0, length)))
  const plaintext = decrypted.slice(BLOCK_BYTES)

  const expected = authenticate(key, nonce, plaintext, associated)
  let difference = 0
  for (let i = 0; i < CCM_TAG_BYTES; i++) difference |= expected[i]! ^ decrypted[i]!
  return difference === 0 ? plaintext : undefined
}

/**
 * Computes T (section 2.2): the last block of the CBC-MAC over B_0, the associated data and the message. Its
 * first 8 bytes are the tag.
 */
function authenticate(
  key: Uint8Array,
  nonce: Uint8Array,
  plaintext: Uint8Array,
  associated: Uint8Array,
): Uint8Array {
  assert(associated.length < 0xff00, 'the length of associated data is written in two bytes')
  const hasData = associated.length > 0 ? 64 : 0
  const flags = hasData + 8 * ((CCM_TAG_BYTES - 2) / 2) + (LENGTH_BYTES - 1)
  const data = hasData === 0 ? NO_DATA : padToBlocks(concat(twoBytes(associated.length), associated))
  const blocks = concat(counterBlock(flags, nonce, plaintext.length), data, padToBlocks(plaintext))
  return cbc(key, new Uint8Array(BLOCK_BYTES), { disablePadding: true }).encrypt(blocks).slice(-BLOCK_BYTES)
}

/**
 * XORs the bytes with the key stream S_0, S_1, ... (section 2.3). Block S_0 encrypts the tag. The two-byte
 * counter never overflows.
 */
function applyStream(key: Uint8Array, nonce: Uint8Array, bytes: Uint8Array): Uint8Array {
  return ctr(key, counterBlock(LENGTH_BYTES - 1, nonce, 0)).encrypt(bytes)
}

function counterBlock(flags: number, nonce: Uint8Array, last: number): Uint8Array {
  assert(nonce.length === CCM_NONCE_BYTES, 'a nonce has 13 bytes')
  return concat(Uint8Array.of(flags), nonce, twoBytes(last))
}

const twoBytes = (value: number): Uint8Array => Uint8Array.of(value >> 8, value & 255)

function padToBlocks(bytes: Uint8Array): Uint8Array {
  const blocks = new Uint8Array(Math.ceil(bytes.length / BLOCK_BYTES) * BLOCK_BYTES)
  blocks.set(bytes)
  return blocks
}
