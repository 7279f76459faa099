/** Draws the table of a whole vote. In a narrow window, the cells of a row stand below each other. */
import { compact, unique } from '../../core/base/lists.ts'
import type { VerdictChart } from '../verdict/chart.ts'
import type { OverviewRow } from '../verdict/overview.ts'
import type { VerdictTexts } from '../verdict/texts.ts'
import { drawBar } from './pictures.ts'
import { drawVotes } from './tables.ts'
import { type Drawing, draw, drawBox, paragraphs } from './tree.ts'

/** Draws outcomes and votes, or else the figures to compare if any row has such. */
export function drawOverview(rows: readonly OverviewRow[], texts: VerdictTexts): Drawing {
  const { overview: t, columns } = texts
  const labels = unique(rows.flatMap(({ checks = [] }) => checks.map(({ label }) => label)))
  const hasChecks = labels.length > 0
  const hasVotes = !rows.every(({ budget }) => budget)
  const heads = [t.subject, ...(hasChecks ? labels : compact([t.outcome, hasVotes && columns.votes]))]

  const head = heads.map((text) => draw('th', { scope: 'col' }, text))
  const body = rows.map((row) =>
    draw(
      'tr',
      { class: `is-${row.call.tone}` },
      drawSubjectCell(row),
      drawCells(row, labels, heads.length - 1),
    ),
  )

  const table = draw(
    'table',
    { class: hasChecks ? 'overview has-checks' : 'overview' },
    draw('caption', {}, t.title),
    draw('thead', {}, draw('tr', {}, head)),
    draw('tbody', {}, body),
  )
  return [table, rows.map((row) => drawProjects(row, rows.length > 1, texts))]
}

/** Draws the projects of a budget. Beside other questions or ballot papers, they are folded. */
function drawProjects({ budget }: OverviewRow, isFolded: boolean, { projects: t }: VerdictTexts): Drawing {
  if (budget?.table === undefined) return []
  const { title, question, table } = budget
  const list = drawBox(
    'decision',
    drawVotes(question, table),
    drawBox('small-print', paragraphs(table.notes)),
  )
  return isFolded
    ? draw('details', { class: 'all-projects' }, draw('summary', {}, t.all({ title })), list)
    : list
}

function drawSubjectCell({ name, href, question, turnout, checks, notes }: OverviewRow): Drawing {
  const title = name ?? question ?? ''
  return draw(
    'th',
    { scope: 'row' },
    draw('div', { class: 'title', translate: 'no' }, href ? draw('a', { href }, title) : title),
    turnout && drawBox('minor', turnout),
    name && question && draw('div', { class: 'asked', translate: 'no' }, question),
    checks && drawNotes(notes),
  )
}

function drawCells(row: OverviewRow, labels: readonly string[], width: number): Drawing {
  const { call, chart, checks, notes } = row
  if (checks !== undefined)
    return labels.map((label) => {
      const { value = '–', differs = false } = checks.find((check) => check.label === label) ?? {}
      return draw('td', { 'data-column': label }, differs ? draw('strong', {}, `≠ ${value}`) : value)
    })

  const outcome = [
    drawBox(
      'call',
      call.lines.map((line) => [draw('strong', {}, line), ' ']),
      call.label && draw('span', { class: 'badge' }, call.label),
    ),
    drawNotes(notes),
  ]

  if (chart === undefined || labels.length > 0) return draw('td', { colspan: `${width}` }, outcome)
  return [draw('td', {}, outcome), draw('td', {}, drawChart(chart))]
}

function drawNotes(notes: readonly string[]): Drawing {
  return notes.map((note) => drawBox('caveat', note))
}

function drawChart({ captions, bars, lines }: VerdictChart): Drawing {
  const percents = lines.map(({ percent }) => percent)
  const items = bars.map(({ name, value, share = '', length, isWinner }) =>
    draw(
      'div',
      isWinner ? { class: 'is-ahead' } : {},
      draw('span', { translate: 'no' }, name),
      length === undefined ? draw('span') : drawBar(length, percents),
      [' ', draw('b', {}, value), ' ', draw('span', { class: 'minor' }, share)],
    ),
  )

  const key = [...captions, ...lines.map(({ label }) => label)].join(' · ')
  return [drawBox('chart', items), key && drawBox('minor', key)]
}
