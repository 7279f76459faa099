/** Draws the view of a result with the characters of a terminal. */

import { isExchange } from '../../../../client/verdict/json.ts'
import { paymentsText } from '../../../../client/verdict/projects.ts'
import type { VerdictLocale } from '../../../../client/verdict/texts.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import type { QuestionView, SeatGroup, VotesTable } from '../../../../client/verdict/view-types.ts'
import { maxOf } from '../../../../core/base/collections.ts'
import { compact, sortBy } from '../../../../core/base/lists.ts'
import { count, indent, oneLine, pairs, table } from '../format/text.ts'
import { partsText } from './parts-text.ts'

/** Width of a bar, in characters. */
const BAR_WIDTH = 20
/** Maximum number of seats that are drawn for one group. Its number is always written. */
const DRAWN_SEATS_MAX = 50
const SEAT_SIGNS: Readonly<Record<SeatGroup['kind'], string>> = { won: '●', undecided: '?', empty: '○' }

/** Draws each question with its verdict, its votes and its rule, then the turnout, and whether all is final. */
export function drawResult(decision: DecidedElection, words: VerdictLocale): string {
  const { finality, questions, turnout } = resultView(decision, words)
  const more = isExchange(decision) ? [] : [linesText(turnout), linesText(finality)]
  return paragraphs([...questions.map((view) => questionText(view)), ...more])
}

/** Draws a result in few lines. It leaves out each rule, because its verdict says what the rule needed. */
export function drawBriefResult(decision: DecidedElection, words: VerdictLocale): string {
  const { finality, questions, turnout } = resultView(decision, words)
  const drawn = questions.map((view) =>
    questionText(view.reasons.length === 0 ? view : { ...view, rule: [] }, '\n'),
  )
  return paragraphs([...drawn, isExchange(decision) ? '' : linesText([...turnout, ...finality])])
}

/** Draws one question with its verdict, its votes and its rule. */
export function questionText(view: QuestionView, gap = '\n\n'): string {
  const seats = view.seats.map(({ kind, name, seats }) => {
    const signs = SEAT_SIGNS[kind].repeat(Math.min(seats, DRAWN_SEATS_MAX))
    return [seats > DRAWN_SEATS_MAX ? `${signs}…` : signs, `${name}: ${count(seats, 'seat')}`] as const
  })
  const content = paragraphs([
    linesText([...view.headline, ...view.reasons]),
    pairs(seats),
    view.table ? tableText(view.table, gap) : '',
    partsText(view.details),
    view.rule.length === 0 ? '' : `The rule:\n${indent(linesText(view.rule))}`,
  ])
  return `${oneLine(view.question)}${gap}${indent(content)}`
}

function tableText({ heading, columns, rows, lines, notes, isBudget }: VotesTable, gap: string): string {
  const widths = columns.map((name, i) => maxOf(rows, ({ cells }) => cells[i]!.length, name.length))
  const aligned = (cells: readonly string[]): readonly string[] =>
    cells.map((cell, i) => cell.padStart(widths[i]!))
  const sorted = sortBy(lines, ({ percent }) => percent)
  const percents = sorted.map(({ percent }) => percent)

  // The reasons of projects take the place of the bars. They are no column, because they can be long.
  const body = rows.map(({ kind, name, cells, bar, mark = '' }) => [
    kind === 'candidate' ? `  ${name}` : name,
    ...aligned(cells),
    ...(isBudget ? [] : [bar === undefined ? mark : `${barText(bar, percents)}  ${mark}`.trimEnd()]),
  ])
  const [head, dashes, ...drawnRows] = table([[heading, ...aligned(columns)], ...body]).split('\n')
  const explained = drawnRows.flatMap((line, i) => {
    if (!isBudget) return line
    const row = rows[i]!
    const payments = paymentsText(row)
    return compact([
      `${line}  ${oneLine(compact([row.mark, row.reason]).join('. '))}`,
      payments && indent(oneLine(payments)),
    ])
  })
  const drawn = [head, dashes, ...explained].join('\n').replace(/ +$/gm, '')
  return paragraphs([drawn, linesText([...sorted.map(({ label }) => `| ${label}`), ...notes])], gap)
}

/**
 * Draws a bar with a `|` for each line. Rounding never lets the bar touch a line that it has missed. All
 * numbers are percentages, and `lines` ascend.
 */
export function barText(percent: number, lines: readonly number[]): string {
  const lengthOf = (value: number): number => Math.round((value * BAR_WIDTH) / 100)
  const pieces: string[] = []
  let start = 0
  for (const line of lines) {
    const width = Math.max(1, lengthOf(line) - start)
    pieces.push(fillBar(percent >= line ? width : Math.min(width - 1, lengthOf(percent) - start), width))
    start += width
  }
  return [...pieces, fillBar(lengthOf(percent) - start, BAR_WIDTH - start)].join('|')
}

function fillBar(length: number, width: number): string {
  return '█'.repeat(Math.max(0, length)).padEnd(width, '·')
}

function linesText(lines: readonly string[]): string {
  return lines.map(oneLine).join('\n')
}

function paragraphs(texts: readonly string[], gap = '\n\n'): string {
  return texts.filter(Boolean).join(gap)
}
