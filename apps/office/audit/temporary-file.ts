/**
 * Provides a temporary file for an archive that a command examines but does not keep. On most systems the
 * file is unlinked right after it is opened, so it disappears even if the process is killed.
 */

import { mkdtempDisposable, open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ArchiveSink } from '../../../client/archive/export.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { createSequentialFileWriter } from '../../../node/system/files/durable-writes.ts'
import { OfficeError } from '../base/error.ts'
import type { SharedFile } from './file-source.ts'

export interface TemporaryFile extends ArchiveSink {
  /** Returns the file in a form that all threads of this process can read. */
  readonly shared: () => SharedFile
}

/** Runs `use` with an empty file in the system's temporary directory, and removes the file afterwards. */
export async function withTemporaryFile<T>(use: (file: TemporaryFile) => Promise<T>): Promise<T> {
  const failed = (error: unknown): never => {
    const reason = reasonOf(error)
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR'
    throw new OfficeError(
      'file-unwritable',
      `the archive does not fit into ${tmpdir()} (${reason}); ` +
        `set the environment variable ${variable} to a directory with more space`,
    )
  }

  await using directory = await mkdtempDisposable(join(tmpdir(), 'psephos-')).catch(failed)
  await using file = await open(join(directory.path, 'archive.bel'), 'wx+', 0o600).catch(failed)
  // Windows cannot remove an open file. On Windows, this call fails and the file is removed at the end.
  await directory.remove().catch(ignoreError)
  const { length, ...sink } = createSequentialFileWriter(file, failed)
  return await use({ ...sink, shared: () => ({ path: 'the archive', file: file.fd, length: length() }) })
}
