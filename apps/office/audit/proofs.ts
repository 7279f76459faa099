/** Reads and writes the file of factor proofs beside an archive. */
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { readInput, replaceFile, unwritable } from '../files.ts'

/** Maximum size that is read. The audit has a lower limit of its own, but its code loads later. */
const PROOFS_BYTES_MAX: number = 1024 * 1024

/** Returns the path for the proofs of an archive: `election.proofs` beside `election.bel`. */
export function proofsPath(archive: string): string {
  return `${archive.replace(/\.bel$/, '')}.proofs`
}

/**
 * Writes the proofs beside an archive, and returns their path. If there are none, removes any older file at
 * that path, because an audit would use it.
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

/** Reads the file that is `named`, or else the one beside the archive. Undefined if there is neither. */
export async function readProofs(
  archive: string,
  named: string | undefined,
): Promise<Uint8Array | undefined> {
  const path = named ?? proofsPath(archive)
  return named === undefined && !existsSync(path) ? undefined : readInput(path, PROOFS_BYTES_MAX)
}
