/**
 * Encodes and decodes a booklet. It is one line of JSON with the statements, their translations and the sizes
 * of the pictures, followed by the pictures. The appearance says to which answers they belong. Like a
 * companion, a booklet has exactly one encoding.
 */
import { type CodedError, concatAll, equalBytes, fromUtf8, type Result, utf8 } from '../../base/index.ts'
import { checkedJson, list, object, text, throwJsonError, wholeNumber } from '../../base/json/index.ts'
import type { AnyQuestion } from '../question-types.ts'
import {
  type Appearance,
  type ElectionRules,
  MAX_BOOKLET_BYTES,
  MAX_PICTURE_BYTES,
  MAX_STATEMENT_LENGTH,
  requireTranslations,
  shownAnswers,
  translationPairs,
} from '../rules/index.ts'
import { decodePicture } from './picture.ts'
import type { Booklet, Picture } from './types.ts'

const LINE_FEED = 10

export function encodeBooklet({ profiles, translations }: Booklet): Uint8Array {
  const pictures = profiles.flat().flatMap(({ picture }) => (picture ? [picture.bytes] : []))
  const line = JSON.stringify({
    statements: profiles.flat().flatMap(({ statement }) => statement ?? []),
    translations: translationPairs(translations),
    pictures: pictures.map(({ length }) => length),
  })
  return concatAll([utf8(`${line}\n`), ...pictures])
}

/** Reads the booklet of an election with this appearance and these questions and rules. Checks each picture. */
export function decodeBooklet(
  bytes: Uint8Array,
  { questions = [] }: Appearance,
  asked: readonly Pick<AnyQuestion, 'answers'>[],
  rules?: ElectionRules,
): Result<Booklet, CodedError<'file-invalid'>> {
  return checkedJson('file-invalid', () => {
    if (bytes.length > MAX_BOOKLET_BYTES)
      throwJsonError('statements and pictures', 'have more than 2 MB altogether; leave some pictures out')

    let at = bytes.indexOf(LINE_FEED) + 1
    const json: unknown = JSON.parse(fromUtf8(bytes.subarray(0, at)) ?? '')
    const fields = object(json, 'booklet', ['statements', 'translations', 'pictures'])
    const parseList = <T>(
      key: 'statements' | 'pictures',
      read: (element: unknown, where: string) => T,
    ): T[] => {
      const count = questions.flatMap((question) => question[key] ?? []).length
      return [...list(fields[key], key, [count, count], read)]
    }

    const statements = parseList('statements', requireStatement)
    const pictures = parseList('pictures', (size, where): Picture => {
      const start = at
      at += wholeNumber(size, where, [1, MAX_PICTURE_BYTES])
      const picture = decodePicture(bytes.slice(start, at))
      return picture.ok ? picture.value : throwJsonError(where, picture.error.detail)
    })

    const translations = requireTranslations(fields.translations, requireStatement)
    // Otherwise a booklet could translate the name of an answer, and so swap two candidates.
    const known = new Set(statements)
    if (
      Object.values(translations).some((texts) => Object.keys(texts).some((original) => !known.has(original)))
    )
      throwJsonError('booklet', 'translates a text that is no statement')

    const profiles = asked.map((question, i) =>
      shownAnswers(question, rules?.questions[i])
        .flat()
        .map((_, answer) => ({
          ...(questions[i]?.statements?.includes(answer) && { statement: statements.shift()! }),
          ...(questions[i]?.pictures?.includes(answer) && { picture: pictures.shift()! }),
        })),
    )
    const booklet = { profiles, translations }
    return equalBytes(encodeBooklet(booklet), bytes)
      ? booklet
      : throwJsonError('booklet', 'is not in its canonical form')
  })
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
