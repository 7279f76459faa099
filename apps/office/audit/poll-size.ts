/**
 * Reads and writes the file that says how many electorates an archive's poll has. Archives do not show it, so
 * without this file a count cannot notice that the last electorate is missing.
 */
import { existsSync } from 'node:fs'
import { fromUtf8, jsonOf, utf8 } from '../../../core/base/index.ts'
import { MAX_ELECTORATES, pollIdIn } from '../../../core/ledger/index.ts'
import { OfficeError } from '../base/error.ts'
import { readInput } from '../base/files/read-write.ts'
import { pathBeside, writeBeside } from './sidecar-files.ts'

/** Maximum size of the file, which has only two ids and a number. */
const MAX_FILE_BYTES = 1024

export interface PollPlace {
  readonly poll: string
  readonly electorates: number
  /** The uuid with which the archive's electorate was first drafted. A copy of a copy does not show it. */
  readonly electorate: string
}

/** Writes `NAME.poll` beside `NAME.bel`, and returns its path. */
export function writePollSize(
  archive: string,
  { poll, electorates, electorate }: PollPlace,
): Promise<string | undefined> {
  return writeBeside(
    pathBeside(archive, 'poll'),
    utf8(`${JSON.stringify({ poll, electorates, electorate })}\n`),
  )
}

/** Loads the file beside an archive; undefined if there is none. `known` is the electorate that the archive names. */
export async function loadPollSize(archive: string, known?: string): Promise<PollPlace | undefined> {
  const path = pathBeside(archive, 'poll')
  if (!existsSync(path)) return undefined

  const stated = Object(jsonOf(fromUtf8(await readInput(path, MAX_FILE_BYTES)) ?? ''))
  const { poll, electorates, electorate } = stated
  if (
    typeof electorate === 'string' &&
    electorate === (known ?? electorate) &&
    typeof poll === 'string' &&
    poll === pollIdIn(electorate) &&
    Number.isInteger(electorates) &&
    electorates > 1 &&
    electorates <= MAX_ELECTORATES
  )
    return { poll, electorates, electorate }
  throw new OfficeError(
    'rankings-invalid',
    `${path} is damaged or belongs to another archive; export the poll again`,
  )
}
