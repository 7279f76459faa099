/** Helpers shared by all kinds of question. */
import { translationOf } from '../../parts/original.ts'

/** Returns the id of an answer's first control. `index` counts from 0. */
export const idOf = (index: number): string => `answer-${index + 1}`

/**
 * Prepares a text written by the administrator for screen readers. If the text has a translation, returns the
 * translation followed by the original, because the translation may be wrong.
 */
export function spoken(text: string): string {
  const translation = translationOf(text)
  return translation === undefined ? text : `${translation.text} (${text})`
}

/** Runs `change`, then scrolls so that the element keeps its position in the window. */
export function preserveScroll(element: Element, change: () => void): void {
  const { top } = element.getBoundingClientRect()
  change()
  scrollBy(0, element.getBoundingClientRect().top - top)
}
