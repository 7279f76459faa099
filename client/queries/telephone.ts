/**
 * The telephone number of an election's office. It is the last line of the description's text, so that every
 * program shows it. The translations of the description have that line, too.
 */
import { readDescription, type Translations } from './translations.ts'

const LINE = /(?:^|\n\n)Tel\. (\+?(?:[ ()./-]{0,3}\d){6,20})$/

export function withTelephone(text: string, telephone: string): string {
  return `${text && `${text}\n\n`}Tel. ${telephone}`
}

/** Takes the telephone number out of a description, if it has one. */
export function splitTelephone(description: string): {
  readonly description: string
  readonly telephone?: string
} {
  const { text } = readDescription(description)
  const line = LINE.exec(text)
  const before = text.slice(0, line?.index)
  // Removing the line must not uncover a translation file that the registrars were not told about.
  if (line === null || readDescription(before).text !== before) return { description }
  return { description: before + description.slice(text.length), telephone: line[1]! }
}

/** Returns translations that fit `text`, a description from which this telephone number was taken. */
export function withoutTelephone(translations: Translations, text: string, telephone?: string): Translations {
  if (telephone === undefined) return translations
  const languages = Object.entries(translations).map(([language, pairs]) => {
    const { [text]: _, [withTelephone(text, telephone)]: translated, ...others } = pairs
    return [language, { ...others, ...(translated && { [text]: splitTelephone(translated).description }) }]
  })
  return Object.fromEntries(languages)
}
