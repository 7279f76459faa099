/** Names and writes the files that belong beside an archive. */
import { rm } from 'node:fs/promises'
import { replaceFile, unwritable } from '../base/files/read-write.ts'

/** Returns the path of a file beside an archive, such as `election.proofs` beside `election.bel`. */
export function pathBeside(archive: string, extension: string): string {
  return `${archive.replace(/\.bel$/, '')}.${extension}`
}

/**
 * Writes a file and returns its path. Without content, removes any older file, because an audit would use it.
 */
export async function writeBeside(
  path: string,
  content: Uint8Array | undefined,
): Promise<string | undefined> {
  if (content === undefined) await rm(path, { force: true }).catch(unwritable(path))
  else await replaceFile(path, content)
  return content && path
}
