/** Explains how rankings or grades were counted, as HTML for reports and for the clerk's desk. */
import {
  type CountPart,
  type CountWords,
  explainResult,
  type PicturePart,
  type TablePart,
} from '../../../client/counting/index.ts'
import type { NumbersResult } from '../../../client/index.ts'
import { foreign, type Html, html } from '../html.ts'

/** Counts the ballots for a question, and explains the result. */
export function countHtml(result: NumbersResult, words: CountWords): Html {
  return html`<h3>${foreign(result.question.question)}</h3>${partsHtml(explainResult(result, words))}`
}

/** Formats the texts, tables and charts of an explanation as HTML. */
export function partsHtml(parts: readonly CountPart[]): Html {
  return html`${parts.map(partHtml)}`
}

function partHtml(part: CountPart): Html {
  if (part.kind === 'table') return html`${dividedTable(part)}`
  if (part.kind === 'rounds') return html``
  if (part.kind === 'picture') return pictureHtml(part)
  const lines = part.lines.map((line) => (part.isResult ? html`<strong>${line}</strong>` : line))
  return html`${lines.map((line) => html`<p>${line}</p>`)}`
}

/** Maximum number of numeric columns that fit on a page. */
const COLUMNS_MAX = 8

/** Splits a table that is too wide for paper into several tables, each of which repeats the text columns. */
function dividedTable({ caption, head, rows, texts }: TablePart): readonly Html[] {
  const tables: Html[] = []
  for (let from = texts; from < head.length || tables.length === 0; from += COLUMNS_MAX) {
    const of = <T>(cells: readonly T[]): readonly T[] => [
      ...cells.slice(0, texts),
      ...cells.slice(from, from + COLUMNS_MAX),
    ]
    const kind = (i: number): Html | undefined => (i < texts ? undefined : html` class="number"`)
    const heads = of(head).map((name, i) => html`<th scope="col"${kind(i)}>${name}</th>`)
    const body = rows.map(
      (row) =>
        html`<tr>${of(row).map((cell, i) => html`<td${kind(i)}>${i < texts ? foreign(cell) : cell}</td>`)}</tr>`,
    )
    tables.push(
      html`<table class="count"><caption>${caption}</caption><thead><tr>${heads}</tr></thead><tbody>${body}</tbody></table>`,
    )
  }
  return tables
}

/**
 * Draws a bar for each answer, with one segment per grade, labelled with the grade's number. The best grade
 * is darkest, and a line marks the median.
 */
function pictureHtml({ caption, rows }: PicturePart): Html {
  const bars = rows.map(({ answer, counts }) => {
    const all = counts.reduce((sum, count) => sum + count, 0)
    let at = 0
    const parts = counts.flatMap((count, i) => {
      const [x, width] = [at, (100 * count) / all]
      at += width
      if (count === 0) return []
      const shade = (0.45 * (counts.length - i)) / counts.length
      const number =
        width < NUMBERED_MIN ? undefined : html`<text x="${x + width / 2}%" y="14">${i + 1}</text>`
      return [
        html`<rect x="${x}%" width="${width}%" height="20" fill-opacity="${shade.toFixed(2)}"></rect>${number}`,
      ]
    })
    return html`<tr><th scope="row">${foreign(answer)}</th><td class="bar"><svg class="grades" width="100%" height="20" aria-hidden="true">${parts}<line x1="50%" x2="50%" y2="20"></line></svg></td></tr>`
  })
  return html`<table class="count"><caption>${caption}</caption><tbody>${bars}</tbody></table>`
}

/** Minimum width, in percent, that a segment needs for its number to be shown. */
const NUMBERED_MIN = 5
