/**
 * Attaches rules, provisions, translations and the time zone to a draft. They
 * form the draft's companion. Translations that no companion can carry go into a file
 * (`client/queries/translations.ts`).
 */

import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type * as z from 'zod'
import { splitTelephone, withTelephone } from '../../../../client/queries/telephone.ts'
import { certifyTranslations, type Translations } from '../../../../client/queries/translations.ts'
import { hasFields } from '../../../../core/base/collections.ts'
import { collect } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { TRANSLATIONS_BYTES_MAX } from '../../../../core/election/limits.ts'
import type { AnyQuestion } from '../../../../core/election/question-types.ts'
import { listQuestionTexts } from '../../../../core/election/rules/budget-question.ts'
import {
  type Companion,
  encodeCompanion,
  withCompanionLine,
} from '../../../../core/election/rules/companion.ts'
import { checkDraft } from '../../../../core/ledger/drafts/draft.ts'
import { type AccompaniedDraft, lacksCompanion } from '../../../../core/ledger/record/companion.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { replaceFileAtomically } from '../../../../node/system/files/durable-writes.ts'
import { say } from '../../base/diagnostics/message.ts'
import { catchRejection, orReject } from '../../base/diagnostics/rejection.ts'
import { type DraftField, draftFault, rejectDraft } from './draft-field.ts'
import { ELECTION } from './schema.ts'
import { plainDigits } from './shares.ts'

/** The fields of a draft file from which its description and its translations are published. */
export const DESCRIBED = ELECTION.pick({ description: true, telephone: true, translations: true }).strip()
type Described = z.infer<typeof DESCRIBED>

/** Returns a telephone number as it is published; undefined if the text is none. */
function normaliseTelephone(text: string): string | undefined {
  const plain = plainDigits(text)
    .replace(/[\p{Pd}ー−]/gu, '-')
    .replace(/[\s\p{Cf}]+/gu, ' ')
  return splitTelephone(withTelephone('', plain.trim())).telephone
}

export function checkTelephone(text: string | undefined, draft: DraftField): void {
  if (text && !normaliseTelephone(text)) draft.at('telephone').note('telephone-invalid')
}

/** The fields of a draft file that lead to texts for voters, apart from the description. */
const TEXT_FIELDS = [
  'name',
  'organiser',
  'questions',
  'question',
  'answers',
  'lists',
  'candidates',
  'statement',
  'document',
  'categories',
]

function hasText(json: unknown, text: string): boolean {
  if (!isObject(json)) return json === text
  return Object.entries(json).some(
    ([key, part]) => (Array.isArray(json) || TEXT_FIELDS.includes(key)) && hasText(part, text),
  )
}

/** Adds the telephone number to the description and to its translations. `json` is the whole draft file. */
export function publishedTexts(
  { description, telephone = '', translations }: Described,
  json: unknown,
): Described {
  const number = normaliseTelephone(telephone)
  if (!number) return { description, translations }

  const whole = withTelephone(description, number)
  const languages = Object.entries(translations ?? {}).map(([language, pairs]) => {
    const { [description]: translated, ...others } = pairs
    const remaining = hasText(json, description) ? pairs : others
    return [language, { ...remaining, ...(translated && { [whole]: withTelephone(translated, number) }) }]
  })
  return { description: whole, translations: translations && Object.fromEntries(languages) }
}

/** The texts of an election that voters read. */
interface Texts {
  readonly name: string
  readonly description: string
  readonly questions: readonly AnyQuestion[]
}

/** The parts of a draft file for which a Belenios election has no field. */
export type DraftAttachments = { readonly [Part in keyof Companion]?: Companion[Part] | undefined }

type Accompanied = Result<AccompaniedDraft, CodedError<'draft-invalid'>>

