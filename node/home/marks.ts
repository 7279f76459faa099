/** Marks a home whose validator may not sign: `data/restored` until it has recovered, `data/key-in-use` until a repair. */
import { utf8 } from '../../core/base/bytes.ts'
import { systemFiles } from '../../storage/files.ts'
import type { DurableFiles } from '../../storage/types.ts'
import { NodeError } from '../system/error.ts'
import { type DataPaths, pathExists } from './home.ts'

/** Durably marks a home as restored. Its node then looks out for a twin again, so it may start. */
export async function markHomeRestored(
  paths: DataPaths,
  text: string,
  files: DurableFiles = systemFiles,
): Promise<void> {
  await files.prepare(paths.restored)
  await files.replace(paths.restored, utf8(`${text}\n`))
  await files.remove(paths.keyInUse)
}

export function isHomeMarkedRestored({ restored }: DataPaths): Promise<boolean> {
  return pathExists(restored)
}

/**
 * Removes the file that marks a home as restored. Call it only when the WAL and the last-signed record
 * are on disk.
 */
export async function unmarkHomeRestored(paths: DataPaths, files: DurableFiles = systemFiles): Promise<void> {
  await files.remove(paths.restored)
}

/** Creates the error that stops a validator with a twin. `toAdvisedError` adds the command that comes next. */
export function createTwinError(finding: string): NodeError {
  const advice = 'If a copy of this home runs on another machine, keep only one of them for good'
  return new NodeError('key-in-use', `${finding}. ${advice}`)
}
