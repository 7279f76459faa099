/**
 * Tells whether a backup is gone. A missing path does not prove that: its disk may be unplugged, or a sandbox
 * may hide it. So a backup notes the ids of its directory, and of those above it on the same disk. It is gone
 * only if the deepest directory that is left still has its id.
 *
 * A backup on another kind of file system is never looked for. A network drive can block a thread for ever,
 * and the FAT of a memory stick has no lasting ids.
 */
import { stat, statfs } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { systemClock } from '../system/time/clock.ts'
import { BACKUP_MANIFEST } from './home.ts'
import { PRESENCE_TIMEOUT_MS } from './limits.ts'
import type { NotedBackup } from './notes.ts'

/** Linux's numbers for ext4, XFS, Btrfs, ZFS and OverlayFS (statfs(2)). */
const LOCAL_TYPES: readonly number[] = [0xef53, 0x58465342, 0x9123683e, 0x2fc12fc1, 0x794c7630]

/** The running searches, which callers share. A disk that hangs must not take the database's threads. */
const searches = new Map<string, Promise<boolean>>()

/** Reads the ids of a backup's directory and its ancestors on that disk, the deepest first. Never rejects. */
export async function loadAncestorDirectoryIds(place: string): Promise<readonly string[]> {
  const ids: string[] = []
  try {
    if (!LOCAL_TYPES.includes((await statfs(place)).type)) return ids
    const { dev } = await stat(place)
    for (let path = place; (await stat(path)).dev === dev; path = dirname(path)) {
      ids.push(await loadDirectoryId(path))
      if (path === dirname(path)) break
    }
    return ids
  } catch {
    return ids
  }
}

/** Whether a backup has certainly been deleted or moved. Never rejects. */
export function isBackupGone({ place, directoryIds = [] }: NotedBackup): Promise<boolean> {
  if (directoryIds.length === 0) return Promise.resolve(false)
  return searches.getOrInsertComputed(
    place,
    () =>
      new Promise<boolean>((resolve) => {
        const timer = systemClock.setTimer(PRESENCE_TIMEOUT_MS, () => resolve(false))
        void isLocalBackupMissing(place, directoryIds)
          .catch(() => false)
          .then((isGone) => {
            searches.delete(place)
            timer.cancel()
            resolve(isGone)
          })
      }),
  )
}

async function isLocalBackupMissing(place: string, ids: readonly string[]): Promise<boolean> {
  let path = join(place, BACKUP_MANIFEST)
  if ((await ignoreMissingFile(stat(path))) !== undefined) return false

  for (const id of ids) {
    path = dirname(path)
    const found = await ignoreMissingFile(loadDirectoryId(path))
    if (found !== undefined) return found === id
  }
  return false
}

/** The id leaves out the device's number, which can change at a boot. */
async function loadDirectoryId(directory: string): Promise<string> {
  const { ino, birthtimeNs } = await stat(directory, { bigint: true })
  return `${ino} ${birthtimeNs}`
}

function ignoreMissingFile<T>(read: Promise<T>): Promise<T | undefined> {
  return read.catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined
    throw error
  })
}
