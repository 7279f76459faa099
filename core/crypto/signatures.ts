/**
 * Creates and verifies the Ed25519 signatures of validators, registrars, administrators and trustees. The
 * whole network verifies them by the same strict rules.
 *
 * Nodes must never disagree on whether a signature is valid. But RFC 8032 section 5.1.7 makes some checks
 * optional, and implementations differ in which ones they perform (Chalkias, Garillot, Nikolaenko, "Taming
 * the many EdDSAs", 2020). Some nodes verify with OpenSSL (through `node:crypto`), and others with the code
 * below. So all nodes apply these rules to a signature (R, S):
 *
 * 1. S < q, so that a signature has no second encoding.
 * 2. The public key A is canonical, in the prime-order subgroup, and not the identity. This excludes keys of
 *    small or mixed order. As a result, no signature is valid for two messages, and the cofactor makes no
 *    difference for the key.
 * 3. R is not the identity. libsodium also refuses such an R, and an honest signer never produces one.
 * 4. The encoding of [S]B - [k]A equals R, byte for byte. This is the verification equation without the
 *    cofactor. An R that is not canonical, or that has a component of small order, never matches.
 *
 * The noble library and OpenSSL both deviate from these rules (the tests run both):
 * - noble with `zip215: false` uses the equation with the cofactor, so it accepts an R or A of mixed order
 *   that OpenSSL refuses.
 * - OpenSSL accepts a key of small order. It also accepts a key that is not canonical, because it hashes the
 *   bytes as given. Since version 3.5 it refuses an A or R of small order. That change does not matter here,
 *   because rules 2 to 4 refuse those values too.
 *
 * {@link isStrictSignature} checks rules 1 to 3. For signatures that pass these rules, OpenSSL's answer
 * always agrees with rule 4, so Node.js uses OpenSSL for the equation. noble's answer may differ from rule 4,
 * so browsers use {@link verifyEquation}.
 */
import { ed25519 } from '@noble/curves/ed25519.js'
import { sha512 } from '@noble/hashes/sha2.js'
import { assert } from '../base/assert.ts'
import { concat, equalBytes, toHex } from '../base/bytes.ts'
import { GENERATOR, IDENTITY, modOrder, ORDER, type Point } from './group.ts'
import { MAX_CACHED_KEYS } from './limits.ts'
import { OPENSSL } from './openssl.ts'
import { decodePoint, linearCombination } from './points.ts'

/** Length of a public key, of a private key (seed) and of a signature. */
export const PUBLIC_KEY_BYTES = 32
export const PRIVATE_KEY_BYTES = 32
export const SIGNATURE_BYTES = 64

export function publicKeyOf(privateKey: Uint8Array): Uint8Array {
  assert(privateKey.length === PRIVATE_KEY_BYTES, 'a private key has 32 bytes')
  return OPENSSL?.publicKeyOf(privateKey) ?? ed25519.getPublicKey(privateKey)
}

/** Returns the secret scalar of a private key: the logarithm of its public key's point. */
export function secretScalarOf(privateKey: Uint8Array): bigint {
  const clamped = sha512(privateKey).slice(0, 32)
  clamped[0]! &= 248
  clamped[31] = (clamped[31]! & 127) | 64
  return modOrder(littleEndian(clamped))
}

/** Signs messages with one private key, without revealing that key. */
export interface Signer {
  readonly publicKey: Uint8Array
  /** Signs by RFC 8032, which is deterministic. */
  sign(message: Uint8Array): Uint8Array
}

/** Creates a signer. It imports the key only once, so it is faster than {@link sign} for many signatures. */
export function createSigner(privateKey: Uint8Array): Signer {
  const publicKey = publicKeyOf(privateKey)
  const keyCopy = privateKey.slice()
  const signWith = OPENSSL?.signerOf(keyCopy) ?? ((message: Uint8Array) => ed25519.sign(message, keyCopy))
  return { publicKey, sign: signWith }
}

export function sign(message: Uint8Array, privateKey: Uint8Array): Uint8Array {
  return OPENSSL?.signerOf(privateKey)(message) ?? ed25519.sign(message, privateKey)
}

/**
 * Whether a public key may be registered: it must be canonical, in the prime-order subgroup, and not the
 * identity. Never throws.
 */
export function isStrictPublicKey(publicKey: Uint8Array): boolean {
  return pointOfKey(publicKey) !== undefined
}

/**
 * Checks rules 1 to 3 at the top of this file. OpenSSL and {@link verifySignature} agree on every signature
 * that passes. The slow check of the key is cached, so it runs only for a key's first signature.
 */
export function isStrictSignature(signature: Uint8Array, publicKey: Uint8Array): boolean {
  if (signature.length !== SIGNATURE_BYTES) return false
  if (littleEndian(signature.subarray(32)) >= ORDER) return false
  return !equalBytes(signature.subarray(0, 32), IDENTITY_BYTES) && pointOfKey(publicKey) !== undefined
}

export function verifySignature(message: Uint8Array, signature: Uint8Array, publicKey: Uint8Array): boolean {
  if (!isStrictSignature(signature, publicKey)) return false
  return (OPENSSL?.verifyEquation ?? verifyEquation)(message, signature, publicKey)
}

/**
 * Checks rule 4 at the top of this file: whether [S]B - [k]A encodes to R. OpenSSL makes the same check. Call
 * this only for signatures that have passed rules 1 to 3.
 */
export function verifyEquation(message: Uint8Array, signature: Uint8Array, publicKey: Uint8Array): boolean {
  const key = pointOfKey(publicKey)
  if (key === undefined) return false

  const R = signature.subarray(0, 32)
  const k = littleEndian(sha512(concat(R, publicKey, message))) % ORDER
  const commitment = linearCombination([
    [GENERATOR, littleEndian(signature.subarray(32))],
    [key, modOrder(-k)],
  ])
  return equalBytes(commitment.toBytes(), R)
}

const IDENTITY_BYTES = IDENTITY.toBytes()

/**
 * Caches the result of checking each public key, indexed by the key in hexadecimal. The value is undefined
 * for a refused key. The cache is cleared when it is full, which only affects speed.
 */
const cachedKeys = new Map<string, Point | undefined>()

/** Returns the point of a public key; undefined if the key is refused. */
export function pointOfKey(publicKey: Uint8Array): Point | undefined {
  if (publicKey.length !== PUBLIC_KEY_BYTES) return undefined
  const name = toHex(publicKey)
  if (cachedKeys.has(name)) return cachedKeys.get(name)

  const decoded = decodePoint(Uint8Array.from(publicKey).reverse())
  const point = decoded.ok && !decoded.value.is0() ? decoded.value : undefined
  if (cachedKeys.size >= MAX_CACHED_KEYS) cachedKeys.clear()
  cachedKeys.set(name, point)
  return point
}

function littleEndian(bytes: Uint8Array): bigint {
  return BigInt(`0x${toHex(Uint8Array.from(bytes).reverse())}`)
}
