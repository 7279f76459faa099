/**
 * Enables Node's compile cache, which makes later runs start faster.
 *
 * By default, Node keeps the cache in the shared temporary directory. Another user could plant code there,
 * and a process that holds keys would run it. So psephos uses the folder `psephos` in the user's own cache
 * directory. If that directory is missing, read-only or writable by others, psephos runs without a cache.
 *
 * The folder may be deleted. `NODE_COMPILE_CACHE=DIR` moves the cache, and `NODE_DISABLE_COMPILE_CACHE=1`
 * switches it off.
 */
import { mkdirSync, statSync } from 'node:fs'
import nodeModule from 'node:module'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'

/** The permission bits that let the group or others write. */
const OTHERS_WRITE = 0o022

/**
 * Enables the compile cache, and never throws. Does nothing if an environment variable of Node.js already
 * controls the cache.
 */
export function enableCompileCache(): void {
  const { NODE_COMPILE_CACHE, NODE_DISABLE_COMPILE_CACHE } = process.env
  if (NODE_COMPILE_CACHE || NODE_DISABLE_COMPILE_CACHE !== undefined) return

  try {
    const folder = createPrivateFolder(cacheDirectory())
    if (folder !== undefined) nodeModule.enableCompileCache(folder)
  } catch {
    // Ignore errors, because psephos also works without the cache.
  }
}

function cacheDirectory(): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA = '' } = process.env
  if (process.platform === 'win32') return LOCALAPPDATA
  return XDG_CACHE_HOME || join(homedir(), process.platform === 'darwin' ? 'Library/Caches' : '.cache')
}

/**
 * Creates the cache's folder in `directory`. Returns undefined if other users could write there, and throws
 * if the folder cannot be created.
 */
export function createPrivateFolder(directory: string): string | undefined {
  if (!isAbsolute(directory) || !isPrivate(directory)) return undefined

  const folder = join(directory, 'psephos')
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  return isPrivate(folder) ? folder : undefined
}

/**
 * Whether only this user can write to a directory. Always true on Windows, which has no permission bits and
 * protects each user's profile.
 */
function isPrivate(directory: string): boolean {
  const { uid, mode } = statSync(directory)
  return process.geteuid === undefined || (uid === process.geteuid() && (mode & OTHERS_WRITE) === 0)
}
