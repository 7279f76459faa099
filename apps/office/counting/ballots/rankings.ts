/** Types and helpers for the rankings, grades or points that are read from a file. */

import { sumOf } from '../../../../core/base/collections.ts'
import { countWhere, tabulate } from '../../../../core/base/lists.ts'
import type { CountingMethod, CountSettings } from '../../../../core/election/counting/count.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import type { AnyElection } from '../../../../core/election/question-types.ts'
import type { Companion } from '../../../../core/election/rules/companion.ts'
import type { TranslatableMessage } from '../../base/diagnostics/message.ts'
import type { RefusalData } from '../../base/diagnostics/refusal.ts'
import { reject } from '../../base/diagnostics/rejection.ts'
import { COLUMNS_MAX, ROWS_MAX } from '../../base/limits.ts'
import type { ReadOptions } from '../../importing/tables/read.ts'
import type { BallotKind } from './kinds.ts'
import type { BallotMapping, MappedSheet } from './mapping.ts'

/** What ballots can lack for a verdict: other electorates, paper ballots, or a quorum that is known to be reached. */
export const LACKS = ['part-of-poll', 'paper', 'quorum'] as const
export type Lack = (typeof LACKS)[number]

export interface FileRankings {
  readonly title?: string | undefined
  readonly answers: readonly string[]
  /** Whether the file has no names, so that `answers` only numbers the answers. */
  readonly isUnnamed?: boolean
  /** Each ballot has a number for each answer: a place, a grade or points. */
  readonly ballots: readonly NumbersBallot[]
  /** The line or row number of each ballot, if the format has lines. */
  readonly lines?: readonly number[]
  /**
   * The places of each ballot that has an overvote or names an answer twice. Numbers cannot express
   * these.
   */
  readonly irregular?: ReadonlyMap<NumbersBallot, readonly RankGroup[]>
  /** The meaning of the numbers, if the file shows it. A list of `names` is a ranking or a set of marks. */
  readonly kind?: BallotKind | 'names' | undefined
  /** The number of answers that win, if the file specifies it. */
  readonly seats?: number | undefined
  /** The indexes of the answers that have withdrawn. */
  readonly withdrawn?: readonly number[]
  /** Names of the grades, best first, if the file has them. */
  readonly grades?: readonly string[] | undefined
  /** The counting method and its settings, if an archive's question or the file's note states them. */
  readonly method?: CountingMethod | undefined
  readonly settings?: CountSettings | undefined
  /** The election and the index of the question, if the file is an archive. */
  readonly archived?: AnyElection & { readonly index: number }
  /** The number of credentials on an archive's roll. */
  readonly voters?: number
  /** An archive's companion, if it is at hand and belongs to the archive. */
  readonly companion?: Companion | undefined
  /** The ids of the elections or the poll whose electronic ballots the file has. */
  readonly elections?: readonly string[] | undefined
  readonly lacks?: readonly Lack[] | undefined
  /** The comment in the last line of a BLT file. */
  readonly lastComment?: string
  /** The uuid of the electorate, if an archive has a part of a poll. */
  readonly electorate?: string | undefined
  /** The number of that poll's electorates, if a file beside the archive states it. */
  readonly pollSize?: number | undefined
  /** Set if a lot decides ties, and the file lacks that lot. */
  readonly hasLot?: true | undefined
  /** How the file was read, if it is a spreadsheet or CSV. */
  readonly table?: MappedSheet
  /** Lines that tell the user how the file was read. */
  readonly account: readonly string[]
  /** The columns and lines of the file that were not used. */
  readonly leftOut?: readonly string[]
  readonly warnings?: readonly string[]
  /** Whether the user should compare `account` with the file, even if nothing was left out. */
  readonly isDoubtful?: boolean
}

export interface RankingOptions extends ReadOptions {
  readonly method?: CountingMethod | undefined
  /** The words for grades or places in the file, best first. */
  readonly grades?: readonly string[] | undefined
  /** The names of all answers. */
  readonly answers?: readonly string[] | undefined
  /** Whether `answers` come from another file or an election, so that the user has not chosen columns. */
  readonly isInherited?: boolean
  /** The columns whose cells name answers, from the first place to the last, by heading or number. */
  readonly places?: readonly string[]
  /** The columns that are no part of a ballot, by heading or number. */
  readonly leaveOut?: readonly string[]
  /** The column that says how many equal ballots a row stands for. Each file can have one of these. */
  readonly copies?: readonly string[]
  /** Whether the count has other files, so that this one may lack a column of `leaveOut` or `copies`. */
  readonly hasOtherFiles?: boolean
  /** What the rows and columns of a sheet mean. The other options override its fields. */
  readonly mapping?: BallotMapping | undefined
  /** The number of the row with the headings, or 0 if there is none. */
  readonly headingRow?: number
  /** The numbers of further rows that are no ballots. */
  readonly skipRows?: readonly number[]
}

