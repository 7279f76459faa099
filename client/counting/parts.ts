/**
 * The building blocks of a count's explanation: text, tables and pictures. An explanation is a list of such
 * parts, in reading order. Terminals, reports and web pages each render the parts in their own way.
 */
import { decimalText } from '../../core/election/counting/fraction.ts'
import type { Fraction, RankedOutcome } from '../../core/election/counting/types.ts'
import type { CountLocale } from './texts.ts'

export type CountPart = TextPart | TablePart | PicturePart | RoundsPart

export interface TextPart {
  readonly kind: 'text'
  /** Sentences, each shown on its own line. */
  readonly lines: readonly string[]
  /** Whether these lines name the winners. */
  readonly isResult?: boolean
}

export interface TablePart {
  readonly kind: 'table'
  readonly caption: string
  readonly head: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** The rows for CSV files, if those list and number the answers in the order of the question. */
  readonly unsortedRows?: readonly (readonly string[])[]
  /** The number of leading columns that hold text. The remaining columns hold numbers. */
  readonly texts: number
}

/** A chart of each answer's grades, from the best to the worst. A table beside it shows the same numbers. */
export interface PicturePart {
  readonly kind: 'picture'
  readonly caption: string
  /** The label of each grade, as in the heading of the table. */
  readonly labels: readonly string[]
  readonly rows: readonly {
    readonly answer: string
    /** How many ballots gave the grades 1, 2, 3 and so on. */
    readonly counts: readonly number[]
    /** The answer's median grade. Grades are numbered from 1. */
    readonly middle: number
  }[]
}

/**
 * A chart of a count in rounds. A table and sentences beside it say the same. Its numbers are rounded, and
 * only give the lengths of bars: show the labels instead.
 */
export interface RoundsPart {
  readonly kind: 'rounds'
  readonly caption: string
  /** The votes of the longest bar or line in any round. It is more than 0. */
  readonly scale: number
  readonly rounds: readonly RoundPicture[]
}

export interface RoundPicture {
  /** For example "Round 2". */
  readonly title: string
  /** The votes that win a seat in this round, and a sentence that says so. */
  readonly line: { readonly votes: number; readonly label: string }
  /** A bar for each answer that has votes to count in this round. All rounds use the same order. */
  readonly bars: readonly RoundBar[]
  /** The votes that no longer count for any answer, if there are some. */
  readonly exhausted?: RoundBar
}

export interface RoundBar {
  readonly name: string
  readonly votes: number
  /** The votes, formatted. */
  readonly label: string
  /** The part of `votes` that the round before has transferred, with a label such as "+5 from Cy". */
  readonly gained?: { readonly votes: number; readonly from: string; readonly label: string }
  /** Present if the answer is elected by now, or drops out in this round. */
  readonly fate?: { readonly kind: 'elected' | 'excluded'; readonly label: string }
}

export function textPart(...lines: readonly string[]): readonly TextPart[] {
  return lines.length === 0 ? [] : [{ kind: 'text', lines }]
}

/** Creates a table whose first `texts` columns hold text. */
export function tablePart(
  caption: string,
  head: TablePart['head'],
  rows: TablePart['rows'],
  texts: number,
): TablePart {
  return { kind: 'table', caption, head, rows, texts }
}

/** Returns the sentences of an explanation that name the winners, or say why there are none. */
export function winnerLines(parts: readonly CountPart[]): readonly string[] {
  return parts.flatMap((part) => (part.kind === 'text' && part.isResult === true ? part.lines : []))
}

/** Number of decimal places to show in a table that has fractional votes. */
const DECIMALS = 2

/** Returns how many decimal places a table of these numbers needs. */
export function decimalsFor(fractions: readonly (Fraction | undefined)[]): number {
  return fractions.every(
    (fraction) => fraction === undefined || fraction.numerator % fraction.denominator === 0n,
  )
    ? 0
    : DECIMALS
}

/** Formats a possibly fractional number of votes, rounded down. */
export function votesText(
  votes: Fraction,
  { number }: CountLocale,
  decimals: number = decimalsFor([votes]),
): string {
  return number(Number(decimalText(votes, decimals)), decimals)
}

/**
 * Lists the answers of a ranking with their ranks. If two answers share rank 1, the next answer has rank 3.
 */
export function ranksIn(
  ranking: RankedOutcome['ranking'],
): readonly { readonly place: number; readonly answer: number }[] {
  return ranking.flatMap((group, i) =>
    group.map((answer) => ({ place: 1 + ranking.slice(0, i).flat().length, answer })),
  )
}
