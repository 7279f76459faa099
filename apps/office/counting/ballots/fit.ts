/** Checks that a counting method fits the ballots of a file, and converts them to what the method needs. */

import { sumOf } from '../../../../core/base/collections.ts'
import type { CountingMethod } from '../../../../core/election/counting/count.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { isMost } from '../../base/lists.ts'
import { listText } from '../../base/terminal/figures.ts'
import { isAmong, isMark, memoizeCells, wordKey } from './cells.ts'
import { type BallotKind, isStrictRanking, KINDS } from './kinds.ts'
import { addWarning, type FileRankings, quote, rejectFile } from './rankings.ts'

export interface FitOptions {
  readonly method: CountingMethod
  /** The grades of the count, best first. */
  readonly grades?: readonly string[] | undefined
  /** The grades that count as a mark for `approval`. */
  readonly marks?: readonly string[]
  /** Maximum number of points that a ballot may give one answer. */
  readonly points?: number | undefined
}

/** Returns the ballots as the method needs them. Places are never taken for points, nor points for places. */
export function fitToMethod(read: FileRankings, options: FitOptions): FileRankings {
  const { method } = options
  const { kind, ballots } = read
  const needed = KINDS[method]
  if (!kind) return fitBareNumbers(read, options)

  if (kind === 'grades') {
    if (needed === 'points') rejectKind(read, method, kind)
    return needed === 'marks' ? convertToMarks(read, options) : matchGrades(read, options)
  }

  if (needed === 'marks' && (kind === 'names' || (kind === 'marks' && !read.method)))
    return renumber(read, () => 1)
  if (kind === needed || (kind === 'names' && needed === 'places')) return read
  // Ballots with only ones mean the same as first places, as marks and as points.
  if (needed !== 'grades' && ballots.every((ballot) => ballot.every((number) => number <= 1))) return read

  if (kind === 'marks')
    rejectKind(read, method, kind, '. If the names in a cell are ranked, name its column with --places')
  const canBeMarks = needed === 'marks' && kind === 'places' && read.table
  rejectKind(
    read,
    method,
    kind,
    canBeMarks ? '. If each name is one vote, name the columns with --places' : '',
  )
}

/** Checks numbers whose meaning the file does not show. */
function fitBareNumbers(read: FileRankings, { method, points, grades = [] }: FitOptions): FileRankings {
  const { ballots } = read
  const needed = KINDS[method]
  const isRanking = (ballot: NumbersBallot): boolean => isStrictRanking(ballot) && ballot.includes(2)
  // A blank ballot or a single 1 cannot tell places from points.
  if (
    needed === 'points' &&
    points === undefined &&
    isMost(
      ballots.filter((ballot) => sumOf(ballot) > 1),
      isRanking,
    )
  )
    rejectKind(
      read,
      method,
      'places',
      '. If the numbers are points, give the most that a voter may give with --points',
    )
  if (needed === 'marks' && isMost(ballots, (ballot) => ballot.some((number) => number > 1)))
    rejectKind(read, method, isMost(ballots, isRanking) ? 'places' : 'points')

  const [best = ''] = grades
  if (needed === 'grades' && !read.table && /^\P{L}*\d/u.test(best))
    return addWarning(
      read,
      `1 counts as the best grade, ${quote(best)}. If the highest number is best, use a spreadsheet`,
    )

  // In a sheet, the order of the grades says which number is best.
  if (needed !== 'places' || (read.table && grades.length > 0)) return read
  const marked = ballots.filter((ballot) => ballot.some(Boolean))
  if (!isMost(marked, (ballot) => !isStrictRanking(ballot)))
    return { ...read, account: [...read.account, 'each number is a place, and 1 is the best'] }
  return addWarning(
    read,
    `most ballots share or skip places. For ${method}, 1 is best; points need --method score`,
  )
}

/** Refuses ballots that the method cannot count, and names the methods that can. */
function rejectKind(
  { table }: FileRankings,
  method: CountingMethod,
  has: BallotKind | 'names',
  advice = '',
): never {
  const methods = Object.keys(KINDS)
    .filter((name) => KINDS[name as CountingMethod] === (has === 'names' ? 'places' : has))
    .join(' or ')
  const stray = table ? '. If a column is no answer, name it with --leave-out' : ''
  rejectFile(`it has ${has}, but ${method} counts ${KINDS[method]}; use --method ${methods}${advice}${stray}`)
}

/** Turns grades into marks. Of two grades such as "Yes" and "No", the first is the mark by default. */
function convertToMarks(read: FileRankings, options: FitOptions): FileRankings {
  const { grades = [] } = read
  const evident = grades.filter((grade) => grades.length === 1 || (grades.length === 2 && isMark(grade)))
  const { marks = evident } = options
  if (marks.length === 0 || marks.some((mark) => !isAmong(mark, grades)))
    rejectFile(`it has the grades ${listText(grades)}; name those that count as a mark with --marks`)

  return {
    ...renumber(read, (grade) => Number(isAmong(grades[grade - 1] ?? '', marks))),
    account: [...read.account, `counted as a mark: ${listText(marks.map(quote))}`],
  }
}

/** Matches the grades of a file with those of the count by name. All new names only rename the grades. */
function matchGrades(read: FileRankings, { grades = [] }: FitOptions): FileRankings {
  const fileGrades = read.grades ?? []
  const numbers = fileGrades.map((grade) => grades.map(wordKey).indexOf(wordKey(grade)) + 1)

  if (grades.length === 0 || fileGrades.every((grade, i) => grade === grades[i])) return read
  if (fileGrades.length === grades.length && numbers.every((number) => number === 0)) return read
  if (numbers.includes(0)) rejectFile(`it has the grades ${listText(fileGrades)}, not ${listText(grades)}`)

  return renumber(read, (grade) => numbers[grade - 1] ?? grades.length + 1)
}

function renumber(read: FileRankings, change: (number: number) => number): FileRankings {
  const changed = memoizeCells(change)
  const convert = memoizeCells(
    (ballot: NumbersBallot): NumbersBallot => ballot.map((number) => number && changed(number)),
  )
  const irregular = new Map(read.irregular?.entries().map(([ballot, places]) => [convert(ballot), places]))
  return { ...read, ballots: read.ballots.map(convert), irregular }
}
