/**
 * Keeps the start cache (`core/ledger/loading/start-cache.ts`) in a file beside the database. The cache only
 * saves time, so errors are ignored, and backups leave the file out.
 */
import {
  buildStartCache,
  decodeStartCache,
  encodeStartCache,
  MAX_START_CACHE_BYTES,
  type StartCacheItem,
} from '../../core/ledger/loading/start-cache.ts'
import type { State } from '../../core/ledger/state/state.ts'
import type { DurableFiles } from '../../storage/types.ts'
import { MIN_UNCACHED_ELECTIONS } from './limits.ts'

export interface StartCacheFile {
  load(): Promise<readonly StartCacheItem[]>
  /** Writes the file anew, if it lacks many of the state's evicted elections. */
  update(state: State): Promise<void>
}

export function createStartCacheFile(
  path: string,
  files: Pick<DurableFiles, 'read' | 'replace'>,
): StartCacheFile {
  let saved = new Set<StartCacheItem>()
  return {
    load: async () => {
      const bytes = await files.read(path, MAX_START_CACHE_BYTES).catch(() => undefined)
      const decoded = bytes && decodeStartCache(bytes)
      saved = new Set(decoded?.ok ? decoded.value : [])
      return [...saved]
    },
    update: async (state) => {
      const items = buildStartCache(state)
      if (items.filter((item) => !saved.has(item)).length < MIN_UNCACHED_ELECTIONS) return
      saved = new Set(items)
      await files.replace(path, encodeStartCache(items)).catch(() => undefined)
    },
  }
}
