/**
 * Reads a tar to its end, for tests that need either all files or a refusal. The product reads file by file.
 */
import { type CodedError, ok, type Result } from '../../../core/base/result.ts'
import { sourceOf, type TarLimits, tarFiles } from '../../../core/election/archive/read-tar.ts'
import type { TarFile } from '../../../core/election/archive/tar.ts'

/**
 * Returns the files in order and their common time, or the reason why `encodeTar` could not have written
 * these bytes.
 */
export function decodeTar(
  bytes: Uint8Array,
  limits?: TarLimits,
): Result<{ readonly time: number; readonly files: readonly TarFile[] }, CodedError<'archive-malformed'>> {
  const files: TarFile[] = []
  let time = 0
  for (const file of tarFiles(sourceOf(bytes), limits)) {
    if (!file.ok) return file
    files.push(file.value)
    time = file.value.time
  }
  return ok({ time, files })
}
