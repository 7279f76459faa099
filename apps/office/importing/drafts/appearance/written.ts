/** Separates the appearance from the rest of a draft file, and makes the booklet. */

import { win32 } from 'node:path'
import { hasFields } from '../../../../../core/base/collections.ts'
import { checkedJson, object, text, throwJsonError } from '../../../../../core/base/json/strict.ts'
import { collect, indexesWhere } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import type { CodedError, Result } from '../../../../../core/base/result.ts'
import { encodeBooklet, requireStatement } from '../../../../../core/election/files/booklet.ts'
import { cutBetweenPictures } from '../../../../../core/election/files/booklet-pieces.ts'
import { decodePicture } from '../../../../../core/election/files/picture.ts'
import { referenceTo } from '../../../../../core/election/files/pieces.ts'
import type { Profile } from '../../../../../core/election/files/types.ts'
import {
  type Appearance,
  type ElectionOrganiser,
  type FileReference,
  filesOf,
  type QuestionAppearance,
} from '../../../../../core/election/rules/appearance.ts'
import type { Translations } from '../../../../../core/election/rules/companion.ts'
import { MAX_BOOKLET_BYTES, MAX_PIECES } from '../../../../../core/election/rules/limits.ts'
import { isFields } from '../rules.ts'
import { DOCUMENT, ORGANISER, PROFILE } from '../schema.ts'
import { selectTranslations } from '../translations.ts'
import type { DraftFiles } from './load.ts'
import type { FileRole } from './prepare.ts'

/** The parts of a draft file that can hold its appearance. */
export interface WrittenAppearance {
  readonly organiser?: unknown
  readonly questions: readonly unknown[]
  readonly translations?: Translations | undefined
}

export interface SplitAppearance {
  /** The written questions without the fields of the appearance. */
  readonly questions: readonly unknown[]
  /** Undefined if the file states none. */
  readonly appearance: Appearance | undefined
  readonly statements: readonly string[]
  readonly files: readonly Uint8Array[]
}

interface Files {
  /** Returns the prepared file at a written path. */
  find(role: FileRole, path: unknown, where: string): Uint8Array
  /** Adds a file to those that the draft carries. */
  attach(file: Uint8Array, sizes?: readonly number[]): FileReference
}

/**
 * Reads the appearance of a draft file whose files are `loaded`. `encodeCompanion` checks the other limits.
 * `separatesPictures` cuts the booklet between its pictures, which needs protocol version 7.
 */
export function splitAppearance(
  written: WrittenAppearance,
  loaded: DraftFiles = new Map(),
  separatesPictures = false,
): Result<SplitAppearance, CodedError<'draft-invalid'>> {
  const attached: Uint8Array[] = []
  const files: Files = {
    find: (role, path, where) =>
      loaded.get(`${role} ${text(path, `${where}, ${role}`)}`) ??
      throwJsonError(where, `the ${role} ${path} is missing`),
    attach: (file, sizes) => {
      attached.push(file)
      return referenceTo(file, sizes)
    },
  }

  return checkedJson('draft-invalid', () => {
    const parts = written.questions.map((question, i) => splitQuestion(question, `question ${i + 1}`, files))
    const profiles = parts.map((part) => part.profiles)
    const all = profiles.flat()
    const statements = collect(all, ({ statement }) => statement)
    const translations = selectTranslations(new Set(statements), written.translations)

    const own = parts.map((part) => part.own)
    const others = present({
      organiser: written.organiser === undefined ? undefined : parseOrganiser(written.organiser, files),
      questions: own.some(hasFields) ? own : undefined,
    })

    const booklet = all.some(hasFields) ? makeBooklet(profiles, translations) : undefined
    const pictures = collect(all, ({ picture }) => picture?.bytes.length)
    const room = MAX_PIECES - filesOf(others).flatMap(({ pieces }) => pieces).length
    const sizes = booklet && separatesPictures ? cutBetweenPictures(booklet, pictures, room) : undefined
    const appearance = present({ ...others, booklet: booklet && files.attach(booklet, sizes) })
    return {
      questions: parts.map(({ question }) => question),
      appearance: hasFields(appearance) ? appearance : undefined,
      statements,
      files: attached,
    }
  })
}

