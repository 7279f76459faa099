/**
 * Reads and writes the file with the trustees' factor proofs (`factor-proof.ts`) and any limit proofs, which is stored beside an
 * archive.
 */

import { existsSync } from 'node:fs'
import { readInput } from '../base/files/read-write.ts'
import { ARCHIVE_BYTES_MAX } from '../base/limits.ts'
import { pathBeside, writeBeside } from './sidecar-files.ts'

/** Returns the path for the proofs of an archive: `election.proofs` beside `election.bel`. */
export function proofsPath(archive: string): string {
  return pathBeside(archive, 'proofs')
}

/** Writes the proofs beside the archive. Returns the file's path; undefined if there are no proofs. */
export function writeProofs(archive: string, proofs: Uint8Array | undefined): Promise<string | undefined> {
  return writeBeside(proofsPath(archive), proofs)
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
  return named === undefined && !existsSync(path) ? undefined : readInput(path, ARCHIVE_BYTES_MAX)
}
