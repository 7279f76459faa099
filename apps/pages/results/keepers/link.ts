/** Links to the page "Who keeps this record". Other screens import only this file of the folder. */
import type { ElementChild } from '../../parts/element.ts'
import { linkTo } from '../parts.ts'

/** Draws a link to a block. `text` is usually the block's number in the visitor's format. */
export function blockLink(height: number, text: ElementChild = String(height)): HTMLElement {
  return linkTo('keepers', text, `${height}`)
}
