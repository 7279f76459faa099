import { NodeError } from './error.ts'

/** Loads `node:ffi`. Throws if Node.js was built without it, or runs with `--no-experimental-ffi`. */
export function loadFfi(): typeof import('node:ffi') {
  const ffi = process.getBuiltinModule('node:ffi')
  if (ffi !== undefined) return ffi
  throw new NodeError(
    'unsupported-platform',
    'this Node.js lacks the module node:ffi. Use the official build, without --no-experimental-ffi',
  )
}
