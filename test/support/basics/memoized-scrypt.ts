/**
 * Caches the results of scrypt in this process, because tests open the same key file many times. A result
 * depends only on the arguments, so the cache changes only the speed of a test.
 */
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

type Callback = (error: Error | null, key: Buffer) => void

/** Turns the cache on, for modules that are loaded later. */
export function memoizeScrypt(): void {
  const real = crypto.scrypt as (...given: unknown[]) => void
  const known = new Map<string, Buffer>()
  const scrypt = (...given: unknown[]): void => {
    const callback = given.pop() as Callback
    const name = JSON.stringify(given)
    const found = known.get(name)
    const remember: Callback = (error, key) => {
      // Callers erase their keys, so each gets a copy.
      if (!error) known.set(name, Buffer.from(key))
      callback(error, key)
    }
    if (found === undefined) real(...given, remember)
    else setImmediate(callback, null, Buffer.from(found))
  }
  Object.assign(crypto, { scrypt })
  syncBuiltinESMExports()
}
