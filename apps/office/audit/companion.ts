/** Reads and writes the file with an election's companion, which is stored beside the archive. */
import { existsSync, statSync } from 'node:fs'
import type { CheckedCompanion } from '../../../client/archive/companion.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { MAX_COMPANION_BYTES } from '../../../core/election/rules/limits.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { readInput } from '../base/files/read-write.ts'
import { pathBeside, writeBeside } from './sidecar-files.ts'

/** Returns the path for the companion of an archive: `election.companion` beside `election.bel`. */
export function companionPath(archive: string): string {
  return pathBeside(archive, 'companion')
}

/**
 * Writes an election's companion beside its archive. Returns the path; undefined if there is no companion.
 */
export function writeCompanion(archive: string, { companion }: ElectionRecord): Promise<string | undefined> {
  return writeBeside(companionPath(archive), companion === undefined ? undefined : utf8(companion))
}

/**
 * Reads the companion's file beside an archive; undefined if there is none. Returns no bytes if the file is
 * too large, so that it counts as a wrong companion and does not stop the audit.
 */
export async function readCompanion(archive: string): Promise<Uint8Array | undefined> {
  const path = companionPath(archive)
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
