/**
 * Loaded into a process with `--import`. Runs scrypt at its lowest cost, because the real one takes half a second
 * for each key. Only processes with this hook can open a key file that such a process has encrypted.
 * `test/e2e/setup.test.ts` runs the build at the real cost.
 */
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

/** The same as `MIN_SCRYPT_N`, so the files that a test's own process writes stay readable. */
const N = 2 ** 10
const { scrypt } = crypto

crypto.scrypt = (passphrase, salt, length, options, callback) =>
  scrypt(passphrase, salt, length, { ...options, N }, callback)
syncBuiltinESMExports()
