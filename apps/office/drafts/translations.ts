/**
 * Handles the translations in a draft file. For each language, the file maps original texts to translated
 * ones. A hash of the translations is added to the draft's description (see
 * `client/questions/translations.ts`).
 */

import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as z from 'zod'
import { certifyTranslations, TRANSLATIONS_BYTES_MAX, type Translations } from '../../../client/index.ts'
import { ok, type Refusal, type Result, refuse } from '../../../core/base/index.ts'
import type { AnyQuestion } from '../../../core/election/index.ts'
import { replaceFile } from '../../../node/file-system.ts'

/** The schema of the field `translations`. */
export const TRANSLATIONS_FIELD: z.ZodType<Translations | undefined> = z
  .record(z.string(), z.record(z.string(), z.string()))
  .optional()

/** The texts of an election that voters read. */
export interface Texts {
  readonly name: string
  readonly description: string
  readonly questions: readonly AnyQuestion[]
}

/**
 * Returns the description with the hash of the translations added. Refuses translations of texts that the
 * election does not have.
 */
export function certifiedDescription(
  { name, description, questions }: Texts,
  translations: Translations | undefined,
): Result<string, Refusal<'draft-invalid'>> {
  if (translations === undefined) return ok(description)
  const texts = new Set([
    name,
    description,
    ...questions.flatMap(({ question, answers }) => [question, ...answers.flat()]),
  ])
  for (const [language, translated] of Object.entries(translations)) {
    if (!isLanguage(language))
      return refuse(
        'draft-invalid',
        `"translations": "${language}" is no language; write one as de, fr or pt-BR`,
      )
    for (const [original, text] of Object.entries(translated)) {
      if (!texts.has(original))
        return refuse(
          'draft-invalid',
          `"translations.${language}": the election has no text "${original}"; ` +
            'write the original exactly as it stands in the draft',
        )
      if (text.trim() === '')
        return refuse(
          'draft-invalid',
          `"translations.${language}": the translation of "${original}" is empty`,
        )
    }
  }
  const certified = certifyTranslations(description, translations)
  if (certified.file.length > TRANSLATIONS_BYTES_MAX)
    return refuse('draft-invalid', `"translations" has more than ${TRANSLATIONS_BYTES_MAX / 1024} kB`)
  return ok(certified.description)
}

function isLanguage(tag: string): boolean {
  try {
    return /^[a-z]{2,3}(?:-|$)/.test(tag) && new Intl.Locale(tag).toString() === tag
  } catch {
    return false
  }
}

/**
 * Writes the translations of a draft file into a node's home, so that the node serves them with its pages.
 * Returns the path; undefined if the draft has no translations.
 */
export async function saveTranslations(json: unknown, home: string): Promise<string | undefined> {
  const parsed = z.looseObject({ translations: TRANSLATIONS_FIELD }).safeParse(json)
  const translations = parsed.success ? parsed.data.translations : undefined
  if (translations === undefined) return undefined
  const { file, name } = certifyTranslations('', translations)
  const directory = join(home, 'translations')
  await mkdir(directory, { recursive: true })
  const path = join(directory, name)
  await replaceFile(path, file, 0o644)
  return path
}
