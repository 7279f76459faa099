/**
 * Implements the `DurableFiles` interface in memory, for tests that read, corrupt and copy files. Every write
 * counts as durable immediately.
 */
import { assert } from '../core/base/assert.ts'
import { StorageError } from './errors.ts'
import type { DurableFiles } from './types.ts'

/** Creates an empty set of files in memory. */
export function createMemoryFiles(): DurableFiles {
  const files = new Map<string, Uint8Array>()
  const requireFile = (path: string): Uint8Array => {
    const bytes = files.get(path)
    if (bytes === undefined) throw Object.assign(new Error(`${path}: no such file`), { code: 'ENOENT' })
    return bytes
  }

  return {
    read: async (path, maxBytes) => {
      const bytes = files.get(path)
      if (bytes !== undefined && bytes.length > maxBytes)
        throw new StorageError('damaged', `${path}: more than ${maxBytes} bytes`)
      return bytes?.slice()
    },
    prepare: async () => {},
    replace: async (path, bytes) => void files.set(path, bytes.slice()),
    remove: async (path) => void files.delete(path),
    open: async (path) => {
      requireFile(path)
      let isOpen = true
      const changeFile = (change: (bytes: Uint8Array) => Uint8Array): void => {
        assert(isOpen, 'a file is changed while it is open')
        files.set(path, change(requireFile(path)))
      }

      return {
        write: async (bytes, position) =>
          changeFile((before) => {
            const after = copyBytesResized(before, Math.max(before.length, position + bytes.length))
            after.set(bytes, position)
            return after
          }),
        truncate: async (length) => changeFile((before) => copyBytesResized(before, length)),
        sync: async () => {},
        close: async () => {
          isOpen = false
        },
      }
    },
  }
}

function copyBytesResized(bytes: Uint8Array, length: number): Uint8Array {
  const copy = new Uint8Array(length)
  copy.set(bytes.subarray(0, length))
  return copy
}
