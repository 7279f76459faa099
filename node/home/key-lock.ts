/** Lets only one command at a time rewrite the key files of a home. */

import { readdir, realpath } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { hasErrorCode } from '../../core/base/unknown.ts'
import { createPrivateDirectory, removeRecursively } from '../../storage/files.ts'
import { openLevelDatabase } from '../../storage/level-database.ts'
import { NodeError } from '../system/error.ts'
import { syncDirectory, TEMPORARY_NAME } from '../system/files/durable-writes.ts'
import { dataPaths } from './home.ts'

/** Begins the refusal of a second command. Stopping the node does not help against it. */
export const KEYS_LOCKED = 'another command changes the keys'

/** The locks that this process holds. If LevelDB itself refused a second lock here, it would release the first. */
const held = new Set<string>()

/**
 * Runs `change` while no other command can rewrite the home's keys. Otherwise a change of passphrase could
 * write back a key that a trustee has just forgotten. Fails with `home-in-use` if another command is at work.
 *
 * The lock is that of an empty database, which the system releases when a process is killed. It is not the
 * chain's database, because the passphrase can be changed while the node runs.
 */
export async function withKeyFilesLock<T>(directory: string, change: () => Promise<T>): Promise<T> {
  const { data, keyLock } = dataPaths(directory)
  await createPrivateDirectory(data)
  const inUseError = (cause?: unknown): NodeError =>
    new NodeError('home-in-use', `${KEYS_LOCKED} in ${directory}: wait for it`, cause)
  const realPath = await realpath(data)
  if (held.has(realPath)) throw inUseError()

  held.add(realPath)
  await using cleanup = new AsyncDisposableStack()
  cleanup.defer(() => void held.delete(realPath))

  const lock = await openLevelDatabase(keyLock).catch((error: unknown) => {
    throw hasErrorCode(error, 'locked')
      ? inUseError(error)
      : new NodeError('storage-failed', `${keyLock} cannot be locked; it holds no data, so delete it`, error)
  })
  cleanup.defer(lock.close)
  return await change()
}

/** Returns the file in which a command hands keys to the running node. Its name keeps it out of backups. */
export const handOverPath = (directory: string): string => join(directory, 'keys', 'hand-over.new')

/** Deletes the temporary files that a killed process has left. They may hold an unencrypted or older key. */
export async function deleteTemporaryKeyFiles(directory: string): Promise<void> {
  const folder = join(directory, 'keys')
  for (const name of await readdir(folder, { recursive: true }))
    if (TEMPORARY_NAME.test(basename(name)) || /^(?:\d+|hand-over)\.new(?:-\w{6})?$/.test(name))
      await removeRecursively(join(folder, name))
  await syncDirectory(folder)
}
