/** Defines the tree of a drawing. Its strings are always text, and are never parsed as markup. */
import { compact } from '../../core/base/lists.ts'

/** A string may have names in Unicode isolation marks. A list stands for its items, one after another. */
export type Drawing = string | DraftText | DrawnElement | readonly Drawing[]

/** A text of the draft. A screen isolates its writing direction, and may add its translation. */
export interface DraftText {
  readonly foreign: string
}

export interface DrawnElement {
  /** The name of an HTML or SVG element. Like the names of attributes, it must not come from users. */
  readonly tag: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: readonly Drawing[]
}

/** Creates an element. Children that are `undefined` or `false` are left out. */
export function draw(
  tag: string,
  attributes: DrawnElement['attributes'] = {},
  ...children: readonly (Drawing | undefined | false)[]
): DrawnElement {
  return { tag, attributes, children: compact(children) }
}

/** Creates a `div` of a class. */
export function drawBox(
  className: string,
  ...children: readonly (Drawing | undefined | false)[]
): DrawnElement {
  return draw('div', { class: className }, ...children)
}

/** Draws a paragraph for each line. */
export function paragraphs(lines: readonly string[]): Drawing {
  return lines.map((line) => draw('p', {}, line))
}
