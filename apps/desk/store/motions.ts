/** Stores a meeting's `motions.json`. Because of its name, the file is deleted with the registers. */

import { existsSync } from 'node:fs'
import { toHex } from '../../../core/base/index.ts'
import { changeFile } from '../../office/base/index.ts'
import type { ElectionFolder } from './election.ts'
import { fileIn } from './files.ts'

function pathIn({ path }: ElectionFolder, roll?: Uint8Array): string {
  return fileIn(path, roll ? `register-motions-${toHex(roll)}.json` : 'register-motions.json')
}

/** Returns the path of the stored file for the accepted roll with this hash. */
export async function findMotions(folder: ElectionFolder, roll: Uint8Array): Promise<string | undefined> {
  for (const path of [pathIn(folder), pathIn(folder, roll)]) if (existsSync(path)) return path
  return undefined
}

/** Saves the file, for the accepted roll by default. The first one stays, so that its author cannot swap codes later. */
export async function saveMotions(folder: ElectionFolder, text: string, roll?: Uint8Array): Promise<void> {
  const path = pathIn(folder, roll)
  await changeFile(path, async () => (existsSync(path) ? undefined : text))
}
