/**
 * Serves the translations of election texts from `translations/` in the node's home directory. Each file is
 * named after its hash, which the node checks (`../web-host/broker.ts`).
 */
import { readTranslations } from '../../client/queries/translations.ts'
import type { Broker } from '../web-link/messages.ts'
import type { HttpHeaders } from './headers.ts'
import { MAX_SHARED_BYTES, TRANSLATION_MS } from './limits.ts'
import { ResponseCache } from './response-cache.ts'
import type { ReadyFile } from './static.ts'

/** Returns the file for a URL path, or undefined if the home has no such translation. */
export type LoadTranslation = (urlPath: string, siteHeaders: HttpHeaders) => Promise<ReadyFile | undefined>

export function createTranslationLoader(broker: Broker): LoadTranslation {
  // Visitors can invent hashes, so the node is asked only for those that it has listed.
  const lists = new ResponseCache<Set<string>>(TRANSLATION_MS, MAX_SHARED_BYTES, () => 0)
  const loadHashes = async (): Promise<Set<string>> =>
    new Set(new TextDecoder().decode(await broker({ kind: 'translations' })).split(' '))
  const cache = new ResponseCache<Uint8Array | undefined>(
    TRANSLATION_MS,
    MAX_SHARED_BYTES,
    (content) => content?.length ?? 0,
  )

  return async (urlPath, siteHeaders) => {
    const [, hash] = /^translations\/([0-9a-f]{64})\.json$/.exec(urlPath) ?? []
    if (hash === undefined || !(await lists.getOrLoad('', loadHashes)).has(hash)) return undefined

    const content = await cache.getOrLoad(hash, async () => {
      const bytes = await broker({ kind: 'translation', hash })
      return readTranslations(bytes, `${hash}.json`) && bytes
    })
    if (content === undefined) return undefined

    const headers = {
      ...siteHeaders,
      'content-type': 'application/json; charset=utf-8',
      'cache-control': 'max-age=3600',
    }
    return { name: urlPath, content, headers, etag: `W/"${hash.slice(0, 22)}"` }
  }
}
