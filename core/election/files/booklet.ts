/**
 * Encodes and decodes a booklet. It is one line of JSON with the statements, their translations and the sizes
 * of the pictures, followed by the pictures. The appearance says to which answers they belong. Like a
 * companion, a booklet has exactly one encoding.
 */

import { concatAll, equalBytes, fromUtf8, utf8 } from '../../base/bytes.ts'
import { sumOf } from '../../base/collections.ts'
import { checkedJson, list, object, text, throwJsonError, wholeNumber } from '../../base/json/strict.ts'
import type { CodedError, Result } from '../../base/result.ts'
import type { AnyQuestion } from '../question-types.ts'
import type { Appearance } from '../rules/appearance.ts'
import { shownAnswers } from '../rules/budget-question.ts'
import { requireTranslations, translationPairs } from '../rules/companion.ts'
import { MAX_BOOKLET_BYTES, MAX_PICTURE_BYTES, MAX_STATEMENT_LENGTH } from '../rules/limits.ts'
import type { ElectionRules } from '../rules/types.ts'
import { decodePicture } from './picture.ts'
import { piecesOf } from './pieces.ts'
import type { Booklet, Picture, Profile } from './types.ts'

export const LINE_FEED = 10

export function encodeBooklet({ profiles, translations }: Booklet): Uint8Array {
  const pictures = profiles.flat().flatMap(({ picture }) => (picture ? [picture.bytes] : []))
  const line = JSON.stringify({
    statements: profiles.flat().flatMap(({ statement }) => statement ?? []),
    translations: translationPairs(translations),
    pictures: pictures.map(({ length }) => length),
  })
  return concatAll([utf8(`${line}\n`), ...pictures])
}

/** The line with which a booklet begins. */
export interface BookletIndex {
  readonly statements: readonly string[]
  readonly translations: Booklet['translations']
  /** The size of each picture. */
  readonly sizes: readonly number[]
  /** The length of the line, with its line feed. */
  readonly bytes: number
}

/** What a reader has of a booklet, in the order of the answers. A removed part is undefined. */
export interface BookletParts {
  readonly index: BookletIndex | undefined
  readonly pictures: readonly (Picture | undefined)[]
}

type Asked = readonly Pick<AnyQuestion, 'answers'>[]

/** Reads the booklet of an election with this appearance and these questions and rules. Checks each picture. */
export function decodeBooklet(
  bytes: Uint8Array,
  appearance: Appearance,
  asked: Asked,
  rules?: ElectionRules,
): Result<Booklet, CodedError<'file-invalid'>> {
  return checkedJson('file-invalid', () => {
    const index = requireIndex(bytes, appearance)
    const pictures = piecesOf(bytes.subarray(index.bytes), index.sizes).map(requirePicture)
    const booklet = assembleBooklet({ index, pictures }, appearance, asked, rules)
    return equalBytes(encodeBooklet(booklet), bytes)
      ? booklet
      : throwJsonError('booklet', 'is not in its canonical form')
  })
}

/** Counts the answers that have a statement, or a picture. */
export function countProfiled({ questions = [] }: Appearance, key: 'statements' | 'pictures'): number {
  return questions.flatMap((question) => question[key] ?? []).length
}

/** Reads the first line of a booklet. Call it only inside `checkedJson`. */
export function requireIndex(booklet: Uint8Array, appearance: Appearance): BookletIndex {
  if (booklet.length > MAX_BOOKLET_BYTES)
    throwJsonError('statements and pictures', 'have more than 2 MB altogether; leave some pictures out')

  const bytes = booklet.indexOf(LINE_FEED) + 1
  const json: unknown = JSON.parse(fromUtf8(booklet.subarray(0, bytes)) ?? '')
  const fields = object(json, 'booklet', ['statements', 'translations', 'pictures'])
  const parseList = <T>(key: 'statements' | 'pictures', read: (element: unknown, where: string) => T) => {
    const count = countProfiled(appearance, key)
    return list(fields[key], key, [count, count], read)
  }

  const statements = parseList('statements', requireStatement)
  const sizes = parseList('pictures', (size, where) => wholeNumber(size, where, [1, MAX_PICTURE_BYTES]))
  if (bytes + sumOf(sizes) !== booklet.length) throwJsonError('booklet', 'has other pictures than it lists')

  const translations = requireTranslations(fields.translations, requireStatement)
  // Otherwise a booklet could translate the name of an answer, and so swap two candidates.
  const known = new Set(statements)
  if (
    Object.values(translations).some((texts) => Object.keys(texts).some((original) => !known.has(original)))
  )
    throwJsonError('booklet', 'translates a text that is no statement')
  return { statements, translations, sizes, bytes }
}

/** Checks a booklet's picture with this number. Call it only inside `checkedJson`. */
export function requirePicture(bytes: Uint8Array, number: number): Picture {
  const picture = decodePicture(bytes.slice())
  return picture.ok ? picture.value : throwJsonError(`pictures[${number}]`, picture.error.detail)
}

/** Gives each answer its statement and picture. */
export function assembleBooklet(
  parts: BookletParts,
  { questions = [] }: Appearance,
  asked: Asked,
  rules?: ElectionRules,
): Booklet {
  const statements = [...(parts.index?.statements ?? [])]
  const pictures = [...parts.pictures]
  const takeStatement = (statement = statements.shift()): Profile =>
    statement === undefined ? { isStatementRemoved: true } : { statement }
  const takePicture = (picture = pictures.shift()): Profile =>
    picture === undefined ? { isPictureRemoved: true } : { picture }

  const profiles = asked.map((question, i) =>
    shownAnswers(question, rules?.questions[i])
      .flat()
      .map((_, answer) => ({
        ...(questions[i]?.statements?.includes(answer) && takeStatement()),
        ...(questions[i]?.pictures?.includes(answer) && takePicture()),
      })),
  )
  return { profiles, translations: parts.index?.translations ?? {} }
}

/** Reads a statement from untrusted JSON. Call it only inside `checkedJson`. */
export function requireStatement(json: unknown, where: string): string {
  const statement = text(json, where)
  return statement.length >= 1 && statement.length <= MAX_STATEMENT_LENGTH
    ? statement
    : throwJsonError(
        where,
        `has ${statement.length} characters; a statement has 1 to ${MAX_STATEMENT_LENGTH}`,
      )
}
