/**
 * Double entry of the paper totals. If several registrars must sign, each types the numbers once, and their
 * desks compare them.
 *
 * If one signature is enough, two people type at one desk, and neither sees the other's input. A number is
 * settled when both have typed the same value. If the values differ, both must count and type it again.
 *
 * The ballots of a ranked or graded question are settled when both people's lines make the same piles, or
 * when they come from a file. Each person's lines are kept, so a difference needs only a correction.
 */

import { hasFields } from '../../../../core/base/collections.ts'
import { isNumbers, type NumbersQuestion } from '../../../../core/election/question-types.ts'
import type { PaperTotals } from '../../../../core/ledger/types.ts'
import {
  buildTotals,
  type CountingSheet,
  comparePaperTotals,
  listTotalsRows,
  putBlankLast,
  rowScale,
  type SheetQuestion,
  type TotalsRow,
} from '../../../office/counting/paper/paper-figures.ts'
import { lineDifferences, pilesIn, storedLines } from '../../../office/counting/paper/typed-lines.ts'
import { normaliseSigns, wholeNumberIn } from '../../../office/importing/tables/numbers.ts'
import { totalIn } from '../../../office/importing/voters/weights.ts'
import type { TotalsFields, TypedTotals } from '../../store/totals.ts'

export type Typist = 'first' | 'second'

/** Returns the person whose turn it is. */
export function personOf({ first }: TypedTotals): Typist {
  return first ? 'second' : 'first'
}

/** A ranked or graded question, and the name of the field for its lines. */
export interface RankedField {
  readonly key: string
  readonly index: number
  readonly question: SheetQuestion<NumbersQuestion>
}

const LINES = 'lines-'

/** Returns the questions whose ballots belong to the totals. */
export function rankedOf({ questions, hasDetails }: CountingSheet): readonly RankedField[] {
  return questions.flatMap((question, index) =>
    hasDetails && isNumbers(question) ? [{ key: `${LINES}${index + 1}`, index, question }] : [],
  )
}

type Settled = Pick<TypedTotals, 'settled' | 'piles'>

/** Returns the questions whose ballots people still have to type. */
export function rankedLeft(sheet: CountingSheet, { piles }: Settled): readonly RankedField[] {
  return rankedOf(sheet).filter(({ key }) => piles?.[key] === undefined)
}

/** Returns the rows that people still have to type. */
export function rowsLeft(sheet: CountingSheet, { settled }: Settled): readonly TotalsRow[] {
  const left = putBlankLast(sheet, listTotalsRows(typedSheetOf(sheet))).filter(
    ({ key }) => settled[key] === undefined,
  )
  return sheet.hasDetails || left.some(({ kind }) => kind !== 'invalid') ? left : []
}

/** Returns the names of all fields that people still have to type. */
export function listOpenKeys(sheet: CountingSheet, typed: Settled): readonly string[] {
  return [...rowsLeft(sheet, typed), ...rankedLeft(sheet, typed)].map(({ key }) => key)
}

/** Returns the sheet of the form. Totals without details have no invalid ballots, but must add up with them. */
export function typedSheetOf(sheet: CountingSheet): CountingSheet {
  return { ...sheet, hasDetails: sheet.hasDetails || !sheet.isWeighted }
}

/** Parses the field of a row. Invalid ballots that are omitted are 0. */
export function numberInRow(sheet: CountingSheet, row: TotalsRow, text = ''): number | undefined {
  return row.kind === 'invalid' && text.trim() === '' ? 0 : numberIn(text, rowScale(sheet, row))
}

/** Returns the questions for which a file can still be brought. Both people's numbers must be checked against it. */
export function rankedForFiles(
  sheet: CountingSheet,
  { first, compared }: TypedTotals,
): readonly RankedField[] {
  return first || compared ? [] : rankedOf(sheet)
}

/** Stores the unfinished fields of the person whose turn it is. */
export function withDraft(typed: TypedTotals, fields: TotalsFields): TypedTotals {
  const person = personOf(typed)
  return { ...typed, drafts: { ...typed.drafts, [person]: { ...typed.drafts?.[person], ...fields } } }
}

function onlyLines({ drafts }: TypedTotals): Record<Typist, TotalsFields> {
  const linesAmong = (fields: TotalsFields = {}): TotalsFields =>
    Object.fromEntries(Object.entries(fields).filter(([key]) => key.startsWith(LINES)))
  return { first: linesAmong(drafts?.first), second: linesAmong(drafts?.second) }
}

