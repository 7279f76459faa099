/** Draws the tables of a result. */

import { sortBy } from '../../core/base/lists.ts'
import type { TablePart } from '../counting/parts.ts'
import type { VotesRow, VotesTable } from '../verdict/view-types.ts'
import { drawBar, drawLineKey } from './pictures.ts'
import { type Drawing, draw, drawBox } from './tree.ts'

/** Maximum number of numeric columns that fit on a sheet of paper. */
const MAX_COLUMNS = 8

/** Maximum length of a text that may widen its column. A longer text may break inside a word. */
const MAX_UNBROKEN_LENGTH = 16

/** Draws the votes of a question, with a bar below each name. Screen readers name the table by `question`. */
export function drawVotes(question: string, table: Omit<VotesTable, 'notes'>): Drawing {
  const { heading, columns, rows, lines } = table
  const percents = lines.map(({ percent }) => percent)
  const body = rows.map((row) =>
    draw(
      'tr',
      { class: row.isWinner ? `is-${row.kind} is-winner` : `is-${row.kind}` },
      drawNameCell(row, percents),
      row.cells.map((cell, i) => draw('td', { class: 'number', 'data-column': columns[i]! }, cell)),
    ),
  )

  return [
    draw(
      'table',
      { class: table.isBudget ? 'votes projects' : 'votes' },
      draw('caption', {}, { foreign: question }),
      drawHead([heading], columns),
      draw('tbody', {}, body),
    ),
    sortBy(lines, ({ percent }) => percent).map(({ label }) => drawLineKey(label)),
  ]
}

function drawNameCell(row: VotesRow, lines: readonly number[]): Drawing {
  const { kind, name, mark, reason, bar } = row
  const isChoice = kind !== 'blank' && kind !== 'invalid'
  return draw(
    'th',
    { scope: 'row' },
    isChoice ? { foreign: name } : name,
    mark !== undefined && [' ', draw('span', { class: 'outcome' }, mark)],
    bar !== undefined && drawBar(bar, isChoice ? lines : []),
    reason !== undefined && drawBox('reason', reason, drawPayments(row)),
  )
}

function drawPayments({ payments }: VotesRow): Drawing {
  if (payments === undefined) return []
  const items = payments.items.map(([name, amount]) => [draw('dt', {}, name), draw('dd', {}, amount)])
  return draw('details', {}, draw('summary', {}, payments.heading), draw('dl', {}, items))
}

function drawHead(texts: readonly string[], numbers: readonly string[]): Drawing {
  const cells = [
    texts.map((name) => draw('th', { scope: 'col' }, name)),
    numbers.map((name) => draw('th', { scope: 'col', class: 'number' }, name)),
  ]
  return draw('thead', {}, draw('tr', {}, cells))
}

/**
 * Draws a table of a count. If it is too wide for paper, it becomes several tables that repeat the text
 * columns. In a narrow window each one scrolls sideways, also by keyboard.
 */
export function drawCountTable({ caption, head, rows, texts }: TablePart): Drawing {
  const tables: Drawing[] = []
  for (let from = texts; from < head.length || tables.length === 0; from += MAX_COLUMNS) {
    const body = rows.map((row) =>
      draw(
        'tr',
        {},
        row.slice(0, texts).map(drawTextCell),
        row.slice(from, from + MAX_COLUMNS).map((cell) => draw('td', { class: 'number' }, cell)),
      ),
    )
    const heads = drawHead(head.slice(0, texts), head.slice(from, from + MAX_COLUMNS))
    const table = draw('table', {}, draw('caption', {}, caption), heads, draw('tbody', {}, body))
    tables.push(
      draw('div', { class: 'scrolled', tabindex: '0', role: 'group', 'aria-label': caption }, table),
    )
  }
  return tables
}

function drawTextCell(text: string): Drawing {
  if (text === '') return draw('td')
  const content = text.length > MAX_UNBROKEN_LENGTH ? drawBox('long', text) : text
  return draw('th', { scope: 'row' }, content)
}
