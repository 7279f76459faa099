/** Turns a drawing into DOM nodes. */
import type { Drawing } from '../../../client/drawing/tree.ts'
import { userText } from './element.ts'

export type DomNodes = readonly (Node | string)[]

const HTML = 'http://www.w3.org/1999/xhtml'
const SVG = 'http://www.w3.org/2000/svg'

/**
 * The roles of a table's parts, by tag or scope. Without them, Safari 16 no longer presents a table to screen
 * readers once the style for narrow windows has changed its layout.
 */
const ROLES: Readonly<Record<string, string>> = {
  table: 'table',
  thead: 'rowgroup',
  tbody: 'rowgroup',
  tr: 'row',
  td: 'cell',
  col: 'columnheader',
  row: 'rowheader',
}

/** Creates the nodes of a drawing. `outer` is the namespace of the element around them. */
export function createNodes(drawing: Drawing, outer: string = HTML): DomNodes {
  if (typeof drawing === 'string') return [drawing]
  if ('foreign' in drawing) return [userText(drawing.foreign)]
  if (!('tag' in drawing)) return drawing.flatMap((part) => createNodes(part, outer))

  const { tag, attributes, children } = drawing
  const namespace = tag === 'svg' ? SVG : outer
  const created = document.createElementNS(namespace, tag)
  const role = ROLES[attributes.scope ?? tag]
  if (role !== undefined) created.setAttribute('role', role)
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, value)

  created.append(...createNodes(children, namespace))
  if (tag === 'details') {
    // A fold stays open when its screen is drawn again.
    const fold = created as HTMLDetailsElement
    fold.open = unfolded.has(fold.textContent)
    fold.ontoggle = () => (fold.open ? unfolded.add(fold.textContent) : unfolded.delete(fold.textContent))
  }
  return [created]
}

/** The texts of the folds that the visitor has opened. */
const unfolded = new Set<string | null>()
