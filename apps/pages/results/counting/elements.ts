/** Counts rankings or grades, and shows the explanation: sentences, tables, and pictures of grades. */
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
 * Explains how a result was counted. Given a question without a result, explains the counting method and its
 * rules for ties.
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
 * Writes a name, preceded by its translation if there is one. Unicode isolates keep each text's direction of
 * writing.
 */
function translated(name: string): string {
  const translation = translationOf(name)?.text
  if (translation !== undefined) return `${isolated(translation)} (${isolated(name)})`
  return /^\d+$/.test(name) ? name : isolated(name)
}

/**
 * Wraps a text in Unicode isolates. Also removes direction marks from the text, because they could reorder
 * the names that follow it.
 */
function isolated(text: string): string {
  return `\u2068${inOrder(text).replace(/[\n\x85\u2029]/g, ' ')}\u2069`
}

function partElements(part: CountPart, texts: CountTexts): readonly HTMLElement[] {
  if (part.kind === 'table') return [tableElement(part, texts)]
  if (part.kind === 'picture') return [pictureElement(part)]
  return part.lines.map((line) =>
    element('p', {}, part.isResult ? element('strong', { class: 'lead' }, line) : line),
  )
}

/** Draws a table that can be scrolled sideways, also with the keyboard, because it can have many columns. */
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

/** Minimum width of a bar's segment, in percent, at which the segment shows its grade's number. */
const NUMBERED_MIN = 8

/**
 * Draws a bar for each answer; the best grade has the strongest colour, and a line marks the middle. Screen
 * readers skip the bars, because the table above has the same figures.
 */
function pictureElement({ caption, rows }: PicturePart): HTMLElement {
  const bars = rows.flatMap(({ answer, counts }) => {
    const all = counts.reduce((sum, count) => sum + count, 0)
    const parts = counts.map((count, i) => {
      const width = (100 * count) / all
      const part = element('span', {}, width < NUMBERED_MIN ? '' : String(i + 1))
      // The content security policy forbids a style attribute, but allows setting the property.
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
