/**
 * Reads and writes the file with the trustees' factor proofs (`factor-proof.ts`), which is stored beside an
 * archive.
 */
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { readInput, replaceFile, unwritable } from '../files.ts'

/**
 * Maximum size of a file of factor proofs. The audit has a stricter limit of its own, but the audit's code is
 * not loaded yet when the file is read.
 */
const PROOFS_BYTES_MAX: number = 1024 * 1024

/** Returns the path for the proofs of an archive: `election.proofs` beside `election.bel`. */
export function proofsPath(archive: string): string {
  return `${archive.replace(/\.bel$/, '')}.proofs`
}

/**
 * Writes the proofs into a file beside the archive, and returns the file's path. If there are no proofs,
 * removes any older proofs file, because an audit would use it.
 */
export async function writeProofs(
  archive: string,
  proofs: Uint8Array | undefined,
): Promise<string | undefined> {
  const path = proofsPath(archive)
  if (proofs === undefined) await rm(path, { force: true }).catch(unwritable(path))
  else await replaceFile(path, proofs)
  return proofs && path
}

/**
 * Reads the proofs from the path `named`, or by default from the file beside the archive. Returns undefined
 * if no path is given and the default file does not exist.
 */
export async function readProofs(
  archive: string,
  named: string | undefined,
): Promise<Uint8Array | undefined> {
  const path = named ?? proofsPath(archive)
  return named === undefined && !existsSync(path) ? undefined : readInput(path, PROOFS_BYTES_MAX)
}
