/**
 * Reads and writes the file that says why an archive's ballots alone decide nothing. Neither the archive nor its
 * companion shows that a result was cancelled, or that people voted on paper if the draft does not mention it.
 */
import { existsSync } from 'node:fs'
import { recordFigures } from '../../../../client/records/index.ts'
import { fromUtf8, jsonOf, utf8 } from '../../../../core/base/index.ts'
import { isNumbers } from '../../../../core/election/index.ts'
import { type ElectionRecord, isCancelledAfterCount } from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../error.ts'
import { readInput } from '../../files/read-write.ts'
import { pathBeside, writeBeside } from './sidecar-files.ts'

/** Maximum size of the file, which has only a uuid and two flags. */
const MAX_FILE_BYTES = 1024

export interface ArchiveStatus {
  readonly isCancelled: boolean
  readonly hasPaper: boolean
}

/** Writes `NAME.status` beside `NAME.bel`, and returns its path; undefined if a count does not need it. */
export function writeArchiveStatus(archive: string, record: ElectionRecord): Promise<string | undefined> {
  const { uuid, questions } = record.draft
  const { paper } = recordFigures(record)
  const isCancelled = isCancelledAfterCount(record)
  const hasPaper = (paper?.totals?.ballots ?? paper?.struck ?? 0) > 0
  const isNeeded = questions.some(isNumbers) && (isCancelled || hasPaper)
  const content = utf8(`${JSON.stringify({ uuid, isCancelled, hasPaper })}\n`)
  return writeBeside(pathBeside(archive, 'status'), isNeeded ? content : undefined)
}

/** Loads the file beside the archive of the election `uuid`; undefined if there is none. */
export async function loadArchiveStatus(archive: string, uuid: string): Promise<ArchiveStatus | undefined> {
  const path = pathBeside(archive, 'status')
  if (!existsSync(path)) return undefined

  const stated = Object(jsonOf(fromUtf8(await readInput(path, MAX_FILE_BYTES)) ?? ''))
  const { isCancelled, hasPaper } = stated
  if (stated.uuid === uuid && typeof isCancelled === 'boolean' && typeof hasPaper === 'boolean')
    return { isCancelled, hasPaper }
  throw new OfficeError(
    'rankings-invalid',
    `${path} is damaged or belongs to another archive; export the election again`,
  )
}
