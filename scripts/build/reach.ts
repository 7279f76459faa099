/** Says what each program of a node must not contain. The build fails if one does. */
import type { NodeProgram } from '../../node/system/installation.ts'

/** The validator's share of the client: it verifies headers, for its checkpoint and for state sync. */
const CLIENT_FILES: readonly string[] = [
  'client/light/checkpoint-file.ts',
  'client/light/checkpoint.ts',
  'client/light/light-block.ts',
  'client/light/limits.ts',
  'client/light/verify-header.ts',
  'client/light/verify-skipping.ts',
  'client/limits.ts',
]

const NOT_BESIDE_KEYS = /^(?:apps|client|node\/(?:offline|web))\/|node_modules\/(?:fastify|acme-client)\//
const NOT_IN_WEB_PROCESS =
  /^(?:apps|node\/(?:keys|offline|web-host))\/|^storage\/(?:level-|file-database|chain-store|wal|last-signed)/

/** Returns the files that a program must not contain. Paths are relative to the project's root. */
export function findForbiddenFiles(program: NodeProgram, files: readonly string[]): readonly string[] {
  if (program === 'web' || program === 'confine') return files.filter((path) => NOT_IN_WEB_PROCESS.test(path))
  return files.filter((path) => NOT_BESIDE_KEYS.test(path) && !CLIENT_FILES.includes(path))
}
