/** Formats numbers, times and names in the desk's language. */
import { createFormat, type Format } from '../../client/format/index.ts'
import type { Texts } from '../locales/compiled/desk.ts'

/** Returns the formatter for the language of `texts`. */
export function formatOf({ tag }: Texts): Format {
  return createFormat(tag)
}

/** Formats the remaining time as hours and minutes, such as `2:05`. */
export function leftText(ms: number): string {
  const minutes = Math.max(0, Math.floor(ms / 60_000))
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`
}
