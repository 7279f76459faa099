/**
 * Caches Ed25519 keys and signatures, because n validators in one process verify each statement n times, and
 * most tests use the same keys. The caches replace functions of `node:crypto` in this process. Each result
 * depends only on the arguments, so they change only the speed of a test. The product's code still decides
 * which key and bytes are signed or verified, and after which checks.
 */
import type { KeyObject } from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import { assert } from '../../../core/base/assert.ts'

/** Enough for a few runs of the simulator. */
const MAX_REMEMBERED = 20_000
/** The length of an Ed25519 private key in PKCS #8 (RFC 8410). */
const PRIVATE_KEY_DER_BYTES = 48

interface Known {
  readonly message: Buffer
  /** In base64url. */
  readonly publicKey: string
  readonly isGood: boolean
}

type Signed = [algorithm: string | null, message: Uint8Array, key: KeyObject]
/** Libraries in the same process pass a callback. Their calls are not cached. */
type Callback = unknown[]

interface Functions {
  createPrivateKey(input: { readonly key?: unknown }): KeyObject
  sign(...given: [...Signed, ...Callback]): Uint8Array
  verify(...given: [...Signed, signature: Uint8Array, ...Callback]): boolean
}

const known = new Map<string, Known>()
const privateKeys = new Map<string, KeyObject>()
const imported = new WeakSet<KeyObject>()
const publicKeys = new WeakMap<KeyObject, string>()
/** The functions of `node:crypto`, while the caches replace them. */
let replaced: Functions | undefined

/** Turns the caches on. Later calls do nothing. */
export function memoizeSignatures(): void {
  if (replaced !== undefined) return
  const crypto = process.getBuiltinModule('node:crypto')
  const { createPrivateKey, sign, verify } = crypto as unknown as Functions
  replaced = { createPrivateKey, sign, verify }
  const remembering: Functions = {
    createPrivateKey: (input) => {
      const { key } = input
      if (!(key instanceof Uint8Array) || key.length !== PRIVATE_KEY_DER_BYTES) return createPrivateKey(input)
      const found = privateKeys.get(nameOf(key)) ?? remember(privateKeys, key, createPrivateKey(input))
      imported.add(found)
      return found
    },
    sign: (algorithm, message, key, ...callback) => {
      if (callback.length > 0) return sign(algorithm, message, key, ...callback)
      const signature = sign(algorithm, message, key)
      if (imported.has(key))
        remember(known, signature, {
          message: Buffer.from(message),
          publicKey: publicKeyOf(key),
          isGood: true,
        })
      return signature
    },
    verify: (algorithm, message, key, signature, ...callback) => {
      if (callback.length > 0 || key.asymmetricKeyType !== 'ed25519')
        return verify(algorithm, message, key, signature, ...callback)
      const found = known.get(nameOf(signature))
      const publicKey = publicKeyOf(key)
      if (found?.publicKey === publicKey && found.message.equals(message)) return found.isGood
      const isGood = verify(algorithm, message, key, signature)
      remember(known, signature, { message: Buffer.from(message), publicKey, isGood })
      return isGood
    },
  }
  Object.assign(crypto, remembering)
  syncBuiltinESMExports()
}

/** Turns the caches off. */
export function stopMemoizingSignatures(): void {
  if (replaced === undefined) return
  Object.assign(process.getBuiltinModule('node:crypto'), replaced)
  syncBuiltinESMExports()
  replaced = undefined
}

function remember<T>(cache: Map<string, T>, bytes: Uint8Array, value: T): T {
  if (cache.size >= MAX_REMEMBERED) cache.clear()
  cache.set(nameOf(bytes), value)
  return value
}

function nameOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1')
}

function publicKeyOf(key: KeyObject): string {
  const found = publicKeys.get(key) ?? key.export({ format: 'jwk' }).x
  assert(found !== undefined, 'an Ed25519 key has its point')
  publicKeys.set(key, found)
  return found
}
