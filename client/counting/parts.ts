/**
 * The building blocks of a count's explanation: text, tables and pictures. An explanation is a list of such
 * parts, in reading order. Terminals, reports and web pages each render the parts in their own way.
 */
import { decimalText, type Fraction, type RankedOutcome } from '../../core/election/counting/index.ts'
import type { CountWords } from './texts.ts'

export type CountPart = TextPart | TablePart | PicturePart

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
  /** The number of leading columns that hold text. The remaining columns hold numbers. */
  readonly texts: number
}

/** A chart of each answer's grades, from the best to the worst. A table beside it shows the same numbers. */
export interface PicturePart {
  readonly kind: 'picture'
  readonly caption: string
  readonly rows: readonly {
    readonly answer: string
    /** How many ballots gave the grades 1, 2, 3 and so on. */
    readonly counts: readonly number[]
    /** The answer's median grade. Grades are numbered from 1. */
    readonly middle: number
  }[]
}

export function textPart(...lines: readonly string[]): readonly TextPart[] {
  return lines.length === 0 ? [] : [{ kind: 'text', lines }]
}

/** Returns the sentences of an explanation that name the winners, or say why there are none. */
export function winnerLines(parts: readonly CountPart[]): readonly string[] {
  return parts.flatMap((part) => (part.kind === 'text' && part.isResult === true ? part.lines : []))
}

/** Number of decimal places to show in a table that has fractional votes. */
const PLACES = 2

/** Returns how many decimal places a table of these numbers needs. */
export function placesFor(fractions: readonly (Fraction | undefined)[]): number {
  return fractions.every((one) => one === undefined || one.numerator % one.denominator === 0n) ? 0 : PLACES
}

/** Formats a possibly fractional number of votes, rounded down. */
export function votesText(
  votes: Fraction,
  { number }: CountWords,
  places: number = placesFor([votes]),
): string {
  return number(Number(decimalText(votes, places)), places)
}

/**
 * Lists the answers of a ranking with their places. If two answers share first place, the next answer is in
 * third place.
 */
export function placesIn(
  ranking: RankedOutcome['ranking'],
): readonly { readonly place: number; readonly answer: number }[] {
  return ranking.flatMap((group, i) =>
    group.map((answer) => ({ place: 1 + ranking.slice(0, i).flat().length, answer })),
  )
}
