/**
 * Serves the translations of election texts from `translations/` in the node's home directory. Each file is
 * named after its hash. A file is served only if its content matches that hash, so visitors cannot read any
 * other files in the directory.
 */
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { readTranslations, TRANSLATIONS_BYTES_MAX } from '../../client/index.ts'
import type { HttpHeaders } from './headers.ts'
import type { ReadyFile } from './static.ts'

/** The name of the directory that holds the translations, both in a node's home and in the site's URLs. */
const TRANSLATIONS = 'translations'

/**
 * Caches the contents of the files whose hashes were checked, so that a visitor cannot make the server hash a
 * file again and again.
 */
const verifiedFiles = new Map<string, Uint8Array>()

/**
 * Returns the translation file for a URL path. Returns undefined if the file is missing or too large, or if
 * its hash does not match its name.
 */
export async function loadTranslationFile(
  home: string,
  urlPath: string,
  siteHeaders: HttpHeaders,
): Promise<ReadyFile | undefined> {
  const [, name] = /^translations\/([0-9a-f]{64}\.json)$/.exec(urlPath) ?? []
  if (name === undefined) return undefined

  const content = await readHashCheckedTranslation(join(home, TRANSLATIONS, name), name).catch(
    () => undefined,
  )
  if (content === undefined) return undefined

  const headers = {
    ...siteHeaders,
    'content-type': 'application/json; charset=utf-8',
    'cache-control': 'max-age=3600',
  }
  return { name: urlPath, content, headers, etag: `W/"${name.slice(0, 22)}"` }
}

async function readHashCheckedTranslation(path: string, name: string): Promise<Uint8Array | undefined> {
  if ((await stat(path)).size > TRANSLATIONS_BYTES_MAX) return undefined

  const content = verifiedFiles.get(path) ?? new Uint8Array(await readFile(path))
  if (!verifiedFiles.has(path) && readTranslations(content, name) === undefined) return undefined
  verifiedFiles.set(path, content)
  return content
}
