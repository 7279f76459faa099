/**
 * Loads the translations of an election's texts from its companion, or from the server that serves the pages.
 */

import { withoutTelephone } from '../../../client/queries/telephone.ts'
import { readDescription, readTranslations, type Translations } from '../../../client/queries/translations.ts'
import { setTranslations } from './original.ts'

/**
 * Counts the calls to `loadTranslations`, so that a late response for an election that is no longer shown can
 * be ignored.
 */
let reads = 0

/**
 * Makes the page use an election's translations, and returns the text of its description. `carried` are the
 * translations in the election's companion. Without them, the description may name a file. If that file is
 * missing or invalid, the page shows only the original texts. `telephone` was taken from the description.
 */
export async function loadTranslations(
  description: string,
  carried?: Translations,
  telephone?: string,
): Promise<string> {
  const { text, file } = readDescription(description)
  const read = ++reads
  const translations = carried ?? (file === undefined ? undefined : await fetchTranslations(file))
  if (read === reads) setTranslations(withoutTelephone(translations ?? {}, text, telephone))
  return text
}

async function fetchTranslations(file: string): Promise<Translations | undefined> {
  try {
    const response = await fetch(`translations/${file}`)
    return response.ok ? readTranslations(new Uint8Array(await response.arrayBuffer()), file) : undefined
  } catch {
    return undefined
  }
}
