/** Counts rankings or grades, and explains the count with sentences, tables and bar charts. */
import {
  type CountPart,
  type CountTexts,
  explainResult,
  methodText,
  type PicturePart,
  type TablePart,
  tieRules,
} from '../../../../client/counting/index.ts'
import type { NumbersResult } from '../../../../client/index.ts'
import type { NumbersQuestion } from '../../../../core/election/internal.ts'
import { type Attributes, element, inOrder } from '../../parts/element.ts'
import { translationOf } from '../../parts/original.ts'
import type { Words } from '../words.ts'

/**
 * Returns elements that explain how a result was counted. If `shown` is a question instead of a result, the
 * elements explain the counting method and how it breaks ties.
 */
export function countElements(
  { format }: Words,
  texts: CountTexts,
  shown: NumbersResult | NumbersQuestion,
): readonly HTMLElement[] {
  const words = { texts, number: format.number, name: translated, all: format.all }
  if ('kind' in shown) return explainResult(shown, words).flatMap((part) => partElements(part, texts))
  const lines = [methodText(shown, words) ?? texts.noMethod, ...tieRules(shown, words)]
  return lines.map((line) => element('p', {}, line))
}

/**
 * Formats a name for display. A name that has a translation appears as "translation (name)". Unicode isolates
 * preserve the writing direction of each part.
 */
function translated(name: string): string {
  const translation = translationOf(name)?.text
  if (translation !== undefined) return `${isolated(translation)} (${isolated(name)})`
  return /^\d+$/.test(name) ? name : isolated(name)
}

/**
 * Wraps a text in Unicode bidirectional isolates. Also removes direction marks from the text, because those
 * marks could reorder the names that follow.
 */
function isolated(text: string): string {
  return `\u2068${inOrder(text).replace(/[\n\x85\u2029]/g, ' ')}\u2069`
}

function partElements(part: CountPart, texts: CountTexts): readonly HTMLElement[] {
  if (part.kind === 'table') return [tableElement(part, texts)]
  if (part.kind === 'rounds') return []
  if (part.kind === 'picture') return [pictureElement(part)]
  return part.lines.map((line) =>
    element('p', {}, part.isResult ? element('strong', { class: 'lead' }, line) : line),
  )
}

/** Draws a table. The table can have many columns, so it scrolls sideways, by mouse or by keyboard. */
function tableElement(
  { caption, head, rows, texts: textColumns }: TablePart,
  texts: CountTexts,
): HTMLElement {
  const kind = (i: number): Attributes => (i < textColumns ? {} : { class: 'number' })
  const answers = head.indexOf(texts.answer)
  const heads = head.map((name, i) => element('th', { scope: 'col', ...kind(i) }, name))
  const body = rows.map((row) =>
    element(
      'tr',
      {},
      ...row.map((cell, i) =>
        i === answers ? element('th', { scope: 'row' }, cell) : element('td', kind(i), cell),
      ),
    ),
  )
  const table = element(
    'table',
    {},
    element('caption', {}, caption),
    element('thead', {}, element('tr', {}, ...heads)),
    element('tbody', {}, ...body),
  )
  return element('div', { class: 'scrolled', tabindex: '0', role: 'group', 'aria-label': caption }, table)
}

/** Minimum width, in percent, at which a segment of a bar is labelled with its grade number. */
const NUMBERED_MIN = 8

/**
 * Draws one bar for each answer, with a segment for each grade. The best grade has the strongest colour, and
 * a line marks the middle of the bar. Screen readers skip the bars, because the table above has the same
 * figures.
 */
function pictureElement({ caption, rows }: PicturePart): HTMLElement {
  const bars = rows.flatMap(({ answer, counts }) => {
    const all = counts.reduce((sum, count) => sum + count, 0)
    const parts = counts.map((count, i) => {
      const width = (100 * count) / all
      const part = element('span', {}, width < NUMBERED_MIN ? '' : String(i + 1))
      // The content security policy forbids `style` attributes, but allows scripts to set `style` properties.
      part.style.inlineSize = `${width}%`
      part.style.setProperty('--strength', `${Math.round((45 * (counts.length - i)) / counts.length)}%`)
      return part
    })
    return [element('p', {}, answer), element('div', { class: 'grades' }, ...parts)]
  })
  return element(
    'figure',
    {},
    element('figcaption', {}, caption),
    element('div', { 'aria-hidden': 'true' }, ...bars),
  )
}
