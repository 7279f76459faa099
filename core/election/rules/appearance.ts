/**
 * Defines an election's *appearance*: its organiser, and what voters see beside the questions. It stands in
 * the companion, and names all large parts as files. Validators run this reader on each draft, so any change
 * of what it accepts needs a new protocol version.
 *
 * Remaining risks (docs/security/risks.md):
 * - A page that an election links to can change later, track its readers or ask for the voting code.
 */

import { sumOf } from '../../base/collections.ts'
import { list, object, text, throwJsonError, wholeNumber } from '../../base/json/strict.ts'
import { present } from '../../base/present.ts'
import type { AnyQuestion } from '../question-types.ts'
import { shownAnswers } from './budget-question.ts'
import * as limits from './limits.ts'
import { requireOptional } from './optional-fields.ts'
import { requireFlag, requireName } from './provisions.ts'
import type { ElectionRules } from './types.ts'

/** Names a file by its size and by the SHA-256 of each of its pieces, in hexadecimal. */
export interface FileReference {
  readonly bytes: number
  readonly pieces: readonly string[]
  /**
   * The size of each piece. From protocol version 7 on, a booklet can be cut between its pictures, so that the
   * validators can remove one alone. Default: `PIECE_BYTES`, and a shorter rest.
   */
  readonly sizes?: readonly number[]
}

export function pieceSizesOf({ bytes, pieces, sizes }: FileReference): readonly number[] {
  return sizes ?? pieces.map((_, i) => Math.min(limits.PIECE_BYTES, bytes - i * limits.PIECE_BYTES))
}

/** The body that holds the election, as the administrator states it. */
export interface ElectionOrganiser {
  readonly name: string
  /** A colour such as `#1d4f91`. Its contrast is not checked. */
  readonly colour?: string
  readonly logo?: FileReference
}

/** What a question has besides its texts. Answers count from 0, and a list comes before its candidates. */
export interface QuestionAppearance {
  /** Each voter sees the answers in another order. Ballots keep the draft's order. */
  readonly randomOrder?: true
  /** A PDF file. Offer it only as a download. */
  readonly document?: { readonly name: string; readonly file: FileReference }
  /** The answers for which the booklet has a statement, ascending. */
  readonly statements?: readonly number[]
  /** The answers for which the booklet has a picture, ascending. */
  readonly pictures?: readonly number[]
}

export interface Appearance {
  readonly organiser?: ElectionOrganiser
  readonly questions?: readonly QuestionAppearance[]
  /** The file with all statements and pictures. */
  readonly booklet?: FileReference
}

/** Lists the files of an election: logo, booklet, then the documents. */
export function filesOf({ organiser, booklet, questions = [] }: Appearance = {}): readonly FileReference[] {
  const documents = questions.map(({ document }) => document?.file)
  return [organiser?.logo, booklet, ...documents].filter((file) => file !== undefined)
}

/** Reads an appearance from untrusted JSON. Call it only inside `checkedJson`. */
export function requireAppearance(
  json: unknown,
  asked: readonly AnyQuestion[],
  rules?: ElectionRules,
): Appearance {
  const fields = object(json, 'appearance', [], ['organiser', 'questions', 'booklet'])
  const appearance: Appearance = requireOptional(fields, {
    organiser: requireOrganiser,
    questions: (questions) =>
      list(questions, 'appearance', [asked.length, asked.length], (question) => question).map((question, i) =>
        requireQuestion(
          question,
          `question ${i + 1}`,
          shownAnswers(asked[i]!, rules?.questions[i]).flat().length,
        ),
      ),
    booklet: (file) => requireFile(file, 'booklet', limits.MAX_BOOKLET_BYTES, ['sizes']),
  })

  const needsBooklet = (appearance.questions ?? []).some(
    (question) => question.statements ?? question.pictures,
  )
  if (needsBooklet !== (fields.booklet !== undefined))
    throwJsonError('booklet', 'belongs with statements or pictures')
  if (filesOf(appearance).flatMap(({ pieces }) => pieces).length > limits.MAX_PIECES)
    throwJsonError(
      'documents and pictures',
      'have more than 8 MB altogether; link to large documents instead',
    )
  return appearance
}

function requireOrganiser(json: unknown): ElectionOrganiser {
  const fields = object(json, 'organiser', ['name'], ['colour', 'logo'])
  return {
    name: requireName(fields.name, 'organiser, name', limits.MAX_LABEL_LENGTH),
    ...requireOptional(fields, {
      colour: requireColour,
      logo: (logo) => requireFile(logo, 'logo', limits.MAX_PICTURE_BYTES),
    }),
  }
}

function requireColour(json: unknown): string {
  const isColour = typeof json === 'string' && /^#[0-9a-f]{6}$/.test(json)
  return isColour ? json : throwJsonError('organiser, colour', 'write it like "#1d4f91", in quotes')
}

function requireQuestion(json: unknown, where: string, answers: number): QuestionAppearance {
  const fields = object(json, where, [], ['randomOrder', 'document', 'statements', 'pictures'])
  const requireAnswers = (places: unknown): readonly number[] => {
    const indexes = list(places, where, [1, answers], (index) => wholeNumber(index, where, [0, answers - 1]))
    return indexes.every((index, i) => index > (indexes[i - 1] ?? -1))
      ? indexes
      : throwJsonError(where, 'answers must ascend')
  }
  return requireOptional(fields, {
    randomOrder: (flag) => requireFlag(flag, `${where}, randomOrder`),
    document: (document) => requireDocument(document, `${where}, document`),
    statements: requireAnswers,
    pictures: requireAnswers,
  })
}

function requireDocument(json: unknown, where: string): NonNullable<QuestionAppearance['document']> {
  const { name, file } = object(json, where, ['name', 'file'])
  return {
    name: requireName(name, `${where}, name`, limits.MAX_LABEL_LENGTH),
    file: requireFile(file, where, limits.MAX_DOCUMENT_BYTES),
  }
}

function requireFile(
  json: unknown,
  where: string,
  maxBytes: number,
  optional: readonly 'sizes'[] = [],
): FileReference {
  const fields = object(json, where, ['bytes', 'pieces'], optional)
  const bytes = wholeNumber(fields.bytes, `${where}, bytes`, [1, maxBytes])
  const sizes = fields.sizes === undefined ? undefined : requireSizes(fields.sizes, `${where}, sizes`, bytes)
  const count = sizes?.length ?? Math.ceil(bytes / limits.PIECE_BYTES)
  const pieces = list(fields.pieces, where, [count, count], text)
  return pieces.every((hash) => /^[0-9a-f]{64}$/.test(hash))
    ? present({ bytes, pieces, sizes })
    : throwJsonError(where, 'bad hash')
}

function requireSizes(json: unknown, where: string, bytes: number): readonly number[] {
  const sizes = list(json, where, [1, limits.MAX_PIECES], (size) =>
    wholeNumber(size, where, [1, limits.PIECE_BYTES]),
  )
  return sumOf(sizes) === bytes ? sizes : throwJsonError(where, `must add up to ${bytes}`)
}
