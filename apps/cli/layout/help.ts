/** Lays out help texts. Unlike other output, they are wrapped in pipes, too, and quote no other party. */

import { COLUMNS_USUAL } from '../../../node/system/terminal/text.ts'
import { type WrapOptions, wordsIn, wrapLine } from '../../../node/system/terminal/wrap.ts'

/** Maximum width of help texts. Longer lines are hard to read. */
const COLUMNS_MAX = 100

/** Matches a break by hand in the second column of a row, but no break between a term and that column. */
const BROKEN_ROW = /\n(?<=(?:\S {2}|\n {12}).*\n) {12,}(?=[^ $"])/g

const AT_TERMINAL = { verbatim: /^ +"\w+":(?!.* {2})/, wrapping: { hang: 0 } }
/** In a pipe, examples keep their explanations on their line, and sentences break at any blank. */
const IN_PIPE = {
  verbatim: /^ +(?:\d+\. )?[$"]|\S {2,}\S.* {2}/,
  wrapping: { hang: 0, split: wordsIn } satisfies WrapOptions,
}

/** Wraps a help text, except for its JSON. `columns` is the terminal's width, or undefined for a pipe. */
export function layOutHelp(text: string, columns: number | undefined): string {
  const width = Math.min(COLUMNS_MAX, columns ?? COLUMNS_USUAL)
  const { verbatim, wrapping } = columns === undefined ? IN_PIPE : AT_TERMINAL
  return (columns === undefined ? text : text.replace(BROKEN_ROW, ' '))
    .replace(/^\S.*(?:\n\S.*)*/gm, (paragraph) =>
      paragraph.split('\n').some((line) => line.length > width) ? paragraph.replace(/\s+/g, ' ') : paragraph,
    )
    .split('\n')
    .flatMap((line) => (verbatim.test(line) ? [line] : wrapLine(line, width, wrapping)))
    .join('\n')
}
