/** Loads the translations of an election's texts, which lie beside the pages. */
import { readDescription, readTranslations } from '../../../client/index.ts'
import { learn } from './original.ts'

/** How many elections the page has begun to read. The file of an earlier one can arrive late. */
let reads = 0

/**
 * Learns the translations that a description certifies, and returns the description without their line.
 * Without the right file, the page shows originals.
 */
export async function learnTranslations(description: string): Promise<string> {
  const { text, file } = readDescription(description)
  const read = ++reads
  const found =
    file === undefined
      ? undefined
      : await fetch(`translations/${file}`)
          .then(async (response) => (response.ok ? new Uint8Array(await response.arrayBuffer()) : undefined))
          .catch(() => undefined)
  if (read === reads) learn((found && file && readTranslations(found, file)) || {})
  return text
}
