/**
 * A disk that a test can fill: a small file system in memory or, where this user may not mount one, a limit
 * on the size of files that a process writes.
 */
import { execFile } from 'node:child_process'
import { appendFile, cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'

const call = promisify(execFile)

/** All files of a desk take less. */
const DISK_KB = 2048

export interface FullDisk {
  readonly kind: 'file system' | 'limit on files'
  fill(): Promise<void>
  empty(): Promise<void>
  close(): Promise<void>
}

/**
 * Puts a folder on a small disk. `pid` returns the writing process, which must open its files by their paths.
 */
export async function aFullDisk(folder: string, pid: () => number): Promise<FullDisk> {
  const copy = await mkdtemp(join(tmpdir(), 'psephos-test-disk-'))
  await cp(folder, copy, { recursive: true })
  try {
    await call('mount', ['-t', 'tmpfs', '-o', `size=${DISK_KB}k,mode=700`, 'none', folder])
  } catch {
    return limited(pid)
  } finally {
    await cp(copy, folder, { recursive: true })
    await rm(copy, { recursive: true })
  }
  const filler = join(folder, '.filler')
  return {
    kind: 'file system',
    fill: async () => {
      const isRoom = (): Promise<boolean> =>
        appendFile(filler, Buffer.alloc(4096)).then(
          () => true,
          () => false,
        )
      while (await isRoom());
    },
    empty: () => rm(filler),
    close: async () => void (await call('umount', [folder])),
  }
}

/** A write beyond the limit fails like one on a full disk, with another code (EFBIG). */
function limited(pid: () => number): FullDisk {
  const limit = async (size: string): Promise<void> =>
    void (await call('prlimit', ['--pid', String(pid()), `--fsize=${size}:`]))
  return {
    kind: 'limit on files',
    fill: () => limit('0'),
    empty: () => limit('unlimited'),
    close: async () => {},
  }
}
