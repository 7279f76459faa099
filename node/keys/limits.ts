/** Limits of key files and passphrases. */
import { assert } from '../../core/base/assert.ts'
import { KIB } from '../system/limits.ts'

/**
 * Maximum size of a key file. A keystore or a trustee's backup is about 600 bytes, and an unencrypted key is
 * at most 139 bytes.
 */
export const MAX_KEY_FILE_BYTES: number = 4 * KIB
/**
 * The scrypt cost parameter n for new files. With this value, each guess at the passphrase takes 128 MiB of
 * memory and a few tenths of a second.
 */
export const SCRYPT_N: number = 2 ** 17
/**
 * Minimum and maximum of scrypt's parameter n in a file. A smaller n would not protect the key, and a larger
 * n would need more than 1 GiB of memory.
 */
export const MIN_SCRYPT_N: number = 2 ** 10
export const MAX_SCRYPT_N: number = 2 ** 20
/**
 * Minimum and maximum length of a new passphrase. A shorter one can be guessed, and a longer one was probably
 * read from the wrong file.
 */
export const MIN_PASSPHRASE_LENGTH = 8
export const MAX_PASSPHRASE_LENGTH = 1024
/**
 * Maximum number of months between a trustee's stored month key and the closing of an election that it joins:
 * a hundred years. Each month costs one hash, and a draft may close in the year 9999.
 */
export const MAX_MONTHS_AHEAD = 1200

/** Maximum number of key sets in a home. Each costs a start two runs of scrypt, and a request to each peer. */
export const MAX_KEY_SETS = 8
/** How long a running node may take to notice a hand-over of keys. */
export const HAND_OVER_POLL_MS = 1000

/** Maximum length of an HTTP token. A longer file is probably not a token. */
export const MAX_HTTP_TOKEN_LENGTH = 1024

assert(MIN_SCRYPT_N <= SCRYPT_N && SCRYPT_N <= MAX_SCRYPT_N, 'files that are written can be read')
