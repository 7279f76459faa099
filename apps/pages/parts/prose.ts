/** Shows the longer texts that an administrator wrote, each with its translation. */

import { drawLinked, drawProse, tidyLines } from '../../../client/drawing/prose.ts'
import type { Drawing } from '../../../client/drawing/tree.ts'
import type { Translations } from '../../../client/queries/translations.ts'
import { userText } from './element.ts'
import { createNodes, type DomNodes } from './nodes.ts'

/** Shows a description or a statement, with its paragraphs, lists and links. */
export function prose(text: string, translations?: Translations): HTMLElement {
  return userText(text, { draw: createVersionDrawer(text, drawProse), tag: 'div', translations })
}

/** Shows a question with its lines, and links each web address. */
export function linked(text: string): HTMLElement {
  const question = userText(text, { draw: createVersionDrawer(text, drawLinked) })
  question.classList.add('prose')
  return question
}

/** Returns a function that draws the original or its translation. */
function createVersionDrawer(
  original: string,
  draw: (text: string) => Drawing,
): (version: string) => DomNodes {
  const countLines = (text: string): number => tidyLines(text).split('\n').length
  return (version) => {
    // A translation with many more lines could push the original out of sight.
    const isTall = countLines(version) > 2 * countLines(original)
    return createNodes(draw(isTall ? version.replaceAll('\n', ' ') : version))
  }
}
