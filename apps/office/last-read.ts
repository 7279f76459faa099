/**
 * Caches the latest result that was computed from a set of files, because a page of the clerk's desk asks for
 * the same result repeatedly.
 */
import { stat } from 'node:fs/promises'

export interface LastRead<T> {
  /**
   * Returns the result of `work`, which reads these files. Calls `work` again only if a file has changed, the
   * options differ, or the last call failed. A file that disappears or appears counts as changed.
   */
  read(files: readonly string[], work: () => Promise<T>, options?: unknown): Promise<T>
  forget(): void
}

export function lastRead<T>(): LastRead<T> {
  let last: { readonly version: string; readonly result: Promise<T> } | undefined
  return {
    read: async (files, work, options) => {
      const found = await Promise.all(files.map((file) => stat(file).catch(() => undefined)))
      const states = found.map((one) => one && [one.ino, one.size, one.mtimeMs])
      const version = JSON.stringify([files, states, options])
      if (last?.version !== version) last = { version, result: work() }
      const current = last
      return current.result.catch((error: unknown) => {
        if (last === current) last = undefined
        throw error
      })
    },
    forget: () => {
      last = undefined
    },
  }
}
