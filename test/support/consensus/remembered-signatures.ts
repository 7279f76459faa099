/**
 * Caches verified signatures, because n validators in one process verify each statement n times. The cache
 * replaces OpenSSL's `verify` in this process. A verdict depends only on the arguments, so the cache changes
 * only the speed of a test. The product's code still decides which key and bytes are verified, and after
 * which checks.
 */
import type { KeyObject } from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import { assert } from '../../../core/base/index.ts'

/** Enough for a few runs of the simulator. */
const MAX_REMEMBERED = 20_000

interface Known {
  readonly message: Buffer
  /** In base64url. */
  readonly publicKey: string
  readonly isGood: boolean
}

type Verify = (algorithm: null, message: Uint8Array, key: KeyObject, signature: Uint8Array) => boolean

const known = new Map<string, Known>()
const publicKeys = new WeakMap<KeyObject, string>()
let isPrepared = false

/** Turns the cache on. Later calls do nothing. */
export function rememberSignatures(): void {
  if (isPrepared) return
  isPrepared = true
  const crypto = process.getBuiltinModule('node:crypto')
  const verify = crypto.verify as Verify
  const remembering: Verify = (algorithm, message, key, signature) => {
    const found = known.get(nameOf(signature))
    const publicKey = publicKeyOf(key)
    if (found?.publicKey === publicKey && found.message.equals(message)) return found.isGood
    const isGood = verify(algorithm, message, key, signature)
    remember(signature, { message: Buffer.from(message), publicKey, isGood })
    return isGood
  }
  Object.assign(crypto, { verify: remembering })
  syncBuiltinESMExports()
}

/** Adds a signature that this process has just made to the cache. */
export function rememberSigned(message: Uint8Array, key: KeyObject, signature: Uint8Array): void {
  remember(signature, { message: Buffer.from(message), publicKey: publicKeyOf(key), isGood: true })
}

function remember(signature: Uint8Array, one: Known): void {
  if (known.size >= MAX_REMEMBERED) known.clear()
  known.set(nameOf(signature), one)
}

function nameOf(signature: Uint8Array): string {
  return Buffer.from(signature.buffer, signature.byteOffset, signature.length).toString('latin1')
}

function publicKeyOf(key: KeyObject): string {
  const found = publicKeys.get(key) ?? key.export({ format: 'jwk' }).x
  assert(found !== undefined, 'an Ed25519 key has its point')
  publicKeys.set(key, found)
  return found
}
