/**
 * Implements the `DurableFiles` interface for practice networks, with the operations that also work on
 * Windows. A power cut there can undo the last replacement of a file, which a real validator must not risk.
 */
import { mkdir, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { type DurableFiles, systemFiles } from '../../../storage/index.ts'
import { replaceFileAtomically } from './durable-writes.ts'

export const portableFiles: DurableFiles = {
  ...systemFiles,
  prepare: async (path) => void (await mkdir(dirname(path), { recursive: true, mode: 0o700 })),
  replace: (path, bytes) => replaceFileAtomically(path, bytes, 0o600),
  remove: (path) => rm(path, { force: true }),
}