/**
 * Starts over, but keeps the lines. After totals were signed, the second person types theirs again, so that a
 * correction is checked independently.
 */
export function restarted(typed: TypedTotals, after: number | undefined): TypedTotals {
  const lines = onlyLines(typed)
  return reopened({ drafts: after === typed.after ? lines : { first: lines.first } }, after)
}

/** Opens totals that were typed once for a correction. All fields keep their texts. */
export function reopened({ drafts }: Pick<TypedTotals, 'drafts'>, after: number | undefined): TypedTotals {
  return { version: 1, settled: {}, drafts, isAgain: true, after }
}

/** Settles what a single person has typed. */
export function takeOnce(sheet: CountingSheet, typed: TypedTotals, fields: TotalsFields): TypedTotals {
  const piles = { ...typed.piles }
  for (const { key, question } of rankedLeft(sheet, typed))
    piles[key] = storedLines(question, fields[key] ?? '')
  return {
    ...withDraft(typed, fields),
    settled: { ...typed.settled, ...numbersIn(sheet, typed, fields) },
    piles,
  }
}

export function areBlank(fields: TotalsFields = {}): boolean {
  return Object.values(fields).every((text) => text.trim() === '')
}

/** Whether a person has finished a turn or brought a file since the last start. */
export function hasEntries({ first, settled, piles, compared }: TypedTotals): boolean {
  return first !== undefined || hasFields({ ...settled, ...piles, ...compared })
}

/** Returns the numbers of the open rows, from fields without mistakes. */
export function numbersIn(
  sheet: CountingSheet,
  typed: TypedTotals,
  fields: TotalsFields,
): TypedTotals['settled'] {
  return Object.fromEntries(
    rowsLeft(sheet, typed).map((row) => [row.key, numberInRow(sheet, row, fields[row.key])!]),
  )
}

/** Ends a person's turn. After the second person, settles the numbers and ballots on which both agree. */
export function takeFields(sheet: CountingSheet, typed: TypedTotals, fields: TotalsFields): TypedTotals {
  const { first } = typed
  const numbers = numbersIn(sheet, typed, fields)
  const drafts = onlyLines(withDraft(typed, fields))
  if (first === undefined) return { ...typed, drafts, first: numbers }

  const same = Object.entries(numbers).filter(([key, number]) => first[key] === number)
  const piles = { ...typed.piles }
  for (const { key, question } of rankedLeft(sheet, typed)) {
    const lines = drafts.first[key] ?? ''
    if (lineDifferences(question, lines, fields[key]!).length === 0) piles[key] = storedLines(question, lines)
  }
  const settled = { ...typed.settled, ...Object.fromEntries(same) }
  return { ...typed, first: undefined, settled, piles, drafts, compared: drafts }
}

/** Returns the totals; undefined if a number or the ballots of a question are missing. */
export function totalsOf(sheet: CountingSheet, typed: Settled): PaperTotals | undefined {
  if (listOpenKeys(sheet, typed).length > 0) return undefined

  return buildTotals(sheet, typed.settled, (question, i) =>
    pilesIn(question, typed.piles![`${LINES}${i + 1}`]!),
  )
}

/** The next step on the page of totals. */
export type TotalsStep = Typist | 'sign' | 'stated'

/** Returns the next step. `stated` holds the totals that this registrar signed most recently. */
export function stepOf(sheet: CountingSheet, typed: TypedTotals, stated?: PaperTotals): TotalsStep {
  const totals = totalsOf(sheet, typed)
  if (totals) return stated && comparePaperTotals(sheet, stated, totals).length === 0 ? 'stated' : 'sign'

  const isBegun = typed.isAgain || typed.first || hasFields(typed.settled)
  return stated && !isBegun ? 'stated' : personOf(typed)
}

/** Parses a typed number. Without a scale it has up to ten digits, and a dot or a comma is a mistake. */
export function numberIn(text: string, scale?: bigint): number | undefined {
  if (scale !== undefined) return totalIn(text, scale)
  const number = /[.,]/.test(normaliseSigns(text)) ? undefined : wholeNumberIn(text)
  return number !== undefined && number < 10n ** 10n ? Number(number) : undefined
}
