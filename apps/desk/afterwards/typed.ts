/**
 * Double entry of the paper totals: two people type in the numbers, one after the other, and neither sees the
 * other's input. A number is settled when both have typed the same value. If the values differ, both must
 * count and type that number again.
 */
import { join } from 'node:path'
import * as z from 'zod'
import { type AnyQuestion, choiceCount } from '../../../core/election/index.ts'
import type { PaperTotals } from '../../../core/ledger/index.ts'
import { areSameTotals } from '../../office/records/paper-standing.ts'
import type { ElectionFolder } from '../folder/election.ts'
import { JsonFile } from '../folder/json-file.ts'

/**
 * One number in the paper totals. It is the number of votes for one answer, or the number of ballots if
 * `question` is absent.
 */
export interface Row {
  readonly key: string
  readonly question?: number
  /**
   * The index of the answer, as in the election's result. The blank vote comes first if the question allows
   * it.
   */
  readonly choice?: number
}

/** The typed numbers, by `Row.key`. */
export type Numbers = Readonly<Record<string, number>>

/** The content of `totals.json`. */
export interface Typed {
  readonly version: 1
  /** The numbers on which both people agree. */
  readonly settled: Numbers
  /** The numbers that the first person typed. Undefined while it is still the first person's turn. */
  readonly first?: Numbers | undefined
  /** Whether the clerk has started over, in order to replace totals that this registrar signed earlier. */
  readonly isAgain: boolean
  /**
   * The sequence number of this registrar's latest signed totals at the moment when the clerk started over.
   */
  readonly after?: number | undefined
}

const NUMBERS = z.record(z.string(), z.int().min(0))
const TYPED = z.looseObject({
  version: z.literal(1),
  settled: NUMBERS.default({}),
  first: NUMBERS.optional(),
  isAgain: z.boolean().default(false),
  after: z.int().optional(),
}) as z.ZodType<Typed>

export function typedFile({ path }: ElectionFolder): JsonFile<Typed> {
  return new JsonFile(join(path, 'totals.json'), TYPED, { version: 1 })
}

/** Returns the rows of the paper totals: first the number of ballots, then each answer of each question. */
export function rowsOf(questions: readonly AnyQuestion[]): readonly Row[] {
  return [
    { key: 'ballots' },
    ...questions.flatMap((asked, question) =>
      Array.from({ length: choiceCount(asked) }, (_, choice) => {
        return { key: `votes-${question + 1}-${choice + 1}`, question, choice }
      }),
    ),
  ]
}

/** Returns the rows that people still have to type. */
export function rowsLeft(rows: readonly Row[], { settled }: Typed): readonly Row[] {
  return rows.filter(({ key }) => settled[key] === undefined)
}

/**
 * Stores the numbers that one person has typed. If this is the second person, marks the numbers on which both
 * agree as settled.
 */
export function takeNumbers(typed: Typed, numbers: Numbers): Typed {
  const { first, settled } = typed
  if (first === undefined) return { ...typed, first: numbers }
  const same = Object.entries(numbers).filter(([key, number]) => first[key] === number)
  return { ...typed, first: undefined, settled: { ...settled, ...Object.fromEntries(same) } }
}

/** Returns the totals; undefined if a number is missing. */
export function totalsOf(questions: readonly AnyQuestion[], numbers: Numbers): PaperTotals | undefined {
  const rows = rowsOf(questions)
  if (rows.some(({ key }) => numbers[key] === undefined)) return undefined
  const counts = questions.map((_, i) =>
    rows.flatMap(({ key, question }) => (question === i ? [BigInt(numbers[key]!)] : [])),
  )
  return { ballots: numbers.ballots!, counts }
}

/** The next step on the page of totals. */
export type Step = 'first' | 'second' | 'sign' | 'stated'

/**
 * Returns the next step. `stated` holds the totals that this registrar signed most recently.
 *
 * `overruled` is set if the registrars later agreed on different totals; its value is the sequence number of
 * `stated`. The registrar can then sign the same totals again, but only after both people have retyped the
 * numbers.
 */
export function stepOf(
  questions: readonly AnyQuestion[],
  typed: Typed,
  stated: PaperTotals | undefined,
  overruled?: number,
): Step {
  const totals = totalsOf(questions, typed.settled)
  if (totals !== undefined) {
    if (stated === undefined || !areSameTotals(stated, totals)) return 'sign'
    return overruled !== undefined && typed.after === overruled ? 'sign' : 'stated'
  }
  const isBegun = typed.first !== undefined || Object.keys(typed.settled).length > 0
  if (stated !== undefined && !typed.isAgain && !isBegun) return 'stated'
  return typed.first === undefined ? 'first' : 'second'
}

/**
 * Parses a typed number, which may use spaces as thousands separators. Returns undefined if the text is not a
 * number.
 */
export function numberIn(text: string): number | undefined {
  const digits = text.normalize('NFKC').replace(/[\s'’]/g, '')
  return /^\d{1,10}$/.test(digits) ? Number(digits) : undefined
}