export type RankingsRejection = RefusalData<string>

/** Stops reading a file, up to the surrounding `catchRejection`. Commands print `detail`, the desk `words`. */
export function rejectFile(detail: string, words?: TranslatableMessage): never {
  reject({ ok: false, error: { code: 'rankings-invalid', detail, words } })
}

export function addWarning(read: FileRankings, warning: string): FileRankings {
  return { ...read, warnings: [...(read.warnings ?? []), warning] }
}

/** The answers in one place of a ranking. An `overvote` has several, but the file does not say which. */
export type RankGroup = readonly number[] | 'overvote'

/** A ballot that `count` voters cast, either as a number for each answer or as its places, best first. */
export type RankedLine = { readonly line: number; readonly count: number } & (
  | { readonly ballot: NumbersBallot }
  | { readonly places: readonly RankGroup[] }
)

/**
 * Returns one ballot for each voter. The copies of a ballot share one array, so that a million ballots fit in
 * memory.
 */
export function expandBallots(
  entries: readonly RankedLine[],
  answers: readonly string[],
): Pick<FileRankings, 'answers' | 'ballots' | 'lines' | 'irregular'> {
  checkSize(
    answers.length,
    sumOf(entries, ({ count }) => count),
  )

  const ballots: NumbersBallot[] = []
  const lines: number[] = []
  const irregular = new Map<NumbersBallot, readonly RankGroup[]>()
  for (const entry of entries) {
    const ballot = 'ballot' in entry ? entry.ballot : placesToBallot(entry.places, answers.length)
    if ('places' in entry && entry.places.flat().length !== countWhere(ballot, Boolean))
      irregular.set(ballot, entry.places)
    for (let copy = 0; copy < entry.count; copy++) {
      ballots.push(ballot)
      lines.push(entry.line)
    }
  }
  return { answers, ballots, lines, irregular }
}

/** Refuses more answers or ballots than a count can have. */
export function checkSize(answers: number, ballots = 0): void {
  if (answers < 1 || answers > COLUMNS_MAX)
    rejectFile(`there are ${answers} answers; from 1 to ${COLUMNS_MAX} are possible`)
  if (ballots > ROWS_MAX) rejectFile(`there are ${ballots} ballots; at most ${ROWS_MAX} can be counted`)
}

/** Gives each answer its best place. An overvote leaves its place empty. */
export function placesToBallot(places: readonly RankGroup[], answers: number): NumbersBallot {
  const ballot = new Array<number>(answers).fill(0)
  for (const [i, place] of places.entries())
    if (place !== 'overvote') for (const answer of place) ballot[answer] ||= i + 1
  return ballot
}

/** Returns default names for answers: "answer 1", "answer 2" and so on. */
export function numberAnswers(answers: number): readonly string[] {
  return tabulate(answers, (i) => `answer ${i + 1}`)
}

export interface NumberedLine {
  readonly line: number
  readonly text: string
}

/** Returns the lines of a text that are not empty, trimmed and with their numbers. */
export function splitLines(text: string): readonly NumberedLine[] {
  return text
    .split('\n')
    .map((text, i) => ({ line: i + 1, text: text.trim() }))
    .filter(({ text }) => text)
}

/** Maximum length of a text that a message quotes from a file. */
const QUOTED_LENGTH_MAX = 60

/** Quotes the beginning of a text. */
export function quote(text: string): string {
  return `"${text.slice(0, QUOTED_LENGTH_MAX)}${text.length > QUOTED_LENGTH_MAX ? '…' : ''}"`
}

/** Names a line and quotes it. */
export function lineText({ line, text }: NumberedLine): string {
  return `line ${line}: ${quote(text)}`
}

/** Maximum number of items that a message lists. */
export const LISTED_MAX = 10

/** Lists the first items, and says how many more there are. */
export function listSome(items: readonly (string | number)[]): string {
  const listed = items.slice(0, LISTED_MAX).join(', ')
  return items.length > LISTED_MAX ? `${listed} and ${items.length - LISTED_MAX} more` : listed
}
