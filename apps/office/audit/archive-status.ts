/**
 * Reads the files beside an archive that a count needs: the election's `ArchiveStatus`, and the number of its poll's
 * electorates. Without that number, a count cannot notice that the last electorate is missing.
 */

import { existsSync } from 'node:fs'
import {
  type ArchiveStatus,
  isPollSize,
  type PollPlace,
  readPollPlace,
} from '../../../client/records/archive-status.ts'
import { fromJson } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { OfficeError } from '../base/error.ts'
import { readInput } from '../base/files/read-write.ts'
import { pathBeside } from './sidecar-files.ts'

/** Loads the file beside the archive of the election `uuid`; undefined if there is none. */
export function loadArchiveStatus(archive: string, uuid: string): Promise<ArchiveStatus | undefined> {
  return loadJsonBeside(
    pathBeside(archive, 'status'),
    'election',
    ({ uuid: named, isVoided, hasPaper, electorates }) =>
      named === uuid &&
      typeof isVoided === 'boolean' &&
      typeof hasPaper === 'boolean' &&
      (electorates === undefined || isPollSize(electorates)) && {
        uuid,
        isVoided,
        hasPaper,
        ...present({ electorates }),
      },
  )
}

/** Loads the file beside an archive; undefined if there is none. `known` is the electorate that the archive names. */
export function loadPollSize(archive: string, known?: string): Promise<PollPlace | undefined> {
  return loadJsonBeside(pathBeside(archive, 'poll'), 'poll', (fields) => readPollPlace(fields, known))
}

/** Maximum size of a JSON file beside an archive, which has only ids, flags and a number. */
const MAX_JSON_BYTES = 1024

/**
 * Loads a JSON file beside an archive; undefined if there is none. Fails if `check` returns false. The error
 * asks to export the `whole` again.
 */
async function loadJsonBeside<T>(
  path: string,
  whole: 'election' | 'poll',
  check: (fields: Readonly<Record<string, unknown>>) => T | false,
): Promise<T | undefined> {
  if (!existsSync(path)) return undefined
  const content = check(Object(fromJson(await readInput(path, MAX_JSON_BYTES))))
  if (content) return content
  throw new OfficeError(
    'rankings-invalid',
    `${path} is damaged or belongs to another archive; export the ${whole} again`,
  )
}
