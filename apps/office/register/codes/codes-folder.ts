/** Finds a folder for an election's voting codes. Each election needs its own. */
import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { mapAsync } from '../../../../core/base/lists.ts'
import { pathExists } from '../../../../node/home/home.ts'
import { requireFree } from '../../base/files/read-write.ts'
import { credentialsIn, registerIn } from './credentials-file.ts'
import { SPARE_CODES_FILE } from './spare-lines.ts'

/** Maximum number of bytes in which a register's seal is sought. It stands in the first voter's line. */
const HEAD_BYTES = 4096

/** The names of the files with secret codes. */
export const CODE_FILES: readonly string[] = ['credentials.csv', SPARE_CODES_FILE]

export function holdsSpareLetters(folder: string): Promise<boolean> {
  return pathExists(join(folder, SPARE_CODES_FILE))
}

/** Fails if the folder has codes already. */
export async function requireNoCodes(folder: string): Promise<void> {
  for (const path of await listCodeFiles(folder)) await requireFree(path)
}

/** Returns the folder to advise for an election, and whether it has that election's codes. No seal is verified. */
export async function codesFolder(
  id: string,
  usual = './letters',
): Promise<{ readonly folder: string; readonly hasCodes: boolean }> {
  for (let number = 1; ; number++) {
    const folder = number === 1 ? usual : `${usual}-${number}`
    if (!(await mapAsync(await listCodeFiles(folder), pathExists)).includes(true))
      return { folder, hasCodes: false }
    const head = await text(createReadStream(await registerIn(folder), { end: HEAD_BYTES })).catch(() => '')
    if (head.includes(`seal:${id}:`)) return { folder, hasCodes: true }
  }
}

async function listCodeFiles(folder: string): Promise<readonly string[]> {
  return [await credentialsIn(folder), await registerIn(folder), join(folder, 'roll.json')]
}
