/**
 * Provides OpenSSL's Ed25519 if it is available. An import of a Node.js module would fail in a browser, so
 * this file calls `process.getBuiltinModule` instead. In a browser, the noble library creates signatures and
 * `signatures.ts` verifies them.
 *
 * In the folders for pure code, only three files use Node.js modules: this file, `core/base/sha256.ts`, and
 * `core/crypto/kernel/wide-kernel.ts`. These modules affect only speed, never
 * results. For this file, there are two reasons:
 * - RFC 8032 signing is deterministic, so OpenSSL and noble create the same signature.
 * - For every signature that passes `isStrictSignature`, OpenSSL gives the same answer as `verifyEquation` in
 *   `signatures.ts`.
 */
import { concat, fromHex, toHex } from '../base/bytes.ts'
import { MAX_CACHED_KEYS } from './limits.ts'

export interface Openssl {
  /** Whether [S]B - [k]A encodes to R. Call it only for signatures that passed `isStrictSignature`. */
  readonly verifyEquation: (message: Uint8Array, signature: Uint8Array, publicKey: Uint8Array) => boolean
  /** Imports a 32-byte private key once and returns a function that signs with it. */
  readonly signerOf: (privateKey: Uint8Array) => (message: Uint8Array) => Uint8Array
  readonly publicKeyOf: (privateKey: Uint8Array) => Uint8Array
}

export const OPENSSL: Openssl | undefined = findOpenssl()

/** The bytes that RFC 8410 puts before the 32 bytes of a public key and of a private key. */
const SPKI_PREFIX = fromHex('302a300506032b6570032100')!
const PKCS8_PREFIX = fromHex('302e020100300506032b657004220420')!

function findOpenssl(): Openssl | undefined {
  // biome-ignore lint/style/noRestrictedGlobals: see the head of this file
  const builtin = typeof process === 'object' ? process.getBuiltinModule?.('node:crypto') : undefined
  if (builtin === undefined) return undefined

  type Key = ReturnType<typeof builtin.createPublicKey>
  /**
   * Caches imported keys by their hexadecimal form. The cache is cleared when it is full, which only affects
   * speed.
   */
  const cache = new Map<string, Key>()
  const importPublicKey = (publicKey: Uint8Array): Key => {
    const name = toHex(publicKey)
    const cached = cache.get(name)
    if (cached !== undefined) return cached
    const der = concat(SPKI_PREFIX, publicKey) as Buffer
    const key = builtin.createPublicKey({ key: der, format: 'der', type: 'spki' })
    if (cache.size >= MAX_CACHED_KEYS) cache.clear()
    cache.set(name, key)
    return key
  }

  const importPrivateKey = (privateKey: Uint8Array): Key => {
    const der = concat(PKCS8_PREFIX, privateKey) as Buffer
    const key = builtin.createPrivateKey({ key: der, format: 'der', type: 'pkcs8' })
    der.fill(0)
    return key
  }

  return {
    verifyEquation: (message, signature, publicKey) =>
      builtin.verify(null, message, importPublicKey(publicKey), signature),
    publicKeyOf: (privateKey) => {
      const der = builtin
        .createPublicKey(importPrivateKey(privateKey))
        .export({ format: 'der', type: 'spki' })
      return Uint8Array.from(der.subarray(SPKI_PREFIX.length))
    },
    signerOf: (privateKey) => {
      const key = importPrivateKey(privateKey)
      return (message) => Uint8Array.from(builtin.sign(null, message, key))
    },
  }
}
