/** Reads and writes the files that belong beside an archive, such as the trustees' proofs and the companion. */

import { existsSync, statSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import type { CheckedCompanion } from '../../../client/archive/companion.ts'
import type { AuditFiles } from '../../../core/election/audit/limits.ts'
import { MAX_COMPANION_BYTES } from '../../../core/election/rules/limits.ts'
import { readInput, replaceFile, unwritable } from '../base/files/read-write.ts'
import { ARCHIVE_BYTES_MAX } from '../base/limits.ts'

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

/** Writes the proofs and the companion beside an archive. Returns the paths of those that exist. */
export async function writeAuditFiles(
  archive: string,
  { proofs, companion }: AuditFiles,
): Promise<Readonly<Record<'proofs' | 'companion', string | undefined>>> {
  return {
    proofs: await writeBeside(pathBeside(archive, 'proofs'), proofs),
    companion: await writeBeside(pathBeside(archive, 'companion'), companion),
  }
}

/**
 * Reads the proofs from the path `named`, or by default from the file beside the archive. Returns undefined
 * if no path is given and the default file does not exist.
 */
export async function readProofs(
  archive: string,
  named: string | undefined,
): Promise<Uint8Array | undefined> {
  const path = named ?? pathBeside(archive, 'proofs')
  return named === undefined && !existsSync(path) ? undefined : readInput(path, ARCHIVE_BYTES_MAX)
}

/**
 * Reads the companion's file beside an archive; undefined if there is none. Returns no bytes if the file is
 * too large, so that it counts as a wrong companion and does not stop the audit.
 */
export async function readCompanion(archive: string): Promise<Uint8Array | undefined> {
  const path = pathBeside(archive, 'companion')
  if (!existsSync(path)) return undefined
  const about = statSync(path)
  if (!about.isFile() || about.size > MAX_COMPANION_BYTES) return new Uint8Array()
  return readInput(path, MAX_COMPANION_BYTES)
}

/** Says why an archive's rules are unknown, and what to do; undefined if they are known. */
export function companionNote(status: CheckedCompanion['status']): string | undefined {
  if (status === 'none' || status === 'found') return undefined
  const fault = status === 'missing' ? 'is missing' : 'is damaged or belongs to another election'
  return (
    `No winner is named, and no limit of a budget is checked, because the election's companion, which holds any rules, ${fault}. ` +
    'An export writes it as NAME.companion beside NAME.bel; keep both files together.'
  )
}
