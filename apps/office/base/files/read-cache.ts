/**
 * Caches the latest result that was computed from a set of files, because a page of the clerk's desk asks for
 * the same result repeatedly.
 */
import { stat } from 'node:fs/promises'
import { mapAsync } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { requireUnlocked } from './encryption.ts'

export interface ReadCache<T> {
  /**
   * Returns the result of `work`, which reads these files. Calls `work` again only if a file has changed, the
   * options differ, or the last call failed. A file that disappears or appears counts as changed.
   */
  read(files: readonly string[], work: () => Promise<T>, options?: unknown): Promise<T>
  forget(): void
}

const caches: Pick<ReadCache<unknown>, 'forget'>[] = []

/** Clears every cache, so that no decrypted content stays in memory. */
export function clearReadCaches(): void {
  for (const cache of caches) cache.forget()
}

export function createReadCache<T>(): ReadCache<T> {
  let last: { readonly version: string; readonly result: Promise<T> } | undefined
  const cache: ReadCache<T> = {
    read: async (files, work, options) => {
      for (const file of files) await requireUnlocked(file)

      const stats = await mapAsync(files, (file) => stat(file).catch(ignoreError))
      const states = stats.map((about) => about && [about.ino, about.size, about.mtimeMs])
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
  caches.push(cache)
  return cache
}
