/** Reads the file with an election's `ArchiveStatus`, which is stored beside the archive. */

import type { ArchiveStatus } from '../../../client/records/archive-status.ts'
import { present } from '../../../core/base/present.ts'
import { isPollSize, loadJsonBeside, pathBeside } from './sidecar-files.ts'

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
