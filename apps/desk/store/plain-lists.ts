/**
 * Encrypts the lists of names that desks before release 0.10 have stored as plain files. One rename replaces each
 * file, and reading accepts both forms. So a desk that is killed loses nothing, and goes on at the next unlocking.
 */
import { join } from 'node:path'
import { isFailure } from '../../office/error.ts'
import { changeFile } from '../../office/files/change-file.ts'
import { isEncryptedFile } from '../../office/files/encryption.ts'
import { readInput } from '../../office/files/read-write.ts'
import { HANDOVER_BYTES_MAX } from '../../office/limits.ts'
import { electionsIn } from './election.ts'
import { isListOfNames, listFilesBelow } from './files.ts'
import type { DeskFolder } from './folder.ts'

/** Encrypts the plain lists of all elections. The key of the registers must be open. */
export async function encryptPlainLists(desk: DeskFolder): Promise<void> {
  for (const uuid of await electionsIn(desk)) {
    const folder = join(desk.path, 'elections', uuid)
    for (const name of await listFilesBelow(folder).catch(() => [])) {
      const path = join(folder, name)
      if (!isListOfNames(name.split('/')) || (await isEncryptedFile(path))) continue
      await changeFile(path, () => readInput(path, HANDOVER_BYTES_MAX)).catch((error: unknown) => {
        // A full disk or one unreadable file must not keep the clerk from signing.
        if (!isFailure(error)) throw error
      })
    }
  }
}
