/**
 * Deletes the copies of chain data that killed commands have left in a home. What a repair has set aside stays,
 * because it may be the only evidence of a fork. `psephos status` names it, as it names old backups.
 */
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { removeRecursively } from '../../storage/files.ts'
import { dataPaths } from '../home/home.ts'
import { listFolder } from '../system/files/folders.ts'
import type { Clock } from '../system/time/clock.ts'
import { MAX_BACKUP_MS } from './limits.ts'

export type RemoveLeftovers = () => Promise<void>

/** Matches the links of a backup, and a backup that a repair has unpacked. Their commands may still run. */
const WORKING_COPY = /^(?:backup-\d+|unpacked-\w+)$/

/** The caller must hold the database's lock, so that no repair is at work. */
export function createLeftoverRemover(home: string, clock: Pick<Clock, 'now'>): RemoveLeftovers {
  const { data, database } = dataPaths(home)
  // LevelDB's recovery fills `lost`. Only a killed command leaves the others.
  const unused = [
    join(database, 'lost'),
    ...['trial', 'preview', 'preview-links'].map((ending) => `${database}.${ending}`),
  ]

  return async () => {
    for (const path of unused) await removeRecursively(path)

    for (const name of await listFolder(data)) {
      const path = join(data, name)
      const staged = WORKING_COPY.test(name) ? await stat(path).catch(() => undefined) : undefined
      if (staged !== undefined && staged.mtimeMs < clock.now() - MAX_BACKUP_MS) await removeRecursively(path)
    }
  }
}
