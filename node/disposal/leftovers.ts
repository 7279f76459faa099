/**
 * Deletes the old copies of chain data in a home. They cannot be cut, because they are damaged or belong to
 * another chain, so they go as a whole.
 */
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { removeRecursively } from '../../storage/writes.ts'
import { dataPaths } from '../home/home.ts'
import { listFolder } from '../system/files/folders.ts'
import type { Clock } from '../system/time/clock.ts'
import { MAX_BACKUP_MS } from './limits.ts'

/** Deletes the copies that were set aside before a time, and all others. Returns the paths of those that stay. */
export type RemoveLeftovers = (setAsideBefore: number) => Promise<readonly string[]>

/** Matches the names that `../offline/repair.ts` gives to a database and a WAL. */
const SET_ASIDE = /^(?:chain|journal)\.set-aside-([\d-]+T\d\d)-(\d\d)-/
/** Matches the folders with the links of a backup that runs, or was killed. */
const BACKUP_LINKS = /^backup-\d+$/

/** The caller must hold the database's lock, so that no repair is at work. */
export function createLeftoverRemover(home: string, clock: Pick<Clock, 'now'>): RemoveLeftovers {
  const { data, database } = dataPaths(home)
  // LevelDB's recovery fills `lost`. Only a killed command leaves the others.
  const unused = [
    join(database, 'lost'),
    ...['trial', 'preview', 'preview-links'].map((ending) => `${database}.${ending}`),
  ]

  return async (setAsideBefore) => {
    for (const path of unused) await removeRecursively(path)

    const staying: string[] = []
    for (const name of await listFolder(data)) {
      const path = join(data, name)
      const staged = BACKUP_LINKS.test(name) ? await stat(path).catch(() => undefined) : undefined
      if (staged !== undefined && staged.mtimeMs < clock.now() - MAX_BACKUP_MS) await removeRecursively(path)

      const [, hour, minute] = SET_ASIDE.exec(name) ?? []
      if (hour === undefined) continue
      if (Date.parse(`${hour}:${minute}Z`) < setAsideBefore) await removeRecursively(path)
      else staying.push(path)
    }
    return staying
  }
}
