/** Lists folders that may be missing. */
import { readdir } from 'node:fs/promises'

/** Returns the names in a folder, or none if it cannot be read. */
export function listFolder(path: string): Promise<string[]> {
  return readdir(path).catch(() => [])
}
