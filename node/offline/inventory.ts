/**
 * Lists the files of a home that a backup copies: all but a short list. The database is copied separately,
 * and the rest of `data/` not at all.
 */
import { constants, open, readdir, stat } from 'node:fs/promises'
import { join, relative, resolve } from 'node:path'
import { BACKUP_MANIFEST, type HomeOfNoNetwork, pathExists } from '../home/home.ts'
import { BLOCKS_MARK } from '../home/lost-data.ts'
import { NOTE_FILES } from '../home/notes.ts'
import type { NodeSettings } from '../home/settings.ts'
import { ALLOWED_PATH, WAITING_PATH } from '../safety/trustee-decryptions.ts'
import { TEMPORARY_NAME } from '../system/files/durable-writes.ts'
import { isAllowedBackupPath } from './manifest.ts'

/** Files that are true only for the present run. A restored trustee must ask its operator again. */
const TRANSIENT = [
  'data',
  'node.log',
  'node.pid',
  WAITING_PATH,
  ALLOWED_PATH,
  BLOCKS_MARK,
  ...Object.values(NOTE_FILES),
]
/** Matches passphrases, and temporary or replaced files. */
const LEFT_OUT = /\.passphrase$|\.new(?:-\w{6})?$|\.set-aside-/
/** Matches what a node cannot do without. It is copied even through a link, and must be readable. */
const ESSENTIAL = /^(?:keys|trustee)(?:\/|$)|^(?:node\.yaml|peer-id|(?:genesis|checkpoint|card)\.json)$/

export interface BackupInventory {
  /** Paths relative to the home. */
  readonly paths: readonly string[]
  /** Full paths of what the backup lacks: links, special or unreadable files, and named files elsewhere. */
  readonly skipped: readonly string[]
}

/** Returns the files that the settings name, as they are written there. */
export function listFilesInSettings({ httpTokenFile, pages }: NodeSettings): readonly string[] {
  return [httpTokenFile, pages?.certificate, pages?.key, pages?.acme?.trust].filter(
    (file) => file !== undefined,
  )
}

/** Lists a home's files, without those in `excluded`, which may also name directories. */
export async function listBackupFiles(
  { directory, settings }: HomeOfNoNetwork,
  excluded: readonly string[],
): Promise<BackupInventory> {
  const relativeToHome = (path: string): string => relative(directory, resolve(path))
  const named = listFilesInSettings(settings).map((file) => relativeToHome(resolve(directory, file)))
  const omitted = new Set([...TRANSIENT, ...excluded.map(relativeToHome)])
  const owner = (await stat(directory)).uid
  const [paths, skipped] = [new Set<string>(), new Set<string>()]

  const visit = async (path: string, isLinked: boolean): Promise<void> => {
    const [full, isNeeded] = [join(directory, path), ESSENTIAL.test(path) || named.includes(path)]
    const stats = await stat(full).catch(() => undefined)
    // Otherwise the home's owner could make root copy any file into the backup.
    const mayFollow = isNeeded && (process.geteuid?.() !== 0 || stats?.uid === owner)
    const isUsable =
      isAllowedBackupPath(path) &&
      (!isLinked || mayFollow) &&
      (ESSENTIAL.test(path) || (await canReadFile(full)))
    if (isUsable && stats?.isFile()) paths.add(path)
    else if (!isUsable || !stats?.isDirectory()) skipped.add(path)
    else if (!(await pathExists(join(full, BACKUP_MANIFEST)))) await visitFolder(path, isLinked)
  }

  const visitFolder = async (folder: string, isLinked: boolean): Promise<void> => {
    for (const entry of await readdir(join(directory, folder), { withFileTypes: true })) {
      const path = folder === '' ? entry.name : `${folder}/${entry.name}`
      const isLeftOut = omitted.has(path) || LEFT_OUT.test(entry.name) || TEMPORARY_NAME.test(entry.name)
      if (!isLeftOut) await visit(path, isLinked || entry.isSymbolicLink())
    }
  }

  await visitFolder('', false)
  // A named file may lie elsewhere, or below a link that was not followed.
  for (const path of named) if (!paths.has(path) && !omitted.has(path)) await visit(path, true)
  return { paths: [...paths], skipped: [...skipped].map((path) => resolve(directory, path)) }
}

/** Opens the file, because `access` would judge by root's rights while root works as the owner. */
function canReadFile(path: string): Promise<boolean> {
  return open(path, constants.O_RDONLY | constants.O_NONBLOCK).then(
    (file) => file.close().then(() => true),
    () => false,
  )
}