/** Returns the draft with its companion, checked against the ledger's limits. The booklet translates `statements`. */
export function attachCompanion(
  draft: ElectionDraft,
  attachments: DraftAttachments,
  statements: readonly string[] = [],
): Accompanied {
  const { translations, series } = attachments
  const texts = [...shortTexts(draft, attachments), ...(series ? [series.name] : [])]

  return catchRejection(() => {
    if (lacksCompanion({ draft }))
      rejectDraft(
        '"description": remove its last line; psephos adds "Companion:" itself',
        say.publication.errors.companionLine,
      )
    const description = certifyDescription(
      draft.description,
      new Set([...texts, ...statements]),
      translations,
    )
    const short = statements.length === 0 ? translations : selectTranslations(new Set(texts), translations)
    const whole = addCompanion(draft, { ...attachments, translations: short })
    return whole.ok
      ? whole.value
      : orReject(addCompanion({ ...draft, description }, { ...attachments, translations: undefined }))
  })
}

function addCompanion(draft: ElectionDraft, attachments: DraftAttachments): Accompanied {
  const companion = present(attachments)
  if (!hasFields(companion)) return checkForm(draft)

  const text = encodeCompanion(companion, draft.questions)
  if (!text.ok) return text
  const description = withCompanionLine(draft.description, text.value)
  const whole = checkForm({ ...draft, description, companion: text.value })
  // A time zone alone must not make a draft too long that earlier releases accept.
  return !whole.ok && Object.keys(companion).join() === 'timeZone' ? checkForm(draft) : whole
}

function checkForm(draft: AccompaniedDraft): Accompanied {
  const form = checkDraft(draft)
  return form.ok ? ok(draft) : draftFault(form.error.detail)
}

/**
 * Returns the description with the hash of the translations added. Refuses translations of texts that the
 * election does not have.
 */
function certifyDescription(
  description: string,
  texts: ReadonlySet<string>,
  translations: Translations | undefined,
): string {
  if (!translations) return description
  for (const [language, translated] of Object.entries(translations)) {
    if (!isLanguage(language))
      rejectDraft(`"translations": "${language}" is no language; write one as de, fr or pt-BR`)
    for (const [original, text] of Object.entries(translated)) {
      if (!texts.has(original))
        rejectDraft(
          `"translations.${language}": the election has no text "${original}"; ` +
            'write the original exactly as it stands in the draft',
        )
      if (text.trim() === '')
        rejectDraft(`"translations.${language}": the translation of "${original}" is empty`)
    }
  }

  const certified = certifyTranslations(description, translations)
  if (certified.file.length > TRANSLATIONS_BYTES_MAX)
    rejectDraft(
      `"translations" has more than ${TRANSLATIONS_BYTES_MAX / 1024} kB`,
      say.publication.errors.longTranslations({ kilobytes: TRANSLATIONS_BYTES_MAX / 1024 }),
    )
  return certified.description
}

/** Lists the texts that a companion can translate: all except the statements. */
export function shortTexts(
  { name, description, questions }: Texts,
  { appearance = {}, rules }: DraftAttachments,
): readonly string[] {
  const named = [appearance.organiser, ...(appearance.questions ?? []).map(({ document }) => document)]
  return [name, description, ...listQuestionTexts(questions, rules), ...collect(named, (part) => part?.name)]
}

/** Returns the translations of these texts; undefined if there are none. */
export function selectTranslations(
  texts: ReadonlySet<string>,
  translations: Translations = {},
): Translations | undefined {
  const languages = Object.entries(translations).flatMap(([language, pairs]) => {
    const selected = Object.entries(pairs).filter(([original]) => texts.has(original))
    return selected.length === 0 ? [] : [[language, Object.fromEntries(selected)] as const]
  })
  return languages.length === 0 ? undefined : Object.fromEntries(languages)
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
  const { data } = DESCRIBED.safeParse(json)
  const translations = data && publishedTexts(data, json).translations
  if (!translations) return undefined

  const { file, name } = certifyTranslations('', translations)
  const directory = join(home, 'translations')
  await mkdir(directory, { recursive: true })
  const path = join(directory, name)
  await replaceFileAtomically(path, file, 0o644)
  return path
}
