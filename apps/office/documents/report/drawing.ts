/** Writes drawings as HTML, for reports and for the clerk's desk. */

import { drawProse } from '../../../../client/drawing/prose.ts'
import type { Drawing } from '../../../../client/drawing/tree.ts'
import { type Html, html, userText } from '../../base/format/html.ts'
import { lineHtml } from './custody.ts'

/** Writes a drawing. Escapes all texts and all values of attributes. */
export function drawingHtml(drawing: Drawing): Html {
  if (typeof drawing === 'string') return lineHtml(drawing)
  if ('foreign' in drawing) return userText(drawing.foreign)
  if (!('tag' in drawing)) return html`${drawing.map(drawingHtml)}`
  const { tag, attributes, children } = drawing
  const written = Object.entries(attributes).map(([name, value]) => html` ${name}="${value}"`)
  return html`<${tag}${written}>${drawingHtml(children)}</${tag}>`
}

/** Writes an administrator's text with its paragraphs, lists and links. */
export function proseHtml(text: string): Html {
  return drawingHtml(drawProse(text))
}
