/**
 * Reads the BLT file format, which programs for the single transferable vote use (I. Hill, B. Wichmann and D.
 * Woodall, "Algorithm 123", 1987). Also supports the extensions of OpenSTV, OpaVote and Scotland's councils:
 * equal ranks (`2=3`), skipped ranks (`-`), ids of ballots, comments, and names without quotation marks. The
 * separators that a spreadsheet program adds are ignored.
 *
 *     4 2              4 answers, 2 seats
 *     -3               answer 3 has withdrawn
 *     12 1 4 2 0       12 ballots rank answer 1 first, then 4, then 2
 *     0                the end of the ballots
 *     "Ann"            the names of the answers, then the title
 */

import { compact, includesAny } from '../../../../core/base/lists.ts'
import { count } from '../../base/format/text.ts'
import { listText } from '../../base/terminal/figures.ts'
import {
  checkSize,
  expandBallots,
  type FileRankings,
  lineText,
  listSome,
  type NumberedLine,
  numberAnswers,
  quote,
  type RankedLine,
  rejectFile,
  splitLines,
} from './rankings.ts'

/** Matches the line that ends the ballots. */
const END = /^[ \t]*0[ \t,;]*(?:#|$)/m

/** Whether a text begins with two numbers. If a separator divides them, a line must also have only a zero. */
export function isBlt(text: string): boolean {
  const [first = ''] = /^(?![^\S\n]*(?:#|$)).+$/m.exec(text) ?? []
  if (!/^\d+ \d+$/.test(splitWords(first).join(' '))) return false
  return /\d[^\S\t]+\d/.test(first) || END.test(text)
}

/** Reads a BLT file. A fault names the line. */
export function readBlt(text: string): FileRankings {
  const [head, ...lines] = splitLines(text.replace(/^# ALTERNATIVE NAME \d+:/gm, '')).filter(
    (line) => !/^#|^[\s,;]*$/.test(line.text),
  )
  const [size = 0, seats = 0] = splitWords(head?.text ?? '').map(Number)
  checkSize(size)
  if (seats < 1 || seats > size) rejectFile(`line ${head!.line}: ${size} answers cannot fill ${seats} seats`)

  const end = lines.findLastIndex((line) => END.test(line.text))
  if (end === -1)
    rejectFile('the line with only a 0, which ends the ballots, is missing; is the file complete?')

  const start = lines.findIndex((line) => !/^-\d/.test(line.text))
  const { entries, joined } = parseBallots(lines.slice(start, end), size)
  const names = parseNames(lines.slice(end + 1), size)
  const answers = numberAnswers(size).map((number, i) => names[i]?.text || number)

  const withdrawn = lines
    .slice(0, start)
    .flatMap(({ line, text }) =>
      splitWords(text).map((word) =>
        parseAnswer(word.startsWith('-') ? word.slice(1) : `-${word}`, size, line),
      ),
    )

  return {
    ...expandBallots(entries, answers),
    title: names[size]?.text,
    kind: 'places',
    isUnnamed: names.length === 0,
    seats,
    withdrawn,
    lastComment: /^# ([^,;\t]*)/.exec(text.trimEnd().split('\n').at(-1) ?? '')?.[1] ?? '',
    account: [`a BLT file with the answers ${listText(answers)}`],
    leftOut: names.slice(size + 1).map(lineText),
    warnings: compact([
      joined.length > 0 && `no 0 ends line ${listSome(joined)}, so its ballot goes on in the next line`,
      names.length === size && `it has no title, so ${quote(answers.at(-1)!)} counts as an answer`,
    ]),
  }
}

/** Returns the words of a line of numbers, without a ballot's id and a comment. */
function splitWords(text: string): readonly string[] {
  const bare = text.replace(/^\([^)]*\)|#.*/g, '').replace(/ ?= ?/g, '=')
  // Between blanks, a comma inside a word belongs to a number such as 1,5.
  const words = /[^\s,;] +\d/.test(bare) ? bare.split(/\s|[,;"](?!\d)|^"/) : bare.split(/[\s,;"]/)
  return words.filter(Boolean)
}

function parseAnswer(word: string, size: number, line: number): number {
  if (/^\d+$/.test(word) && Number(word) >= 1 && Number(word) <= size) return Number(word) - 1
  return rejectFile(`line ${line}: ${quote(word)} is not the number of an answer; there are ${size}`)
}

interface OpenBallot {
  readonly line: number
  readonly count: number
  readonly places: (readonly number[])[]
}

/** Adds a place such as `2=3`. An answer that a later line ranks again shows that a new ballot has begun. */
function addPlace(ballot: OpenBallot, word: string, size: number, line: number): void {
  const place = word === '-' ? [] : word.split('=').map((number) => parseAnswer(number, size, line))
  if (ballot.line !== line && ballot.places.some((earlier) => includesAny(earlier, place)))
    rejectFile(`line ${ballot.line}: the 0 at the end of the ballot is missing`)
  ballot.places.push(place)
}

/** Reads the ballots. Each ends at its 0, or with its line if the file has no such zeros at all. */
function parseBallots(
  lines: readonly NumberedLine[],
  size: number,
): { readonly entries: readonly RankedLine[]; readonly joined: readonly number[] } {
  const hasZeros = lines.some(({ text }) => splitWords(text).at(-1) === '0')
  const entries: RankedLine[] = []
  const joined = new Set<number>()
  let open: OpenBallot | undefined

  for (const { line, text } of lines) {
    const words = splitWords(text)
    if (!hasZeros) open = undefined
    if (!open && words.join() === '0') rejectFile(`line ${line} ends the ballots, but more follow`)
    for (const word of words) {
      if (!open) {
        if (!/^\d{1,9}(?:\.00?)?$/.test(word))
          rejectFile(`line ${line}: ${quote(word)} is not a number of ballots`)
        open = { line, count: Number(word), places: [] }
        entries.push(open)
      } else if (word === '0') open = undefined
      else {
        if (open.line !== line) joined.add(open.line)
        addPlace(open, word, size, line)
      }
    }
    if (hasZeros && open?.line === line && words.includes('0'))
      rejectFile(`line ${line}: there are numbers after the 0 that ends the ballot`)
  }

  return { entries, joined: [...joined] }
}

const QUOTED = /"(?:[^"]|"")*"/g

/**
 * Returns the names of the answers, the title and any further texts. Names in quotation marks can share a
 * line. But Scotland's councils write a line for each answer, with its name and party in quotation marks.
 */
function parseNames(lines: readonly NumberedLine[], size: number): readonly NumberedLine[] {
  const parted = lines.map(({ line, text }) => splitNames(text).map((part) => ({ line, text: part })))
  const parts = parted.flat()
  if (parts.length > 0 && parts.length < size)
    rejectFile(`it has ${size} answers, but only ${count(parts.length, 'name')}; write each name on a line`)

  if (parts.length <= size + 1 || parts.length === lines.length) return parts
  if (lines.length < size || parted[0]!.length >= size + Number(parted[1]?.length === size))
    rejectFile(
      `it has ${size} answers, but ${parts.length} names; write each name on a line, and then the title`,
    )
  return parted.map((lineParts) => ({
    ...lineParts[0]!,
    text: lineParts.flatMap(({ text }) => text || []).join(', '),
  }))
}

/** Returns the quoted texts of a line, or else the whole line, without a comment. */
function splitNames(line: string): readonly string[] {
  const straight = line.includes('"') ? line : line.replace(/[“”„]/g, '"')
  const masked = straight.replace(QUOTED, (name) => '"'.repeat(name.length))
  const comment = masked.search(/(?<="\s*)#|\s#(?!\d)/)
  const text = straight.slice(0, comment === -1 ? undefined : comment).replace(/(?<![\s,;])[\s,;]+$/, '')
  const isQuoted = /^[\s,;]*$/.test(text.replace(QUOTED, ''))
  return ((isQuoted && text.match(QUOTED)) || [text]).map((part) => part.replaceAll('"', '').trim())
}
