/** Writes the explanation of a result as plain text. */

import type { CountPart, PicturePart } from '../../../../client/counting/parts.ts'
import { maxOf, sumOf } from '../../../../core/base/collections.ts'
import { tabulate } from '../../../../core/base/lists.ts'
import { oneLine } from '../format/text.ts'
import { divideTable, figuresTable } from './figures.ts'
import { shortenNames } from './short-names.ts'

export function partsText(parts: readonly CountPart[]): string {
  return parts
    .filter((part) => part.kind !== 'rounds')
    .map(partText)
    .join('\n\n')
}

function partText(part: Exclude<CountPart, { kind: 'rounds' }>): string {
  if (part.kind === 'text') return part.lines.map(oneLine).join('\n')
  if (part.kind === 'picture') return `${part.caption}\n\n${pictureText(part)}`

  const names = part.head
    .slice(0, part.texts)
    .map((_, i) => shortenNames(part.rows.map((row) => row[i] ?? '')))
  const rows = [
    part.head.map((name) => name.toLowerCase()),
    ...part.rows.map((row, line) => row.map((cell, i) => names[i]?.[line] ?? cell)),
  ]
  const tables = divideTable(rows, part.texts).map((table) => figuresTable(table, part.texts))
  return `${part.caption}:\n\n${tables.join('\n\n')}`
}

/** Width of each half of a chart of grades, in characters. */
const HALF = 20

/**
 * Draws a chart of each answer's grades. Each line shows evenly spaced samples of the answer's sorted grades,
 * with the median grade in brackets.
 */
function pictureText({ labels, rows }: PicturePart): string {
  const names = shortenNames(rows.map(({ answer }) => answer))
  const width = maxOf(labels, ({ length }) => length)
  const gap = width > 1 ? ' ' : ''
  const samples = Math.ceil(HALF / (width + gap.length))
  const sign = (grade: number): string => (labels[grade] ?? '-').padStart(width)

  const pictures = rows.map(({ counts, middle }, line) => {
    const ballots = sumOf(counts)
    const gradeAt = (ballot: number): number => {
      let before = ballot
      return counts.findIndex((count) => {
        before -= count
        return before < 0
      })
    }
    const side = (from: number): string =>
      tabulate(samples, (i) => sign(gradeAt(Math.floor(((from + i + 0.5) * ballots) / (2 * samples))))).join(
        gap,
      )
    return [names[line]!, [side(0), `[${sign(middle - 1)}]`, side(samples)].join(gap)]
  })
  return figuresTable([['answer', 'grades'], ...pictures], 2)
}
