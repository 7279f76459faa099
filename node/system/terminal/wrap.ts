/**
 * Wraps lines between words. The rest of a line is indented further than its start, so that a break does not
 * move another party's text to the place where a line of psephos begins.
 */
import widthOf from 'fast-string-width'
import { wordsOfLine } from './line-breaks.ts'

/** The further indent of the rest of a line. It is odd, unlike the indents of commands and list items. */
const HANG = 3
/** The further indent of a second column that stands below the first. */
const BELOW = 4

export interface WrapOptions {
  /** The further indent of the rest of a sentence. Only psephos' own text may do without. */
  readonly hang?: number
  readonly split?: (line: string) => readonly string[]
}

/**
 * Wraps a sentence, a list item, or a row whose columns are two blanks apart. A command or word that is wider
 * than `columns` stays whole.
 */
export function wrapLine(
  line: string,
  columns: number,
  { hang = HANG, split = wordsOfLine }: WrapOptions = {},
): readonly string[] {
  if (widthOf(line) <= columns) return [line]

  const words = split(line)
  const indent = blanksBefore(line)
  const gap = words.findIndex((word, i) => i > 0 && blanksBefore(word) > 1)
  if (gap < 0) return fill(words, columns, /^ +(?:\d+\.|->?) /.exec(line)?.[0].length ?? indent + hang)
  const start = lastColumnStart(words, columns / 2)
  if (start !== undefined) return fill(words, columns, start)

  // The first column is wide, so the second one gets lines of its own.
  const below = indent + BELOW
  const second = [' '.repeat(below) + words[gap]!.trimStart(), ...words.slice(gap + 1)]
  const first = words.slice(0, gap)
  return [
    ...(hang === 0 ? [first.join('')] : fill(first, columns, indent + hang)),
    ...fill(second, columns, below),
  ]
}

/** Shortens a line to the columns, and marks the cut. */
export function cutTo(line: string, columns: number): string {
  if (widthOf(line) <= columns) return line
  const characters = [...line].slice(0, columns)
  while (characters.length > 0 && widthOf(characters.join('')) >= columns) characters.pop()
  return `${characters.join('')}…`
}

/** Cuts off a text that is longer than `length`, and marks the cut. */
export function shorten(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length)}...` : text
}

/** Puts as many words on each line as fit. Further lines have the indent, unless a long word needs its room. */
export function fill(words: readonly string[], columns: number, indent: number): readonly string[] {
  const lines: string[] = []
  let line = ''
  for (const word of words) {
    if (line === '' || widthOf(line + word) <= columns) line += word
    else {
      lines.push(line)
      const text = word.trimStart()
      const room = columns - widthOf(text)
      line = ' '.repeat(Math.min(indent, room > BELOW || room >= indent ? room : HANG)) + text
    }
  }
  return [...lines, line]
}

/** Returns where the last column starts that starts at `max` or before, apart from the first column. */
function lastColumnStart(words: readonly string[], max: number): number | undefined {
  let start: number | undefined
  let width = 0
  for (const word of words) {
    const blanks = blanksBefore(word)
    if (width + blanks > max) break
    if (width > 0 && blanks > 1) start = width + blanks
    width += widthOf(word)
  }
  return start
}

/** Splits a text at every blank. Each word has the blanks before it. */
export function wordsIn(text: string): readonly string[] {
  return text.match(/ *[^ ]+/g) ?? []
}

export function blanksBefore(text: string): number {
  return text.search(/[^ ]|$/)
}