function parseFlag(json: unknown, where: string): true | undefined {
  return json === undefined || typeof json === 'boolean'
    ? json || undefined
    : throwJsonError(where, 'write true or false')
}

function parseOrganiser(json: unknown, files: Files): ElectionOrganiser {
  if (typeof json === 'string') return { name: json }
  const { name, colour, logo } = object(json, 'organiser', ['name'], Object.keys(ORGANISER.shape))
  return {
    name: text(name, 'organiser, name'),
    ...(colour !== undefined && { colour: typeof colour === 'string' ? colour.toLowerCase() : '' }),
    ...(logo !== undefined && { logo: files.attach(files.find('logo', logo, 'organiser')) }),
  }
}

function makeBooklet(profiles: readonly (readonly Profile[])[], translations: Translations = {}): Uint8Array {
  for (const [language, texts] of Object.entries(translations))
    for (const [original, translated] of Object.entries(texts))
      requireStatement(translated, `translations.${language}, "${original.slice(0, 40)}"`)
  const booklet = encodeBooklet({ profiles, translations })
  return booklet.length <= MAX_BOOKLET_BYTES
    ? booklet
    : throwJsonError('statements and pictures', 'have more than 2 MB altogether; leave some pictures out')
}

function splitQuestion(
  written: unknown,
  where: string,
  files: Files,
): { readonly question: unknown; readonly own: QuestionAppearance; readonly profiles: readonly Profile[] } {
  if (!isFields(written)) return { question: written, own: {}, profiles: [] }
  const { randomOrder, document, ...question }: Record<string, unknown> = written

  const profiles: Profile[] = []
  const nameOf = (answer: unknown): unknown => {
    const hasProfile = isFields(answer)
    profiles.push(hasProfile ? parseProfile(answer, `${where}, answer ${profiles.length + 1}`, files) : {})
    return hasProfile ? answer.name : answer
  }
  const listOf = (list: unknown): unknown => {
    if (!isFields(list) || !Array.isArray(list.candidates)) return list
    const { candidates, ...head } = list
    return { name: nameOf(head), candidates: candidates.map(nameOf) }
  }
  if (Array.isArray(question.lists)) question.lists = question.lists.map(listOf)
  else if (Array.isArray(question.answers)) question.answers = question.answers.map(nameOf)

  const having = (part: keyof Profile): readonly number[] | undefined => {
    const answers = indexesWhere(profiles, (profile) => profile[part] !== undefined)
    return answers.length === 0 ? undefined : answers
  }
  const own = present({
    randomOrder: parseFlag(randomOrder, `${where}, randomOrder`),
    document: document === undefined ? undefined : parseDocument(document, where, files),
    statements: having('statement'),
    pictures: having('picture'),
  })
  return { question, own, profiles }
}

function parseProfile(json: object, where: string, files: Files): Profile {
  if (!('name' in json))
    throwJsonError(where, 'must be a text, in quotes if it has a colon, or have a "name"')
  const { statement = '', picture: path } = object(json, where, ['name'], Object.keys(PROFILE.shape))
  const picture = path === undefined ? undefined : decodePicture(files.find('picture', path, where))
  if (picture?.ok === false) throwJsonError(where, picture.error.detail)
  return present({
    statement: statement === '' ? undefined : requireStatement(statement, `${where}, statement`),
    picture: picture?.value,
  })
}

function parseDocument(json: unknown, where: string, files: Files): QuestionAppearance['document'] {
  const { file: path, name } = object(
    isFields(json) ? json : { file: json },
    `${where}, document`,
    ['file'],
    Object.keys(DOCUMENT.shape),
  )
  const file = files.attach(files.find('document', path, where))
  // Windows' rules know both separators of paths.
  return { name: text(name ?? win32.parse(String(path)).name, `${where}, document, name`), file }
}
