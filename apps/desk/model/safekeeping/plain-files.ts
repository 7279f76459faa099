/** Gives the commands a vote's files without encryption, as a zip with a directory for each edition. */

import { join } from 'node:path'
import { readInput } from '../../../office/base/files/read-write.ts'
import { streamZip, type ZippedFile } from '../../../office/base/files/zip.ts'
import { REGISTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import { ADDED_FILE } from '../../../office/register/codes/changes/added.ts'
import { FILE_GROUPS } from '../../store/file-groups.ts'
import { listFilesBelow } from '../../store/files.ts'
import type { Desk } from '../desk.ts'
import type { PublishedElection } from '../members.ts'
import { findMadeRoll, loadAdded, loadEditions } from './editions.ts'
import { findMakersFiles } from './registers.ts'

export async function plainZip(
  desk: Desk,
  election: PublishedElection,
  withCodes: boolean,
): Promise<AsyncIterable<Uint8Array>> {
  const files: ZippedFile[] = []
  for (const edition of await loadEditions(desk, election)) {
    const { uuid, path, credentials } = edition.folder
    const made = (await findMadeRoll(edition)) ? await listFilesBelow(credentials) : []
    const codes = withCodes ? [] : await FILE_GROUPS.codes.find(path)
    const paths = await findMakersFiles(edition)
    for (const name of made) paths.set(name, join(credentials, name))

    const add = (name: string, bytes: Uint8Array): unknown =>
      files.push({ name: `${uuid}/${name}`, content: [bytes] })
    for (const [name, file] of paths)
      if (name !== ADDED_FILE && !codes.some((codePath) => file.startsWith(codePath)))
        add(name, await readInput(file, REGISTERS_BYTES_MAX))
    const added = await loadAdded(edition)
    if (added) add(ADDED_FILE, added)
  }
  return streamZip(files)
}
