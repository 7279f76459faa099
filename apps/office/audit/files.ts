/** Saves an election's files beside its archive. */

import type { Client } from '../../../client/index.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'
import { fetchPublished, savePublished } from '../appearance/published.ts'
import { isFailure } from '../error.ts'
import type { Reporter } from '../reporter.ts'
import { oneLine } from '../text.ts'
import { pathBeside } from './beside.ts'

/**
 * Returns the directory; undefined if there are no files. A malformed file only causes a warning, because the
 * administrator must not be able to prevent a recount.
 */
export async function writeFiles(
  client: Client,
  archive: string,
  record: ElectionRecord,
  reporter: Reporter,
): Promise<string | undefined> {
  if (record.pieces === undefined) return undefined
  const directory = pathBeside(archive, 'files')
  try {
    await savePublished(directory, await fetchPublished(client, record))
    return directory
  } catch (error) {
    if (!isFailure(error, 'file-invalid')) throw error
    reporter.warn(`the election's files are not saved, because one is malformed: ${oneLine(error.message)}`)
    return undefined
  }
}
