/**
 * Writes and reads the translations that are not in an election's companion: those of networks before
 * protocol version 4, and very large ones. They are in a file that is served beside the web pages as
 * `translations/HASH.json`. A line at the end of the election's certified description contains the file's
 * hash, so the pages can refuse any other file.
 */
import { fromJson, utf8 } from '../../core/base/bytes.ts'
import { sha256Hex } from '../../core/base/sha256.ts'
import { isObject } from '../../core/base/unknown.ts'
import { TRANSLATIONS_BYTES_MAX } from '../../core/election/limits.ts'
import { splitDescription, type Translations } from '../../core/election/rules/companion.ts'

export type { Translations }

const LINE = /(?:^|\n)Translations: ([0-9a-f]{64})\s*$/

/** Encodes translations as a file, and appends the file's hash to the election's description. */
export function certifyTranslations(
  description: string,
  translations: Translations,
): { readonly description: string; readonly file: Uint8Array; readonly name: string } {
  const file = utf8(`${JSON.stringify(translations, null, 1)}\n`)
  const hash = sha256Hex(file)
  return { description: `${description}\n\nTranslations: ${hash}`.trimStart(), file, name: `${hash}.json` }
}

/**
 * Splits a description into its human-readable text and, if there is one, the name of its translation file.
 * The text has neither the line that names this file nor the line that names a companion.
 */
export function readDescription(description: string): { readonly text: string; readonly file?: string } {
  // Remove repeated lines, too. Otherwise a caller that has removed one already could find a translation file
  // that the registrars were not told about.
  const { text, hash } = splitDescription(description)
  if (hash !== undefined) return readDescription(text)

  const line = LINE.exec(description)
  if (line === null) return { text: description }

  // Trim trailing line breaks in a loop, because a regular expression for them would take quadratic time.
  let end = line.index
  while (description[end - 1] === '\n') end--
  return { text: description.slice(0, end), file: `${line[1]}.json` }
}

/**
 * Parses a translation file. Undefined if the file is too large or malformed, or if its hash does not match
 * its name.
 */
export function readTranslations(file: Uint8Array, name: string): Translations | undefined {
  if (file.length > TRANSLATIONS_BYTES_MAX || `${sha256Hex(file)}.json` !== name) return undefined
  const value = fromJson(file)
  return isTranslations(value) ? value : undefined
}

function isTranslations(value: unknown): value is Translations {
  const isTableOf = (table: unknown, isEntry: (entry: unknown) => boolean): boolean =>
    isObject(table) && !Array.isArray(table) && Object.values(table).every(isEntry)
  return isTableOf(value, (texts) => isTableOf(texts, (text) => typeof text === 'string'))
}
