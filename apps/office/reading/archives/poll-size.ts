/**
 * Reads and writes the file that says how many electorates an archive's poll has. Archives do not show it, so
 * without this file a count cannot notice that the last electorate is missing.
 */
import { existsSync } from 'node:fs'
import { fromUtf8, jsonOf, utf8 } from '../../../../core/base/index.ts'
import { MAX_ELECTORATES } from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../error.ts'
import { readInput } from '../../files/read-write.ts'
import { pathBeside, writeBeside } from './sidecar-files.ts'

/** Maximum size of the file, which has only an id and a number. */
const MAX_FILE_BYTES = 1024

/** Writes `NAME.poll` beside `NAME.bel`, and returns its path. */
export function writePollSize(
  archive: string,
  poll: string,
  electorates: number,
): Promise<string | undefined> {
  return writeBeside(pathBeside(archive, 'poll'), utf8(`${JSON.stringify({ poll, electorates })}\n`))
}

/** Loads the number of a poll's electorates from beside an archive; undefined if there is no such file. */
export async function loadPollSize(archive: string, poll: string): Promise<number | undefined> {
  const path = pathBeside(archive, 'poll')
  if (!existsSync(path)) return undefined
  const stated = Object(jsonOf(fromUtf8(await readInput(path, MAX_FILE_BYTES)) ?? ''))
  const { electorates } = stated
  if (
    stated.poll === poll &&
    Number.isInteger(electorates) &&
    electorates > 1 &&
    electorates <= MAX_ELECTORATES
  )
    return electorates
  throw new OfficeError(
    'rankings-invalid',
    `${path} is damaged or belongs to another poll; export the poll again`,
  )
}
