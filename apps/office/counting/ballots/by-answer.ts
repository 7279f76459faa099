/** Reads spreadsheets that have a column for each answer, with the answer's places, grades or points. */

import { labelled, numberInName } from '../../../../client/counting/grade-labels.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Optional } from '../../base/lists.ts'
import { listText } from '../../base/terminal/figures.ts'
import { optionText } from './advice.ts'
import { isAmong, numberIn, rankIn, wordKey } from './cells.ts'
import { isOwnHeading } from './count-note.ts'
import {
  type BallotColumn,
  type BallotTable,
  type CountColumns,
  columnsOption,
  countCopies,
  nameAnswers,
  rowText,
  warnOfRows,
} from './layout.ts'
import type { BallotMapping } from './mapping.ts'
import { expandBallots, type FileRankings, quote, rejectFile } from './rankings.ts'

/** Reads the columns of the answers. */
export function readByAnswer(table: BallotTable, parts: CountColumns, mapping: BallotMapping): FileRankings {
  const { headingRow, rows, number, grades } = table
  const { used } = parts
  const isUnnamed = !headingRow && !mapping.answers
  const answers = mapping.answers ?? nameAnswers(used, table)
  const counts = rows.map((row) => countCopies(row, parts, table))

  const texts = used.flatMap((column) => column.texts)
  const twice = answers.findIndex((name, i) => isAmong(name, answers.slice(0, i)))
  if (twice !== -1)
    rejectFile(
      `two columns are headed ${quote(answers[twice]!)}; rename one. ` +
        `To count without the second, give ${columnsOption('--leave-out', used[twice]!)}`,
      say.rankings.twice({ name: quote(answers[twice]!) }),
    )

  const ballots = rows.map(({ cells, number: line }) =>
    used.map((column, i) => {
      const cell = cells[column.at] ?? ''
      return (
        number(cell) ??
        rejectFile(
          `line ${line}: ${quote(cell)} for ${answers[i]} ` +
            (grades ? 'is none of the grades; ' : 'is neither a whole number nor a mark; ') +
            'correct the cell, or name the words for grades, best first, with --grades. ' +
            `To count without the column, give ${columnsOption('--leave-out', column)}`,
          say.rankings.cell({ line, text: quote(cell), isGraded: Boolean(grades) }),
        )
      )
    }),
  )
  refuseCrosses(table, used)
  // A list that psephos wrote has the position of each grade.
  const isOwn = isOwnHeading(headingRow?.cells[0])
  if (grades && !isOwn) refuseOtherGrades(texts, grades, table)

  const hasOrdinals = !grades && texts.some(rankIn)
  const isWord = (text: string): boolean => isAmong(text, grades) && !/^\d+$/.test(text)
  const entries = ballots.map((ballot, i) => ({ ballot, line: rows[i]!.number, count: counts[i]! }))
  const names = (isUnnamed && table.answers) || answers
  return {
    ...expandBallots(entries, answers),
    ...(texts.some(isWord) && { kind: 'grades', grades }),
    ...(hasOrdinals && { kind: 'places' }),
    isUnnamed,
    account: [`a row for each ballot, a column for each answer: ${listText(names)}`],
    warnings: compact([
      table.isRanked && warnOfJoinedPlaces(table, ballots),
      grades && !isOwn && warnOfNumberedGrades(texts, grades),
    ]),
  }
}

/**
 * Refuses a number that is in the name of one grade, such as "5 stars", but would count as another. Also
 * refuses a sheet in which one number would count by its name, and another by its position.
 */
function refuseOtherGrades(
  texts: readonly string[],
  grades: readonly string[],
  { number }: BallotTable,
): void {
  const bareNames = grades.map((name) => numberInName(name) ?? name)
  // A number that several grades have, as in "B1" and "C1", names none of them.
  const labels = bareNames.map((label, i) =>
    bareNames.indexOf(label) === bareNames.lastIndexOf(label) ? label : grades[i]!,
  )
  const namedBy = (text: string): number => labelled(labels, `${numberIn(text)}`)
  const numbers = texts.filter((text) => /\p{Nd}/u.test(text) && numberIn(text) !== undefined)

  for (const text of numbers) {
    const named = namedBy(text)
    if (named > 0 && named !== number(text) && !isAmong(text, grades))
      rejectFile(
        `${quote(text)} can mean the grade ${quote(grades[named - 1]!)}, or count from the best grade; ` +
          'write the whole names of the grades in the cells. ' +
          `If the numbers are the grades, you can give ${optionText('--grades', labels)}`,
      )
  }

  const positions = numbers.filter((text) => grades[numberIn(text)! - 1] !== undefined)
  const moved = positions.find((text) => number(text) !== numberIn(text))
  const unnamed = positions.find((text) => namedBy(text) === 0)
  if (moved && unnamed)
    rejectFile(
      `${quote(moved)} would count as the grade ${quote(grades[number(moved)! - 1]!)}, but ` +
        `${quote(unnamed)} as a position from the best grade; write the whole names of the grades in the ` +
        'cells, or give the numbers of the cells with --grades, best first',
    )
}

/** Warns of numbers that stand for grades. They can be stars, of which the most are best. */
function warnOfNumberedGrades(texts: readonly string[], grades: readonly string[]): Optional<string> {
  const [best = 0, worst = 0] = [grades[0], grades.at(-1)].map((name = '') =>
    rankIn(name) ? Number.NaN : Number(numberInName(name)?.replace(',', '.')),
  )
  if (best < worst)
    return (
      `${grades[0]} counts as the best grade, and ${grades.at(-1)} as the worst. ` +
      `If the highest number is best, give ${optionText('--grades', grades.toReversed())}`
    )

  const isPosition = (text: string): boolean =>
    /^[1-9]/.test(text) && !isAmong(text, grades) && !grades.map(Number).includes(numberIn(text)!)

  const falling = optionText(
    '--grades',
    grades.map((_, i) => `${grades.length - i}`),
  )
  return (
    texts.some(isPosition) &&
    `1 counts as the best grade, ${quote(grades[0]!)}. If the highest number is best, give ${falling}`
  )
}

/** Warns of ballots whose best place is beyond the last one, such as 213 for 2, 1, 3. */
function warnOfJoinedPlaces({ rows }: BallotTable, ballots: readonly NumbersBallot[]): Optional<string> {
  const isBeyond = (ballot: NumbersBallot): boolean =>
    ballot.some(Boolean) && ballot.every((place) => place === 0 || place > ballot.length)
  return warnOfRows(
    rows.filter((_, i) => isBeyond(ballots[i]!)),
    'the best place exceeds the number of answers in',
    'Write each place in its own cell',
  )
}

/** Refuses a cross beside a tick or a first place. There, it can mean "no". */
function refuseCrosses({ rows, number }: BallotTable, used: readonly BallotColumn[]): void {
  const isCross = (cell: string): boolean => /^[x×]$/.test(wordKey(cell))
  if (!used.some(({ texts }) => texts.some(isCross))) return

  for (const row of rows) {
    const marked = used.filter(({ at }) => number(row.cells[at] ?? '') === 1)
    const notCrossed = marked.find(({ at }) => !isCross(row.cells[at]!))
    if (notCrossed && marked.some(({ at }) => isCross(row.cells[at]!)))
      rejectFile(
        `${rowText(row)} has a cross that can mean yes or no; write 1 for yes, and nothing for no. ` +
          `If ${notCrossed.title} is no answer, give ${columnsOption('--leave-out', notCrossed)}`,
      )
  }
}
