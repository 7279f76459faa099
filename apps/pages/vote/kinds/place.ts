/** Small parts that the kinds share. */
import { translationOf } from '../../parts/original.ts'

/** The id of the first control of an answer. `place` counts from 0. */
export const idOf = (place: number): string => `answer-${place + 1}`

/** An administrator's text as people hear it: its translation, which is unchecked, and the original. */
export function spoken(text: string): string {
  const translation = translationOf(text)
  return translation === undefined ? text : `${translation.text} (${text})`
}

/** Changes the page so that an element stays where it is in the window, and under the finger. */
export function staying(element: Element, change: () => void): void {
  const { top } = element.getBoundingClientRect()
  change()
  scrollBy(0, element.getBoundingClientRect().top - top)
}
