/**
 * Detects whether one of the two files that guard against double signing was lost: the WAL or the last-signed
 * record.
 *
 * Both files are created on a node's first start, before anything is signed. Later they are changed but
 * never removed. A missing file must therefore have been lost, unless the node's home directory is new. A
 * home counts as new if its chain has no block and neither file has recorded anything. In a new home, a
 * missing file only means that the first start has not completed.
 *
 * A home that has lost all these files looks exactly like a new one here. `node/safety/lost-chain.ts` detects
 * that case before.
 */
import { StorageError } from './errors.ts'
import { systemFiles } from './files.ts'
import { readLastSigned, saveLastSigned } from './last-signed.ts'
import type { DurableFiles } from './types.ts'
import { readWal } from './wal.ts'

export interface GuardPaths {
  readonly journal: string
  readonly lastSigned: string
}

/**
 * Checks a validator's WAL and last-signed record before they are opened, and creates the record in a new home.
 * Rejects with `missing` or `damaged`.
 */
export async function prepareDoubleSignGuards(
  paths: GuardPaths,
  chainHeight: number,
  files: DurableFiles = systemFiles,
): Promise<void> {
  const record = await readLastSigned(paths.lastSigned, files)
  const journal = await readWal(paths.journal, files)

  const isJournalNew = journal === undefined || (journal.ok && journal.height === 0)
  const isNewHome = chainHeight === 0 && record?.recorded === undefined && isJournalNew
  if (!isNewHome && record === undefined)
    throw createMissingGuardFileError(paths.lastSigned, 'what this validator signed last')
  if (!isNewHome && journal === undefined)
    throw createMissingGuardFileError(paths.journal, 'what this validator knew when it signed last')

  // The WAL advances to a height before the validator signs anything at that height. So if the last
  // signature is at a greater height than the WAL, the WAL is outdated. A damaged WAL is reported
  // later, by `openWal`.
  const signedHeight = record?.recorded?.slot.height ?? 0
  if (journal?.ok && signedHeight > journal.height) {
    const file = `${paths.journal} of height ${signedHeight}`
    throw createMissingGuardFileError(file, 'what this validator knew when it signed last')
  }

  if (record === undefined) await saveLastSigned(paths.lastSigned, undefined, files)
}

function createMissingGuardFileError(file: string, purpose: string): StorageError {
  return new StorageError(
    'missing',
    `${file} is missing. It records ${purpose}; without it, this validator could ` +
      'sign contradicting statements',
  )
}
