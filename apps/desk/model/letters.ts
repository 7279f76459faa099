/**
 * Caches the voters' letters, because a clerk opens one batch after another, and a long list of voters takes
 * seconds to read. The letters contain all the voting codes, so the cache is cleared soon after its last use.
 */
import { join } from 'node:path'
import { madeChanges } from '../../../core/ledger/record/course.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { beginsCorrection } from '../../office/acts/requests/announcement.ts'
import { createReadCache } from '../../office/base/files/read-cache.ts'
import {
  type LettersOptions,
  type ReadyLetters,
  readLetters,
} from '../../office/documents/letters/letters.ts'
import type { NamedPaper } from '../../office/documents/letters/voters-papers.ts'
import { credentialsIn } from '../../office/register/codes/credentials-file.ts'
import { type PublishedElection, recordsOf } from './members.ts'

/** How long the letters stay in memory after their last use. This is enough time to print one batch. */
const KEPT_MS = 60_000

const cache = createReadCache<ReadyLetters>()
let leaving: NodeJS.Timeout | undefined

/** Calls `readLetters`, or returns its last result if no file has changed. */
export async function cachedLetters(
  directory: string,
  options: Omit<LettersOptions, 'out'>,
): Promise<ReadyLetters> {
  const files = [await credentialsIn(directory), join(directory, 'roll.json'), options.draft]
  clearTimeout(leaving)
  leaving = setTimeout(cache.forget, KEPT_MS).unref()
  return cache.read(files, () => readLetters(directory, options), options)
}

/** Lists the ballot papers as they are now. Lists none of a plain election, or while a paper awaits its copy. */
export function listPapers(election: PublishedElection): readonly NamedPaper[] {
  const records = election.papers ? recordsOf(election) : []
  if (records.flatMap(madeChanges).some(({ request }) => beginsCorrection(request))) return []

  return records.map((record) => ({
    election: record.draft.uuid,
    name: record.draft.name,
    status: statusOf(record),
  }))
}
