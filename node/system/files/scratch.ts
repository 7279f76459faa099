/**
 * Holds the input of a long job in a file, so that a node's memory does not grow with it. The file is not
 * encrypted, so the input must be public.
 */
import { readSync } from 'node:fs'
import { open, rm, writeFile } from 'node:fs/promises'
import { concatAll } from '../../../core/base/bytes.ts'
import type { StoredBytes } from '../../../core/election/mixnet/record-list.ts'

/** Joins the parts, and keeps them until `use` has settled. */
export type ScratchSpace = <T>(
  parts: AsyncIterable<Uint8Array>,
  use: (joined: StoredBytes) => Promise<T>,
) => Promise<T>

export const withMemoryScratch: ScratchSpace = async (parts, use) =>
  use(concatAll(await Array.fromAsync(parts)))

/** Serves one call at a time. The file loses its name at once, so a crash leaves no data behind. */
export function createFileScratchSpace(path: string): ScratchSpace {
  return async (parts, use) => {
    await using file = await open(path, 'w+', 0o600)
    await rm(path)
    await writeFile(file, parts)
    return await use(new ScratchFile(file.fd, (await file.stat()).size))
  }
}

/** Restores the bytes of a {@link ScratchSpace} on another thread, where a file arrives without its method. */
export function reviveScratchBytes(sent: StoredBytes): StoredBytes {
  return sent instanceof Uint8Array ? sent : new ScratchFile((sent as ScratchFile).descriptor, sent.length)
}

class ScratchFile implements StoredBytes {
  readonly descriptor: number
  readonly length: number

  constructor(descriptor: number, length: number) {
    this.descriptor = descriptor
    this.length = length
  }

  subarray(from: number, to: number): Uint8Array {
    const bytes = new Uint8Array(to - from)
    const read = readSync(this.descriptor, bytes, 0, bytes.length, from)
    if (read < bytes.length) throw new Error(`a scratch file gave ${read} of ${bytes.length} bytes`)
    return bytes
  }
}
