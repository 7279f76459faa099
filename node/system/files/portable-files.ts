/**
 * Implements the `DurableFiles` interface for practice networks, with the operations that also work on
 * Windows. A power cut there can undo the last replacement of a file, which a real validator must not risk.
 */

import { rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { createPrivateDirectory, systemFiles } from '../../../storage/files.ts'
import type { DurableFiles } from '../../../storage/types.ts'
import { replaceFileAtomically } from './durable-writes.ts'

export const portableFiles: DurableFiles = {
  ...systemFiles,
  prepare: (path) => createPrivateDirectory(dirname(path)),
  replace: (path, bytes) => replaceFileAtomically(path, bytes, 0o600),
  remove: (path) => rm(path, { force: true }),
}
