/**
 * Translations of elections' texts, which lie in `translations/` of the node's home. Their names are their
 * hashes, so nothing else can be read there.
 */
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { readTranslations, TRANSLATIONS_BYTES_MAX } from '../../client/index.ts'
import type { Headers } from './headers.ts'
import type { ReadyFile } from './static.ts'

/** The directory with the files, in a node's home and beside the pages. */
export const TRANSLATIONS = 'translations'

/** The files that fit their names, so that a visitor cannot have them hashed again and again. */
const verified = new Map<string, Uint8Array>()

/**
 * Returns the file at a path below the address of the pages; undefined if it is no translation, or another
 * one than its name says.
 */
export async function translationsAt(
  home: string,
  path: string,
  headers: Headers,
): Promise<ReadyFile | undefined> {
  const [, name] = /^translations\/([0-9a-f]{64}\.json)$/.exec(path) ?? []
  if (name === undefined) return undefined
  const place = join(home, TRANSLATIONS, name)
  try {
    if ((await stat(place)).size > TRANSLATIONS_BYTES_MAX) return undefined
    const content = verified.get(place) ?? new Uint8Array(await readFile(place))
    if (!verified.has(place) && readTranslations(content, name) === undefined) return undefined
    verified.set(place, content)
    const type = { 'content-type': 'application/json; charset=utf-8', 'cache-control': 'max-age=3600' }
    return { name: path, content, headers: { ...headers, ...type }, etag: `W/"${name.slice(0, 22)}"` }
  } catch {
    return undefined
  }
}
