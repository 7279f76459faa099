/** Fragments that the texts of several commands share. */

/** Writes a number with its noun, such as `one fault` or `2 faults`. */
export function countInWords(number: number, noun: string): string {
  return number === 1 ? `one ${noun}` : `${number} ${noun}s`
}

/** Puts a heading before lines, unless there are none. */
export function headed(heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [heading, ...lines]
}

/** Names the keys of a home, for the question about their passphrase. */
export function keysIn(home: string): string {
  return `the keys in ${home}`
}
