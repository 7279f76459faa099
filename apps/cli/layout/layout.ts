/**
 * Lays out text for a terminal or a pipe. Every string loses its control characters here. Colour comes only
 * from a {@link MarkedText}, so no string of another party can cause it.
 */

import { compact } from '../../../core/base/lists.ts'
import { type ColouredState, colourWords } from '../../../node/system/terminal/text.ts'
import { blanksBefore, wrapLine } from '../../../node/system/terminal/wrap.ts'
import { oneLine, printable, table } from '../../office/base/format/text.ts'
import type { Optional } from '../../office/base/lists.ts'
import { drawTable, findTable } from './tables.ts'

/** Words of psephos that name a state. */
export interface MarkedText {
  readonly state: ColouredState
  readonly text: string
}

export type TextSpan = string | MarkedText

type Passage =
  | string
  /** A line with states. */
  | readonly TextSpan[]
  /** A table whose first row has the headings. */
  | { readonly rows: readonly (readonly TextSpan[])[] }
  /** Data that people copy, which is never wrapped. */
  | { readonly verbatim: string }

/** `false` and undefined print nothing. */
export type OutputPassage =
  | Optional<Passage>
  /** Text that differs by its reader: a person gets what matters now, and scripts get the released lines. */
  | {
      readonly atTerminal?: readonly Optional<Passage>[]
      readonly inPipe?: readonly Optional<Passage>[]
      readonly isChoice: true
    }

/** Marks lines that only a terminal shows. */
export function atTerminal(...passages: readonly Optional<Passage>[]): OutputPassage {
  return { atTerminal: passages, isChoice: true }
}

/** Marks lines that only go into pipes and files. */
export function inPipe(...passages: readonly Optional<Passage>[]): OutputPassage {
  return { inPipe: passages, isChoice: true }
}

/** Returns the passages that a terminal or a pipe gets. */
export function selectPassages(
  reader: 'atTerminal' | 'inPipe',
  passages: readonly OutputPassage[],
): readonly Passage[] {
  return compact(
    passages.flatMap((passage) =>
      typeof passage === 'object' && 'isChoice' in passage ? (passage[reader] ?? []) : [passage],
    ),
  )
}

export interface DisplayOptions {
  readonly columns: number
  readonly hasColours?: boolean | undefined
}

/** A stream for text output: the process's stdout or stderr, or a test's buffer. */
export interface OutputSink {
  write(text: string): unknown
  readonly isTTY?: boolean
  readonly columns?: number
  /** Set if the last write has failed. */
  readonly errored?: unknown
}

/** Returns the text for a pipe, which is neither wrapped nor coloured. */
export function plainText(passages: readonly OutputPassage[]): string {
  const textOf = (span: TextSpan): string => (typeof span === 'string' ? span : span.text)
  const texts = selectPassages('inPipe', passages).map((passage) => {
    if (typeof passage === 'string') return passage
    if ('verbatim' in passage) return passage.verbatim
    return 'rows' in passage
      ? table(passage.rows.map((row) => row.map(textOf)))
      : passage.map(textOf).join('')
  })
  return printable(texts.join('\n'))
}

/** Returns the lines for a terminal. A line is too wide only if a command or a single word is. */
export function layOut(
  passages: readonly OutputPassage[],
  { columns, hasColours }: DisplayOptions,
): readonly string[] {
  const paint = (span: TextSpan, clean: (text: string) => string): string => {
    if (typeof span === 'string') return clean(span)
    return hasColours ? colourWords(clean(span.text), span.state) : clean(span.text)
  }

  // Join neighbouring strings, because a table or a sentence can go on in the next one.
  const joined: Passage[] = []
  for (const passage of selectPassages('atTerminal', passages)) {
    const isSequel = typeof passage === 'string' && typeof joined.at(-1) === 'string'
    joined.push(isSequel ? `${joined.pop()}\n${passage}` : passage)
  }

  return joined.flatMap((passage) => {
    if (typeof passage === 'string') return fitLines(printable(passage), columns)
    if ('verbatim' in passage) return printable(passage.verbatim).split('\n')
    if ('rows' in passage) {
      const { rows } = passage
      return drawTable(
        rows[0]!.map((_, i) => ({ cells: rows.map((row) => paint(row[i] ?? '', oneLine)), isRight: false })),
        columns,
      )
    }
    return fitLines(passage.map((span) => paint(span, printable)).join(''), columns)
  })
}

function fitLines(text: string, columns: number): readonly string[] {
  const lines = text.split('\n')
  const parts: (readonly string[])[] = []
  for (let at = 0; at < lines.length; at++) {
    const foundTable = findTable(lines, at)
    if (foundTable === undefined) {
      let line = lines[at]!
      while (line.length > columns && goesOn(lines[at]!, lines[at + 1] ?? '')) line += ` ${lines[++at]}`
      parts.push(wrapLine(line, columns))
    } else {
      const indent = ' '.repeat(blanksBefore(lines[at + 1]!))
      parts.push(drawTable(foundTable, columns - indent.length).map((line) => line && indent + line))
      at += foundTable[0]!.cells.length
    }
  }
  return parts.flat()
}

/** Says whether a sentence was broken by hand after `line`, as texts for pipes are at about 100 columns. */
function goesOn(line: string, next: string): boolean {
  const isUnfinished = /^\S.{70,} [a-z]+,?$/.test(line) && !line.includes('  ')
  return isUnfinished && /^(?!psephos )[a-z][a-z'-]*[,.]?(?: |$)/.test(next) && !next.includes('  ')
}
