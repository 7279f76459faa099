/**
 * Writes and reads the note with which a file of ballots says how it is counted, because neither BLT nor CSV has
 * fields for that. The note stands where other programs skip it: in a comment behind the title of a BLT file, and
 * in the heading above the ballots' ids in a CSV file. It has no comma or quotation mark. Answers count from 1.
 *
 *     psephos ballot: method=stv answers=3 seats=2 tie-order=3/1/2
 */

import { unescape as decodeEscapes } from 'node:querystring'
import * as z from 'zod'
import { present } from '../../../../core/base/present.ts'
import { type CountingMethod, type CountSettings, METHODS } from '../../../../core/election/counting/count.ts'
import { MISTAKES } from '../../../../core/election/counting/preferences.ts'
import { hasRepeats } from '../../base/lists.ts'
import { KINDS } from './kinds.ts'
import { type FileRankings, LACKS, rejectFile } from './rankings.ts'

/** The heading of the column that numbers the ballots. It tells the reader that all others are answers. */
export const OWN_HEADING = 'psephos ballot'

const START = `${OWN_HEADING}: `

/** All that decides a count, apart from its ballots. */
export interface CountNote extends Pick<FileRankings, 'grades' | 'hasLot' | 'elections' | 'lacks'> {
  readonly method: CountingMethod
  readonly settings: CountSettings
}

/** Whether psephos wrote this heading, with or without a note. */
export function isOwnHeading(cell = ''): boolean {
  return cell === OWN_HEADING || cell.startsWith(START)
}

export function formatNote({ method, settings, grades, hasLot, elections, lacks }: CountNote): string {
  const fields = {
    method,
    answers: settings.answers,
    seats: settings.seats,
    grades: KINDS[method] === 'grades' ? grades : undefined,
    points: settings.most,
    mistakes: settings.mistakes,
    withdrawn: settings.withdrawn?.map((answer) => answer + 1),
    ties: settings.looksBack ? 'earlier-rounds' : undefined,
    'tie-order': settings.tieOrder?.map((answer) => answer + 1) ?? (hasLot && 'lot'),
    elections,
    lacks,
  }

  const words = Object.entries(fields).flatMap(([name, value]) => {
    const items = [value ?? []].flat().map((item) => `${item}`.replace(/[\s%/=,;|"]/g, encodeURIComponent))
    return items.length === 0 ? [] : `${name}=${items.join('/')}`
  })
  return START + words.join(' ')
}

const NUMBER = z.coerce.number<string>().int().positive()
const listOf = <T extends z.ZodType<unknown, string>>(item: T) =>
  z
    .string()
    .transform((text) => text.split('/'))
    .pipe(z.array(item))
    .optional()

const FIELDS = z.strictObject({
  method: z.enum(METHODS),
  answers: NUMBER,
  seats: NUMBER.optional(),
  grades: listOf(z.string().transform((text) => decodeEscapes(text))),
  points: NUMBER.optional(),
  mistakes: z.enum(MISTAKES).optional(),
  withdrawn: listOf(NUMBER),
  ties: z.literal('earlier-rounds').optional(),
  'tie-order': z.literal('lot').or(listOf(NUMBER)).optional(),
  elections: listOf(z.string().min(1)),
  lacks: listOf(z.enum(LACKS)),
})

/** Adds what a file's note states to its ballots. Rejects a note that does not fit them. */
export function applyNote(read: FileRankings): FileRankings {
  const text = read.lastComment ?? read.table?.headings[0]
  if (!text?.startsWith(START)) return read

  const words = text.slice(START.length).split(' ')
  const fields = FIELDS.safeParse(Object.fromEntries(words.map((word) => word.split('=')))).data
  const order = fields?.['tie-order']
  const tieOrder = order === 'lot' ? undefined : order?.map((number) => number - 1)
  const withdrawn = fields?.withdrawn?.map((number) => number - 1) ?? read.withdrawn ?? []
  const size = read.answers.length
  if (
    fields?.answers !== size ||
    (fields.seats ?? 1) > size ||
    [...withdrawn, ...(tieOrder ?? [])].some((answer) => answer >= size) ||
    (tieOrder && (tieOrder.length !== size || hasRepeats(tieOrder)))
  )
    rejectFile(
      `its note "${START}…" says how to count, but is damaged or does not fit its ${size} answers; ` +
        'save the file again. To leave an answer out, give --withdraw',
    )

  const { method, seats = 1, grades, points, mistakes, ties, elections, lacks } = fields
  return {
    ...read,
    seats: read.seats ?? seats,
    method,
    kind: KINDS[method],
    withdrawn,
    settings: {
      answers: size,
      looksBack: ties !== undefined,
      ...present({ most: points, mistakes, tieOrder }),
    },
    grades: grades ?? read.grades,
    hasLot: order === 'lot' || undefined,
    elections,
    lacks,
  }
}
