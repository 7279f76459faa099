/**
 * Estimates whether a letter fits on its page. The figures follow the style sheet in `page.ts`. Only a
 * browser knows the fonts, so the estimate gives only a warning. Letters with check numbers need a known number
 * of pages, so the estimate also decides where their pages end.
 */

import { sumOf } from '../../../../core/base/collections.ts'
import type { Html } from '../../base/format/html.ts'
import type { LetterField } from './fields.ts'
import { widthOf } from './letterhead.ts'
import { lineHas, type TemplateBlock, type TemplatePart } from './template.ts'

/** The printable height of US Letter, which is less than that of A4. */
export const PAGE_MM = 244
/** The height of the line with the voter's name, at the foot of each page of a letter with check numbers. */
const FOOT_MM = 6
const HEADING_MM = 10
const GAP_MM = 2
/** The usual length of a field's text. */
const FIELD_LENGTH = 30

/** The facts of a letter on which the height of its text depends. */
interface Front {
  readonly template: readonly TemplateBlock[]
  readonly language: { readonly tag: string }
  readonly address?: object
  readonly head?: object | undefined
  readonly election: string
  readonly description?: string
  readonly papers?: readonly string[]
  readonly where: string
  readonly contact?: string
  readonly isPractice?: true
}

/** A part of a letter that stays on one page. */
export interface UnbreakableBlock {
  readonly html: Html
  readonly mm: number
  /** How much of the following blocks must fit on the same page. */
  readonly aheadMm?: number
}

export function mayOverflow(content: Front): boolean {
  const { top, blocks } = estimateHeights(content)
  return top + sumOf(blocks) > PAGE_MM
}

/** Whether a page of a letter with check numbers would cut off a paragraph. */
export function hasOverlongBlock(content: Front): boolean {
  return estimateHeights(content).blocks.some((mm) => mm > PAGE_MM - FOOT_MM)
}

/** Estimates the height that a practice mark, and unusually long fields, add to a letter. */
export function estimateSurplus({ election, where, contact = '', isPractice }: Front): number {
  const lines = (text: string, perLine: number): number => Math.floor(widthOf(text) / perLine)
  return 7.5 * lines(election, 40) + 5 * (lines(where, 60) + lines(contact, 60)) + (isPractice ? 7 : 0)
}

/** Divides blocks into pages. */
export function paginate(blocks: readonly UnbreakableBlock[]): readonly (readonly Html[])[] {
  const pages: Html[][] = []
  let used = Number.POSITIVE_INFINITY
  for (const { html, mm, aheadMm = 0 } of blocks) {
    if (used + mm + aheadMm > PAGE_MM - FOOT_MM) {
      pages.push([])
      used = 0
    }
    pages.at(-1)!.push(html)
    used += mm
  }
  return pages
}

/** Estimates the height of a letter's head, and of each block of its template. */
export function estimateHeights({
  template,
  address,
  head,
  language,
  description = '',
  papers = [],
}: Front): {
  readonly top: number
  readonly blocks: readonly number[]
} {
  const lineMm = address ? 4.5 : head ? 4.8 : 5.4
  const perLine = address ? 95 : 88
  const codeMm = address ? 32 : 38
  const widths: Partial<Record<LetterField, number>> = {
    description: widthOf(description),
    papers: widthOf(papers.join(', ')),
  }

  const partWidth = (part: TemplatePart): number =>
    'text' in part ? widthOf(part.text) : ('field' in part && widths[part.field]) || FIELD_LENGTH
  const lineHeight = (parts: readonly TemplatePart[]): number => {
    // Text flows beside a QR code that stands alone.
    if (lineHas(parts, 'code')) return parts.length > 1 ? codeMm : 0
    return lineMm * Math.ceil(sumOf(parts, partWidth) / perLine)
  }

  const blocks = template.map(({ kind, lines }) =>
    kind === 'heading' ? HEADING_MM : GAP_MM + sumOf(lines, lineHeight),
  )
  const window = /^ja\b/.test(language.tag) ? 42 : 67
  return { top: address ? window : head ? 26 : 0, blocks }
}
