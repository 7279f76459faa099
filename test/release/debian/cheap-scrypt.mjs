/**
 * Lowers the cost of scrypt in a process. The machines open their keys about a hundred times, and each time
 * would take a third of a second. The keys that it encrypts open only in processes with this module.
 */
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

const { scrypt } = crypto
crypto.scrypt = (passphrase, salt, length, options, done) =>
  scrypt(passphrase, salt, length, { ...options, N: Math.min(options.N, 1024) }, done)
syncBuiltinESMExports()
