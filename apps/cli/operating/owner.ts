/** Decides as which user root's commands run. A node cannot read files that root writes into its home. */
import { execFile } from 'node:child_process'
import { lchown, lstat, mkdir, mkdtemp, readFile, rmdir, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { mapAsync } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { settingsPath } from '../../../node/home/home.ts'
import { type HomeOwner, isPathInFolder, runAsHomeOwner } from '../../../node/home/owner.ts'
import { isSystemdHome, SERVICE_HOMES } from '../../../node/home/service.ts'
import { OfficeError } from '../../office/base/error.ts'
import { passphraseFiles } from '../setup/stored-passphrase.ts'

/** The options with which root names its own files. */
const FILE_OPTIONS = /^(?:out|backup|genesis|checkpoint|invitation|card|\w*[pP]assphraseFile)$/
const PROGRAM = fileURLToPath(import.meta.url)

/** Returns the owner of a home, if root runs this command and the home is another user's. */
export async function findOtherOwner(home: string): Promise<HomeOwner | undefined> {
  if (process.geteuid?.() !== 0) return undefined
  // A link's owner comes first, because that user chooses where it leads.
  const stats = await mapAsync([lstat, stat], (look) => look(resolve(home)).catch(ignoreError))
  if (stats[0] === undefined && isSystemdHome(home)) return findOtherOwner(SERVICE_HOMES)
  return stats.find((about) => about !== undefined && about.uid !== 0)
}

/**
 * Runs `act` as the owner of a home. The stored passphrase of a service, and the files outside the home that
 * `options` and `files` name, keep root's rights.
 */
export async function asHomeOwner<T>(
  home: string,
  act: () => Promise<T>,
  options: object = {},
  files: readonly string[] = [],
): Promise<T> {
  const owner = await findOtherOwner(home)
  if (owner === undefined) return act()

  const named = [
    ...files,
    ...Object.entries(options).flatMap(([name, value]) => (FILE_OPTIONS.test(name) ? value : [])),
    ...(isSystemdHome(home) ? passphraseFiles(home, 'systemd') : []),
  ].filter((path) => !isPathInFolder(path, home) && !isPathInFolder(home, path))
  return runAsHomeOwner(owner, named, async () => {
    await readFile(PROGRAM).catch((error: unknown) => {
      const text = `the owner of ${home} may not read ${PROGRAM}; install psephos for all users`
      throw new OfficeError('wrong-user', text, error)
    })
    return act()
  })
}

/** Whether the home's owner can make root's backup in this folder. A new folder becomes that user's. */
export async function canOwnerBackUp(home: string, folder: string): Promise<boolean> {
  const owner = await findOtherOwner(home)
  if (owner === undefined) return false

  try {
    await mkdir(dirname(resolve(folder)), { recursive: true })
    if (await mkdir(folder, { recursive: true, mode: 0o700 })) await lchown(folder, owner.uid, owner.gid)
    await asHomeOwner(home, async () => {
      await stat(settingsPath(home))
      await rmdir(await mkdtemp(join(folder, '.trial-')))
    })
    return true
  } catch {
    return false
  }
}

/** Gives a home that root has made to the owner of the directory around it. */
export async function handOver(home: string): Promise<void> {
  const owner = await findOtherOwner(dirname(resolve(home)))
  if (owner) await promisify(execFile)('chown', ['-hR', `${owner.uid}:${owner.gid}`, resolve(home)])
}
