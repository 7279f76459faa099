/** Shows the longer texts that an administrator wrote, each with its translation. */
import { type Drawing, drawLinked, drawProse, tidyLines } from '../../../client/drawing/index.ts'
import type { Translations } from '../../../client/index.ts'
import { userText } from './element.ts'
import { type DomNodes, nodesOf } from './nodes.ts'

/** Shows a description or a statement, with its paragraphs, lists and links. */
export function prose(text: string, translations?: Translations): HTMLElement {
  return userText(text, { draw: versionsOf(text, drawProse), tag: 'div', translations })
}

/** Shows a question with its lines, and links each web address. */
export function linked(text: string): HTMLElement {
  const made = userText(text, { draw: versionsOf(text, drawLinked) })
  made.classList.add('prose')
  return made
}

/** Returns a function that draws the original or its translation. */
function versionsOf(original: string, draw: (text: string) => Drawing): (version: string) => DomNodes {
  const heightOf = (text: string): number => tidyLines(text).split('\n').length
  return (version) => {
    // A translation with many more lines could push the original out of sight.
    const isTall = heightOf(version) > 2 * heightOf(original)
    return nodesOf(draw(isTall ? version.replaceAll('\n', ' ') : version))
  }
}
