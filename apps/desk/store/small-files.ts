/**
 * A page looks at dozens of small files. Each step of an asynchronous read passes through Node.js' thread pool,
 * which costs far more than the step itself. So the desk reads small files synchronously, and uses `existsSync`.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { changeFile } from '../../office/base/files/change-file.ts'
import { decryptStored } from '../../office/base/files/encryption.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { SMALL_FILE_BYTES_MAX } from '../limits.ts'

/** Reads a file of the desk's folder like {@link readInput}, but sooner if it is small. */
export async function readDeskFile(path: string, bytesMax: number): Promise<Uint8Array> {
  const bytes = readIfSmall(path, Math.min(bytesMax, SMALL_FILE_BYTES_MAX))
  return bytes ? decryptStored(path, bytes) : readInput(path, bytesMax)
}

/** Lists the names in a folder of the desk that has few files; none if it cannot be read. */
export function listDeskFolder(path: string): readonly string[] {
  try {
    return readdirSync(path)
  } catch {
    return []
  }
}

/** Returns a path if its file exists. */
export function ifExists(path: string | undefined): string | undefined {
  return path && existsSync(path) ? path : undefined
}

/** Writes a file, unless it exists. */
export async function writeOnce(path: string, content: Uint8Array | string): Promise<void> {
  await changeFile(path, async () => (existsSync(path) ? undefined : content))
}

function readIfSmall(path: string, bytesMax: number): Uint8Array | undefined {
  try {
    const stats = statSync(path)
    if (!stats.isFile() || stats.size > bytesMax) return undefined
    const bytes = readFileSync(path)
    // Another process can have replaced the file in between.
    return bytes.length > bytesMax ? undefined : new Uint8Array(bytes)
  } catch {
    // `readInput` tries again, and explains the failure.
    return undefined
  }
}
