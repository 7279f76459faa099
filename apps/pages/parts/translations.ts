/** Loads the translations of an election's texts, which are served beside the pages. */
import { readDescription, readTranslations } from '../../../client/index.ts'
import { setTranslations } from './original.ts'

/**
 * Numbers the calls of `loadTranslations`, so that a slow response for a previously shown election is
 * ignored.
 */
let reads = 0

/**
 * Loads an election's file of translations. A line in the election's description names the file by its hash.
 * Returns the description without that line. If the file is missing or wrong, the page shows only the
 * original texts.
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
