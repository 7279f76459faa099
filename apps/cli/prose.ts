/**
 * Wraps help texts to the width of the terminal. The `commander` library does not do this for texts that are
 * added with `addHelpText`.
 */

/** Minimum and maximum width of help texts. Shorter or longer lines are hard to read. */
const COLUMNS_MIN = 60
const COLUMNS_MAX = 100
const COLUMNS_USUAL = 80

/**
 * Returns the width for help texts. `columns` is the terminal's width, or undefined if there is no terminal.
 */
export function helpWidth(columns: number | undefined): number {
  return Math.min(COLUMNS_MAX, Math.max(COLUMNS_MIN, columns ?? COLUMNS_USUAL))
}

/**
 * Wraps overlong paragraphs, list items and two-column rows. Leaves commands and JSON unwrapped, so that
 * people can copy them.
 */
export function wrapParagraphs(text: string, columns: number): string {
  const lines: string[] = []
  let paragraph: string[] = []
  const end = (): void => {
    const isTooLong = paragraph.some((line) => line.length > columns)
    lines.push(...(isTooLong ? broken(paragraph.join(' '), columns) : paragraph))
    paragraph = []
  }
  for (const line of text.split('\n')) {
    if (/^\S/.test(line)) paragraph.push(line)
    else {
      end()
      lines.push(...brokenItem(line, columns))
    }
  }
  end()
  return lines.join('\n')
}

function brokenItem(line: string, columns: number): readonly string[] {
  const [, indent = '', mark = '', text = ''] = /^( +)((?:\d+\. )?)(.*)$/.exec(line) ?? []
  if (line.length <= columns || text === '' || /^[$"]/.test(text)) return [line]
  if (text.includes('  ')) return brokenRow(line, indent, columns)
  const below = indent + ' '.repeat(mark.length)
  return broken(text, columns - below.length).map((part, i) => (i === 0 ? indent + mark : below) + part)
}

/** Wraps the second column of a row. If the first column is wide, the second starts on a new line. */
function brokenRow(line: string, indent: string, columns: number): readonly string[] {
  const [, first = '', second = ''] = /^(.*?\S {2,})(.*)$/.exec(line) ?? []
  // Do not wrap a row that has more than two columns.
  if (second.includes('  ')) return [line]
  const isWide = first.length > columns / 2
  const below = isWide ? `${indent}    ` : ' '.repeat(first.length)
  const parts = broken(second, columns - below.length)
  return isWide
    ? [first.trimEnd(), ...parts.map((part) => below + part)]
    : parts.map((part, i) => (i === 0 ? first : below) + part)
}

function broken(paragraph: string, columns: number): readonly string[] {
  const lines: string[] = []
  let line = ''
  for (const word of paragraph.split(/ +/)) {
    if (line !== '' && line.length + 1 + word.length > columns) {
      lines.push(line)
      line = word
    } else line = line === '' ? word : `${line} ${word}`
  }
  return [...lines, line]
}
