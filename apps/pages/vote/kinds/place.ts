/** Helpers that all kinds of question share. */
import { translationOf } from '../../parts/original.ts'

/** Returns the id of an answer's first control. `place` counts from 0. */
export const idOf = (place: number): string => `answer-${place + 1}`

/**
 * Returns an administrator's text for screen readers: its translation, if any, and then the original, because
 * the translation may be wrong.
 */
export function spoken(text: string): string {
  const translation = translationOf(text)
  return translation === undefined ? text : `${translation.text} (${text})`
}

/** Runs `change`, then scrolls so that the element keeps its position in the window. */
export function keepInPlace(element: Element, change: () => void): void {
  const { top } = element.getBoundingClientRect()
  change()
  scrollBy(0, element.getBoundingClientRect().top - top)
}
