/** Defines `StorageError`, the only error class in this folder. */

/**
 * The code of a storage error:
 * - `closed`: the storage was used after `close`;
 * - `failed`: the disk or the operating system reported an error (disk full, no permission, I/O error), so
 *   the storage can no longer be trusted;
 * - `damaged`: the stored data is inconsistent in a way that a power cut does not explain;
 * - `missing`: a required file is missing, such as the WAL or the last-signed record;
 * - `lacking`: the block lies in a gap of the chain, which is no damage;
 * - `locked`: another process has the database open;
 * - `full`: a WAL has reached its limit (`MAX_WAL_BYTES`), or the disk has no room for a migration;
 * - `wrong-schema`, `wrong-network`: the database is intact but belongs to another release or another
 *   network.
 */
export type StorageErrorCode =
  | 'closed'
  | 'failed'
  | 'damaged'
  | 'missing'
  | 'lacking'
  | 'locked'
  | 'full'
  | 'wrong-schema'
  | 'wrong-network'

/**
 * A storage failure. `message` says what is wrong, where, and what an operator can do; `cause` is the
 * original error.
 */
export class StorageError extends Error {
  override readonly name = 'StorageError'
  readonly code: StorageErrorCode

  constructor(code: StorageErrorCode, message: string, cause?: unknown) {
    super(message, { cause })
    this.code = code
  }
}

/** Returns the error for a database whose content is inconsistent. */
export function createDamagedDatabaseError(what: string): StorageError {
  return new StorageError('damaged', `the database does not add up: ${what}`)
}
