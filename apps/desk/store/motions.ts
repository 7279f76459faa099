/** Stores a meeting's `motions.json`. Because of its name, the file is deleted with the registers. */

import { existsSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import type { ElectionFolder } from './election.ts'
import { fileIn } from './files.ts'
import { writeOnce } from './small-files.ts'

function pathIn({ path }: ElectionFolder, roll?: Uint8Array): string {
  return fileIn(path, roll ? `register-motions-${toHex(roll)}.json` : 'register-motions.json')
}

/** Returns the path of the stored file for the accepted roll with this hash. */
export function findMotions(folder: ElectionFolder, roll: Uint8Array): string | undefined {
  return [pathIn(folder), pathIn(folder, roll)].find(existsSync)
}

/** Saves the file, for the accepted roll by default. The first one stays, so that its author cannot swap codes later. */
export async function saveMotions(folder: ElectionFolder, text: string, roll?: Uint8Array): Promise<void> {
  await writeOnce(pathIn(folder, roll), text)
}
