/** Reads and writes the file of factor proofs beside an archive. */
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
 * Writes the proofs beside an archive, and returns their path. If there are no proofs, removes any older file
 * of proofs, because an audit would use it.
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
 * Reads the proofs from the path `named`, or else from beside the archive. Undefined if no path is named and
 * no file is there.
 */
export async function readProofs(
  archive: string,
  named: string | undefined,
): Promise<Uint8Array | undefined> {
  const path = named ?? proofsPath(archive)
  return named === undefined && !existsSync(path) ? undefined : readInput(path, PROOFS_BYTES_MAX)
}
