/** Reads public keys from untrusted JSON. */
import { fromHex } from '../base/index.ts'
import { fault } from '../base/json/index.ts'
import { PUBLIC_KEY_BYTES } from '../crypto/index.ts'

export function publicKey(value: unknown, where: string): Uint8Array {
  const key = typeof value === 'string' ? fromHex(value, PUBLIC_KEY_BYTES) : undefined
  return key ?? fault(where, `must be ${2 * PUBLIC_KEY_BYTES} lower-case hexadecimal digits`)
}
