/** Names and writes the files that belong beside an archive. */

import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { fromJson } from '../../../core/base/bytes.ts'
import { MAX_ELECTORATES } from '../../../core/ledger/limits.ts'
import { OfficeError } from '../base/error.ts'
import { readInput, replaceFile, unwritable } from '../base/files/read-write.ts'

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

/** Maximum size of a JSON file beside an archive, which has only ids, flags and a number. */
const MAX_JSON_BYTES = 1024

/**
 * Loads a JSON file beside an archive; undefined if there is none. Fails if `check` returns false. The error
 * asks to export the `whole` again.
 */
export async function loadJsonBeside<T>(
  path: string,
  whole: 'election' | 'poll',
  check: (fields: Readonly<Record<string, unknown>>) => T | false,
): Promise<T | undefined> {
  if (!existsSync(path)) return undefined
  const content = check(Object(fromJson(await readInput(path, MAX_JSON_BYTES))))
  if (content) return content
  throw new OfficeError(
    'rankings-invalid',
    `${path} is damaged or belongs to another archive; export the ${whole} again`,
  )
}

/** Whether a value is a possible number of electorates. */
export function isPollSize(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value > 1 && value <= MAX_ELECTORATES
}
