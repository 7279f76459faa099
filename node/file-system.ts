/**
 * Places finished files and directories under their final names, on every platform and file system that
 * clerks use. Windows cannot sync a directory, and sometimes refuses to replace a file or an empty directory.
 * FAT and some network drives have no hard links.
 */
import { constants, copyFile, link, mkdir, mkdtemp, open, readdir, rename, rm, rmdir } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { NodeError } from './error.ts'

/** The system's own functions. Tests replace them to produce the errors of other platforms. */
export interface FileSystem {
  readonly platform: NodeJS.Platform
  readonly copyFile: (from: string, to: string) => Promise<void>
  readonly link: (from: string, to: string) => Promise<void>
  readonly rename: (from: string, to: string) => Promise<void>
  readonly rmdir: (path: string) => Promise<void>
  /** Makes a file or directory durable. Windows syncs only files that are open for writing. */
  readonly sync: (path: string, flags: 'r' | 'r+') => Promise<void>
}

/** Error codes of file systems without hard links. Node.js reports Windows' error as `EISDIR`. */
const NO_LINKS = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EISDIR']

const SYSTEM: FileSystem = {
  platform: process.platform,
  copyFile: (from, to) => copyFile(from, to, constants.COPYFILE_EXCL),
  link,
  rename,
  rmdir,
  sync,
}

/**
 * How often, and after which pause, a rename is tried again on Windows when another program, usually a virus
 * scanner, has the file open.
 */
const RENAME_ATTEMPTS = 20
const RENAME_WAIT_MS = 100

/** Gives the file `draft` the name `path` in the same directory. Fails with `EEXIST` if the name is taken. */
export async function placeNew(draft: string, path: string, system: FileSystem = SYSTEM): Promise<void> {
  try {
    await system.link(draft, path)
  } catch (error) {
    if (!hasCode(error, ...NO_LINKS)) throw error
    await system.copyFile(draft, path)
    await system.sync(path, 'r+')
  }
}

export async function placeOver(draft: string, path: string, system: FileSystem = SYSTEM): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await system.rename(draft, path)
    } catch (error) {
      const isInUse = system.platform === 'win32' && hasCode(error, 'EPERM', 'EACCES', 'EBUSY')
      if (!isInUse || attempt === RENAME_ATTEMPTS) throw error
    }
    await wait(RENAME_WAIT_MS)
  }
}

/**
 * Renames the directory `draft` to `path`. Replaces an empty directory there, and fails with `ENOTEMPTY` or
 * `EEXIST` if it is not empty.
 */
export async function placeDirectory(
  draft: string,
  path: string,
  system: FileSystem = SYSTEM,
): Promise<void> {
  try {
    await system.rename(draft, path)
  } catch (error) {
    if (system.platform !== 'win32' || !hasCode(error, 'EPERM', 'EACCES')) throw error
    // Windows cannot replace a directory, not even an empty one.
    await system.rmdir(path).catch((reason: unknown) => {
      throw hasCode(reason, 'ENOENT') ? error : reason
    })
    await system.rename(draft, path)
  }
}

/**
 * Creates a directory that only its owner may read, completely or not at all. Fails with `code` if it exists
 * and is not empty.
 */
export async function createDirectory<T>(
  path: string,
  code: 'home-exists' | 'file-exists',
  fill: (draft: string) => Promise<T>,
): Promise<T> {
  const directory = resolve(path)
  const taken = (cause?: unknown): NodeError =>
    new NodeError(code, `${directory} exists and is not empty: empty it, or name another directory`, cause)
  if ((await readdir(directory).catch(() => [])).length > 0) throw taken()
  const made = await mkdir(dirname(directory), { recursive: true, mode: 0o700 })
  if (made !== undefined) await syncDirectory(dirname(made))
  const draft = await mkdtemp(`${directory}.new-`)
  try {
    const value = await fill(draft)
    await placeDirectory(draft, directory)
    await syncDirectory(dirname(directory))
    return value
  } catch (error) {
    await rm(draft, { recursive: true, force: true })
    throw hasCode(error, 'ENOTEMPTY', 'EEXIST') ? taken(error) : error
  }
}

/**
 * Makes the names in a directory durable. Windows has no such call: it writes names to the file system's
 * journal.
 */
export async function syncDirectory(path: string, system: FileSystem = SYSTEM): Promise<void> {
  if (system.platform !== 'win32') await system.sync(path, 'r')
}

async function sync(path: string, flags: 'r' | 'r+'): Promise<void> {
  const file = await open(path, flags)
  await file.sync().finally(() => file.close())
}

function hasCode(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof Error && 'code' in error && codes.includes(String(error.code))
}
