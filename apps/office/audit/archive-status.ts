/** Reads the file with an election's `ArchiveStatus`, which is stored beside the archive. */
import { existsSync } from 'node:fs'
import type { ArchiveStatus } from '../../../client/index.ts'
import { fromUtf8, jsonOf } from '../../../core/base/index.ts'
import { MAX_ELECTORATES } from '../../../core/ledger/index.ts'
import { OfficeError } from '../base/error.ts'
import { readInput } from '../base/files/read-write.ts'
import { pathBeside } from './sidecar-files.ts'

/** Maximum size of the file, which has only a uuid, two flags and a number. */
const MAX_FILE_BYTES = 1024

/** Loads the file beside the archive of the election `uuid`; undefined if there is none. */
export async function loadArchiveStatus(archive: string, uuid: string): Promise<ArchiveStatus | undefined> {
  const path = pathBeside(archive, 'status')
  if (!existsSync(path)) return undefined

  const json = jsonOf(fromUtf8(await readInput(path, MAX_FILE_BYTES)) ?? '')
  const { uuid: named, isVoided, hasPaper, electorates } = Object(json)
  const isSize = Number.isInteger(electorates) && electorates > 1 && electorates <= MAX_ELECTORATES
  const hasFlags = typeof isVoided === 'boolean' && typeof hasPaper === 'boolean'
  if (named === uuid && hasFlags && (isSize || electorates === undefined))
    return { uuid, isVoided, hasPaper, ...(isSize && { electorates }) }
  throw new OfficeError(
    'rankings-invalid',
    `${path} is damaged or belongs to another archive; export the election again`,
  )
}
