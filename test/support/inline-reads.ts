/**
 * A plugin of mocha that lets the desk's integration tests read files on the main thread. A page looks at about
 * sixty small files, and the trips to Node.js' thread pool take a fifth of such a test's processor time. Each
 * call still waits for a turn of the event loop, so tasks interleave. Writes, and all other tests, use the pool.
 */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'

const FOLDER = join(import.meta.dirname, '../integration/desk')

const { open, readdir, stat } = fs.promises
// Tests can mock the global function.
const { setImmediate: later } = globalThis

/** Makes a function asynchronous. */
function inline<Given extends unknown[], T>(work: (...given: Given) => T): (...given: Given) => Promise<T> {
  return async (...given) => {
    await new Promise((resolve) => later(resolve))
    return work(...given)
  }
}

/** Opens a file like `open`. The handle for reading a regular file has only `stat`, `read` and `close`. */
async function openInline(path: string, flags?: string, mode?: number): Promise<object> {
  const about = flags === 'r' ? await inline(() => fs.statSync(path))().catch(() => undefined) : undefined
  // Pipes can block, and the product reads them and empty files as streams.
  if (about === undefined || !about.isFile() || about.size === 0) return open(path, flags, mode)

  const descriptor = fs.openSync(path, 'r')
  let isOpen = true
  return {
    stat: async (options?: fs.StatOptions) => fs.fstatSync(descriptor, options),
    read: async (buffer: Uint8Array, offset: number, length: number, position: number | null = null) => ({
      buffer,
      bytesRead: fs.readSync(descriptor, buffer, offset, length, position),
    }),
    close: async () => {
      if (isOpen) fs.closeSync(descriptor)
      isOpen = false
    },
  }
}

const POOLED = { open, readdir, stat }
const INLINE = { open: openInline, readdir: inline(fs.readdirSync), stat: inline(fs.statSync) }
let isInline = false

export const mochaHooks: Mocha.RootHookObject = {
  beforeEach(this: Mocha.Context): void {
    const isDesk = this.currentTest?.file?.startsWith(FOLDER) === true
    if (isDesk === isInline) return
    isInline = isDesk
    Object.assign(fs.promises, isInline ? INLINE : POOLED)
    syncBuiltinESMExports()
  },
}
