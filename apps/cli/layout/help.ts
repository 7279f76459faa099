/** Lays out help texts. Unlike other output, they are wrapped in pipes, too, and quote no other party. */

import { COLUMNS_USUAL } from '../../../node/system/terminal/text.ts'
import { wordsIn, wrapLine } from '../../../node/system/terminal/wrap.ts'

/** Maximum width of help texts. Longer lines are hard to read. */
const COLUMNS_MAX = 100

/** Matches a break by hand in the second column of a row, but no break between a term and that column. */
const BROKEN_ROW = /\n(?<=(?:\S {2}|\n {12}).*\n) {12,}(?=[^ $"])/g

const VERBATIM_AT_TERMINAL = /^ +"\w+":(?!.* {2})/
/** In a pipe, examples keep their explanations on their line. */
const VERBATIM_IN_PIPE = /^ +(?:\d+\. )?[$"]|\S {2,}\S.* {2}/

/** Wraps a help text, except for its JSON. `columns` is the terminal's width, or undefined for a pipe. */
export function layOutHelp(text: string, columns: number | undefined): string {
  const width = Math.min(COLUMNS_MAX, columns ?? COLUMNS_USUAL)
  const isPipe = columns === undefined
  const verbatim = isPipe ? VERBATIM_IN_PIPE : VERBATIM_AT_TERMINAL
  // In a pipe, sentences break at any blank.
  const wrapping = { hang: 0, ...(isPipe && { split: wordsIn }) }
  return (isPipe ? text : text.replace(BROKEN_ROW, ' '))
    .replace(/^\S.*(?:\n\S.*)*/gm, (paragraph) =>
      paragraph.split('\n').some((line) => line.length > width) ? paragraph.replace(/\s+/g, ' ') : paragraph,
    )
    .split('\n')
    .flatMap((line) => (verbatim.test(line) ? [line] : wrapLine(line, width, wrapping)))
    .join('\n')
}
