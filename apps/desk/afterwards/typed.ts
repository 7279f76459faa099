/**
 * The totals of the paper ballots, which two people type one after the other. A number is settled when both
 * people have typed the same value. Otherwise both people must count and type that number again. Neither
 * person sees the other's numbers.
 */
import { join } from 'node:path'
import * as z from 'zod'
import { type AnyQuestion, choiceCount } from '../../../core/election/index.ts'
import type { PaperTotals } from '../../../core/ledger/index.ts'
import { areSameTotals } from '../../office/records/paper-standing.ts'
import type { ElectionFolder } from '../folder/election.ts'
import { JsonFile } from '../folder/json-file.ts'

/** One number of the paper totals: the votes for an answer or, without `question`, the number of ballots. */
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
  /** The numbers of the first person; undefined until that person has typed them. */
  readonly first?: Numbers | undefined
  /** Whether the clerk has restarted the typing, so that earlier totals of this registrar can be replaced. */
  readonly isAgain: boolean
  /** The sequence number that this registrar's last signed totals had when the clerk restarted the typing. */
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
 * Stores the numbers that one person has typed. After the second person, settles the numbers on which the two
 * agree.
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
 * Returns the next step. `stated` are the last totals that this registrar has signed. If the registrars later
 * agreed on different totals, `overruled` is the sequence number of `stated`. The registrar can then sign
 * `stated` again, but only after both people have retyped the numbers.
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
 * Parses a typed number, which may have spaces between the thousands. Returns undefined if the text is no
 * number.
 */
export function numberIn(text: string): number | undefined {
  const digits = text.normalize('NFKC').replace(/[\s'’]/g, '')
  return /^\d{1,10}$/.test(digits) ? Number(digits) : undefined
}
