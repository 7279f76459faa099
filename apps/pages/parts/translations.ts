/** Loads the translations of an election's texts from the server that serves the pages. */
import { readDescription, readTranslations } from '../../../client/index.ts'
import { setTranslations } from './original.ts'

/**
 * Counts the calls to `loadTranslations`, so that a late response for an election that is no longer shown can
 * be ignored.
 */
let reads = 0

/**
 * Loads the file that holds an election's translations, and returns `description` without the line that gives
 * the file's hash. If the file is missing or invalid, the page shows only the original texts.
 */
export async function loadTranslations(description: string): Promise<string> {
  const { text, file } = readDescription(description)
  const read = ++reads
  const found =
    file === undefined
      ? undefined
      : await fetch(`translations/${file}`)
          .then(async (response) => (response.ok ? new Uint8Array(await response.arrayBuffer()) : undefined))
          .catch(() => undefined)
  if (read === reads) setTranslations((found && file && readTranslations(found, file)) || {})
  return text
}
