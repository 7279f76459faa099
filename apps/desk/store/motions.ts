/** Stores a meeting's `motions.json`. Because of its name, the file is deleted with the registers. */

import { join } from 'node:path'
import { exists } from '../../../node/home/home.ts'
import { makePrivateDirectory, readText, replaceFile } from '../../office/files.ts'
import { MOTIONS_BYTES_MAX } from '../../office/meeting/limits.ts'
import type { ElectionFolder } from './election.ts'

function pathIn({ path }: ElectionFolder): string {
  return join(path, 'register-motions.json')
}

export function hasMotions(folder: ElectionFolder): Promise<boolean> {
  return exists(pathIn(folder))
}

export function loadMotions(folder: ElectionFolder): Promise<string> {
  return readText(pathIn(folder), MOTIONS_BYTES_MAX)
}

/** Saves the file. The first one stays, so that its author cannot swap codes later. */
export async function saveMotions(folder: ElectionFolder, text: string): Promise<void> {
  if (await hasMotions(folder)) return
  await makePrivateDirectory(folder.path)
  await replaceFile(pathIn(folder), text, 0o600)
}
