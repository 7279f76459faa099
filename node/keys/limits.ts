/** Limits of key files and passphrases. */
import { assert } from '../../core/base/index.ts'
import { KIB } from '../limits.ts'

/** Maximum bytes of a key file. A keystore or a trustee's backup has about 500, a plain key 65. */
export const MAX_KEY_FILE_BYTES: number = 4 * KIB
/** scrypt's parameter n for new files: each guess costs 128 MiB and some tenths of a second. */
export const SCRYPT_N: number = 2 ** 17
/**
 * Minimum and maximum n in a file. Below it a key is not protected; above it a file could demand over 1 GiB.
 */
export const MIN_SCRYPT_N: number = 2 ** 10
export const MAX_SCRYPT_N: number = 2 ** 20
/**
 * Minimum and maximum length of a new passphrase. Shorter ones can be guessed; longer ones are probably the
 * wrong file.
 */
export const MIN_PASSPHRASE_LENGTH = 8
export const MAX_PASSPHRASE_LENGTH = 1024

assert(MIN_SCRYPT_N <= SCRYPT_N && SCRYPT_N <= MAX_SCRYPT_N, 'files that are written can be read')
