/** Creates and moves the files of commands, so that they survive a power cut (`durable-writes.ts`). */
import { dirname } from 'node:path'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { NodeError } from '../error.ts'
import {
  type FileSystem,
  type PendingFile,
  REAL_FILE_SYSTEM,
  renameWithRetries,
  syncDirectory,
  type WriteOptions,
  writeAndSync,
  writeAtomically,
} from './durable-writes.ts'

/**
 * Error codes that mean that the file system does not support hard links. On Windows, Node.js reports this as
 * `EISDIR`.
 */
const NO_LINKS = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EISDIR']

/** Writes a new file durably, without a temporary file. Fails with `EEXIST` if the name is taken. */
export async function writeFileInPlace(
  path: string,
  options: Omit<WriteOptions, 'place'>,
  write: (draft: PendingFile) => Promise<void>,
): Promise<void> {
  await writeAndSync(path, options, write)
  await syncDirectory(dirname(path)).catch(options.failed)
}

/** Creates a file atomically and durably. Fails with `home-exists` if the name is taken. */
export async function createFileAtomically(path: string, content: Uint8Array, mode: number): Promise<void> {
  try {
    await writeAtomically(path, { mode, place: linkOrCopyExclusively }, (draft) => draft.write(content))
  } catch (error) {
    if (!hasErrorCode(error, 'EEXIST')) throw error
    throw new NodeError('home-exists', `${path} exists already; it is not overwritten`, error)
  }
}

/** Renames a file or directory durably. If a file already exists at `to`, it is replaced. */
export async function moveDurably(from: string, to: string): Promise<void> {
  await renameWithRetries(from, to)
  for (const directory of new Set([dirname(to), dirname(from)])) await syncDirectory(directory)
}

/**
 * Hard-links the temporary file `draft` to `path` in the same directory, or copies it if the file system has
 * no hard links. Fails with `EEXIST` if `path` exists.
 */
export async function linkOrCopyExclusively(
  draft: string,
  path: string,
  system: FileSystem = REAL_FILE_SYSTEM,
): Promise<void> {
  try {
    await system.link(draft, path)
  } catch (error) {
    if (!hasErrorCode(error, ...NO_LINKS)) throw error
    await system.copyFile(draft, path)
    await system.sync(path, 'r+')
  }
}
