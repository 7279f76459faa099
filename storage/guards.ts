/**
 * Opens the two guards against double signing, the journal and the last-signed record, and detects if one was
 * lost. Both files are created on a node's first start, before anything is signed. Later they are replaced
 * but never removed. So a missing file was lost, unless the node's home directory is new. A home is new if
 * its chain has no block and neither file has recorded anything. In a new home, a missing file only means
 * that the first start was interrupted.
 *
 * A home that lost all its files looks like a new one, and nothing on this disk tells them apart.
 * `node/agreement/own-key.ts` asks the peers whether they have seen this validator's key in use.
 */
import { StorageError } from './errors.ts'
import { systemFiles } from './files.ts'
import { openJournal, readJournal } from './journal.ts'
import { openLastSigned, readLastSigned, saveLastSigned } from './last-signed.ts'
import type { Files, Journal, LastSigned } from './types.ts'

export interface GuardPaths {
  readonly journal: string
  readonly lastSigned: string
}

/**
 * Opens a validator's journal and last-signed record, or creates them in a new home directory. Rejects with
 * `missing` or `damaged`.
 */
export async function openGuards(
  paths: GuardPaths,
  chainHeight: number,
  files: Files = systemFiles,
): Promise<{ readonly journal: Journal; readonly lastSigned: LastSigned }> {
  const record = await readLastSigned(paths.lastSigned, files)
  const content = await readJournal(paths.journal, files)
  const journalHeight = content === undefined ? 0 : content.height
  const isNew = chainHeight === 0 && record?.recorded === undefined && journalHeight === 0
  if (!isNew && record === undefined) throw missing(paths.lastSigned, '', 'what this validator signed last')
  if (!isNew && content === undefined)
    throw missing(paths.journal, '', 'what this validator knew when it signed last')
  const signedAt = record?.recorded?.slot.height ?? 0
  // The journal moves to a height before the validator signs anything at that height. So a journal whose
  // height is below that of the last signature is outdated. `openJournal` reports a damaged journal later.
  if (content?.ok && signedAt > content.height)
    throw missing(paths.journal, `of height ${signedAt}`, 'what this validator knew when it signed last')
  if (record === undefined) await saveLastSigned(paths.lastSigned, undefined, files)
  const journal = await openJournal(paths.journal, files)
  try {
    return { journal, lastSigned: await openLastSigned(paths.lastSigned, files) }
  } catch (error) {
    await journal.close().catch(() => undefined)
    throw error
  }
}

function missing(path: string, which: string, what: string): StorageError {
  return new StorageError(
    'missing',
    `${path}${which && ` ${which}`} is missing. It records ${what}; without it, this validator could sign contradicting statements`,
  )
}
