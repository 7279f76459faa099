/** Hashes the desk's roll files. */

import { statSync } from 'node:fs'
import { readText } from '../../office/base/files/read-write.ts'
import { ROLL_BYTES_MAX } from '../../office/base/limits.ts'
import { formHash } from '../../office/register/codes/roll-forms.ts'

const hashes = new Map<string, { readonly version: string; readonly hash: string }>()

/**
 * Returns the hash of a roll file. A roll has two possible hashes, because a weight of 1 can be written out
 * or omitted. If one of the two equals `accepted`, that hash is returned. The result is cached until the file
 * is replaced.
 */
export async function rollHash(path: string, accepted?: string): Promise<string> {
  const { ino, mtimeMs } = statSync(path)
  const version = `${ino} ${mtimeMs}`
  const key = `${accepted} ${path}`
  const known = hashes.get(key)
  if (known?.version === version) return known.hash

  const hash = formHash(await readText(path, ROLL_BYTES_MAX), accepted)
  hashes.set(key, { version, hash })
  return hash
}
