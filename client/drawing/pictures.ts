/**
 * Draws the pictures of a result. Screen readers skip them, because tables and sentences say the same. Bars
 * are SVG, because the content security policies forbid `style` attributes and printers drop backgrounds.
 */

import { sumOf } from '../../core/base/collections.ts'
import type { PicturePart, RoundBar, RoundPicture, RoundsPart } from '../counting/parts.ts'
import type { SeatGroup } from '../verdict/view-types.ts'
import { type Drawing, draw, drawBox } from './tree.ts'

/** Maximum number of rounds in a picture. A longer count shows its first round and its last ones. */
const MAX_ROUNDS = 8

/** Minimum width, in percent, at which the segment of a grade has room for its number. */
const MIN_NUMBERED_PERCENT = 6

const HIDDEN = { 'aria-hidden': 'true' } as const

function percent(value: number): string {
  return `${Number(value.toFixed(2))}%`
}

function drawRectangle(kind: string, from: number, width: number): Drawing {
  return draw('rect', { class: kind, x: percent(from), y: '20%', width: percent(width), height: '60%' })
}

function drawUpright(at: number): Drawing {
  const ends = { x1: percent(at), x2: percent(at), y2: '100%' }
  return [draw('line', { class: 'halo', ...ends }), draw('line', ends)]
}

/** Draws a bar that `lines` cross. Its last part, `gained`, is lighter. All numbers are from 0 to 100. */
export function drawBar(length: number, lines: readonly number[], gained = 0): Drawing {
  return draw(
    'svg',
    { class: 'bar', ...HIDDEN },
    drawRectangle('track', 0, 100),
    drawRectangle('filled', 0, length),
    gained > 0 && drawRectangle('gained', length - gained, gained),
    lines.map(drawUpright),
  )
}

/** Says what the line across the bars means. */
export function drawLineKey(label: string): Drawing {
  return draw('p', { class: 'line-key' }, label)
}

/** Draws a dot for each seat. Each group has its name below its dots, so the picture needs no colours. */
export function drawSeats(groups: readonly SeatGroup[]): Drawing {
  const drawn = groups.map(({ kind, name, seats }) =>
    drawBox(
      `is-${kind}`,
      drawBox('dots', new Array<Drawing>(seats).fill(draw('span'))),
      kind === 'won' ? { foreign: name } : name,
      seats > 1 && [' ', draw('b', {}, String(seats))],
    ),
  )
  return draw('div', { class: 'seats', ...HIDDEN }, drawn)
}

/** Draws a small bar chart for each round. All charts have the same scale. */
export function drawRounds({ caption, scale, rounds }: RoundsPart): Drawing {
  const shown = rounds.filter((_, i) => i === 0 || i > rounds.length - MAX_ROUNDS)
  const charts = shown.map((round) => drawRound(round, scale))
  return drawFigure(caption, drawBox('rounds', charts))
}

function drawRound({ title, line, bars, exhausted }: RoundPicture, scale: number): Drawing {
  const lengthOf = (votes: number): number => (100 * votes) / scale
  const drawRow = ({ name, votes, label, gained, fate }: RoundBar, lines: readonly number[]): Drawing =>
    drawBox(
      fate?.kind === 'elected' ? 'runner is-winner' : 'runner',
      draw('span', {}, name, fate && [' ', draw('span', { class: 'outcome' }, fate.label)]),
      draw('span', { class: 'number' }, label),
      drawBar(lengthOf(votes), lines, lengthOf(gained?.votes ?? 0)),
      gained && draw('small', {}, gained.label),
    )

  return draw(
    'div',
    {},
    draw('p', { class: 'round' }, title),
    bars.map((bar) => drawRow(bar, [lengthOf(line.votes)])),
    exhausted && drawRow(exhausted, []),
    drawLineKey(line.label),
  )
}

/** Draws a bar of each answer's grades. The best grade is darkest, and a line marks the median. */
export function drawGrades({ caption, labels, rows }: PicturePart): Drawing {
  const bars = rows.map(({ answer, counts }) =>
    drawBox(
      'runner',
      answer,
      draw('svg', { class: 'grades' }, drawSegments(counts, labels), drawUpright(50)),
    ),
  )
  return drawFigure(caption, bars)
}

function drawSegments(counts: readonly number[], labels: readonly string[]): Drawing {
  const total = sumOf(counts)
  const drawn: Drawing[] = []
  let from = 0
  for (const [grade, count] of counts.entries()) {
    if (count === 0) continue

    const width = (100 * count) / total
    const shade = ((0.45 * (counts.length - grade)) / counts.length).toFixed(2)
    drawn.push(
      draw('rect', { x: percent(from), width: percent(width), height: '100%', 'fill-opacity': shade }),
    )
    if (width >= MIN_NUMBERED_PERCENT)
      drawn.push(draw('text', { x: percent(from + width / 2), y: '70%' }, labels[grade] ?? ''))
    from += width
  }
  return drawn
}

function drawFigure(caption: string, content: Drawing): Drawing {
  return draw('figure', HIDDEN, draw('figcaption', {}, caption), content)
}
