/**
 * Encrypts the lists of names with the desk's present key. Desks before release 0.10 have stored them as plain files,
 * and a desk without a registrar's key uses the administrator's. One rename replaces each file, and reading accepts
 * all forms. So a desk that is killed loses nothing, and goes on at the next unlocking.
 */
import { join } from 'node:path'
import { isFailure } from '../../office/base/error.ts'
import { changeFile } from '../../office/base/files/change-file.ts'
import { LockedError, loadKind } from '../../office/base/files/encryption.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { HANDOVER_BYTES_MAX } from '../../office/base/limits.ts'
import { electionsIn } from './election.ts'
import { isListOfNames, listFilesBelow } from './files.ts'
import type { DeskFolder } from './folder.ts'
import { findListKind } from './keys.ts'

/** Encrypts the lists of all elections, as far as their keys are open. */
export async function encryptLists(desk: DeskFolder): Promise<void> {
  const kind = findListKind(desk)
  for (const uuid of await electionsIn(desk)) {
    const folder = join(desk.path, 'elections', uuid)
    for (const name of await listFilesBelow(folder).catch(() => [])) {
      const path = join(folder, name)
      if (!isListOfNames(name.split('/')) || (await loadKind(path)) === kind) continue
      await changeFile(path, () => readInput(path, HANDOVER_BYTES_MAX)).catch((error: unknown) => {
        // A full disk or one unreadable file must not keep the clerk from signing.
        if (!isFailure(error) && !(error instanceof LockedError)) throw error
      })
    }
  }
}
