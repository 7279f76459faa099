/**
 * Reads texts with a ranking and its number of ballots on each line: `12: Ann > Bob = Cy`, or
 * `Ann > Bob = Cy * 12` as in the Condorcet Election Format. That format's weights are refused.
 */

import { wholeNumberIn } from '../../importing/tables/numbers.ts'
import { type NamedEntry, resolveNames } from './names.ts'
import {
  addWarning,
  type FileRankings,
  lineText,
  type RankingOptions,
  rejectFile,
  splitLines,
} from './rankings.ts'

/** A sign between the digits of a number: a separator, a fraction bar or an exponent. */
const INNER_SIGN = String.raw`(?:[.,．，'’٫٬\p{Zs}]| ?[/⁄] ?|[Ee][+-]?)`
/** Any number, so that one such as 1,250, -3 or 1/2 never becomes a part of a name. */
const AMOUNT = String.raw`[-+−–]?[.,．，٫]?\p{N}{1,20}(?:${INNER_SIGN}\p{N}{1,20}){0,4}(?:[.,'’]| ?%)?`
/** The places of a line's count. The first match wins, so `2026/27: Plan > None * 3` has three ballots. */
const COUNTS = [
  /^(\d+) ?:/,
  new RegExp(String.raw`\* ?(${AMOUNT}) ?$`, 'u'),
  // A day and a time, such as 5/2 10:30, are a name.
  new RegExp(String.raw`^(?!\S+ \d\d?:\d\d)(${AMOUNT}) ?:`, 'u'),
]
const COUNTED_LINE = new RegExp(
  String.raw`^[ \t]*(?:#/|${AMOUNT}[ \t]*:(?!\d\d).*>|[^>\n]*>.*\*[ \t]*${AMOUNT}[ \t]*$)`,
  'mu',
)

/** Whether a text has a parameter of the Condorcet Election Format, or a ranking with a number of ballots. */
export function isCountedLines(text: string): boolean {
  return COUNTED_LINE.test(text)
}

/** Matches a ranking that goes on after a name such as "Plan #2" or "C#". */
const HASH_IN_NAME = /^[^#*]+# ?(?:\d[^>:]*)?>/

/** Reads such a text. A fault names the line. */
export function readCountedLines(text: string, options: RankingOptions): FileRankings {
  const entries: NamedEntry[] = []
  const leftOut: string[] = []
  let { answers } = options
  let seats: number | undefined

  const lines = splitLines(text.replace(/[^\S\n]+/g, ' '))
  const ranksHash = lines.some((line) => HASH_IN_NAME.test(line.text))
  for (const line of lines) {
    const hasHash = answers?.some((name) => name.includes('#')) ?? ranksHash
    const [content, comment] = splitComment(line.text, hasHash)
    const [, parameter = '', value = ''] = /^#\/([^:]*):(.*)/.exec(content)?.map((part) => part.trim()) ?? []
    if (/^candidates$/i.test(parameter)) answers = value.split(';').flatMap((name) => name.trim() || [])
    else if (/^number of seats$/i.test(parameter))
      seats = /^[1-9]\d?\d?$/.test(value)
        ? Number(value)
        : rejectFile(`${lineText(line)} is no number of seats`)
    else if (/^implicit ranking$/i.test(parameter) && !/^true$/i.test(value))
      rejectFile(`${lineText(line)} cannot be counted, because psephos puts unranked answers last`)
    else if (line.text.startsWith('#')) leftOut.push(lineText(line))
    else {
      const [, tags = '', ballot = ''] = /^(.*\|\|)?(.*)$/s.exec(content)!
      if (tags + comment !== '') leftOut.push(lineText({ ...line, text: tags + comment }))
      if (ballot.includes('^'))
        rejectFile(`${lineText(line)} has a weight; write a number of ballots, as in * 3`)
      const [written = '', amount = '1'] = findCount(ballot, answers) ?? []
      const count =
        wholeNumberIn(amount) ??
        rejectFile(`${lineText(line)} has no clear number of ballots; write it with digits only`)
      const cells = ballot.replace(written, '').replace('/EMPTY_RANKING/', '').split('>')
      entries.push({ line: line.line, count: Number(count), cells })
    }
  }

  const read = resolveNames(entries, answers)
  const isNumbered = entries.length > 2 && entries.every(({ count }, i) => count === i + 1)
  const doubt =
    `the numbers 1 to ${entries.length} count as numbers of ballots. ` +
    'If they only number the lines, replace each with 1'

  return {
    ...(isNumbered ? addWarning(read, doubt) : read),
    seats,
    kind: 'places',
    account: ['a line for each ranking, with its number of ballots', ...read.account],
    leftOut,
  }
}

/** Finds the count of a line. An unclear number that is a part of a known answer is no count. */
function findCount(ballot: string, answers: readonly string[] = []): RegExpExecArray | undefined {
  const match = COUNTS.map((pattern) => pattern.exec(ballot)).find((match) => match !== null)
  if (!match || wholeNumberIn(match[1]!) !== undefined) return match
  return answers.some((name) => name.includes(match[0])) ? undefined : match
}

/** Cuts off the comment at the end of a line. If names have a #, only one that stands alone begins it. */
function splitComment(text: string, hasHash: boolean): readonly [string, string] {
  const at = text.search(hasHash ? /(?<= )# (?=\p{L})/u : /(?!^)#/)
  return at === -1 ? [text, ''] : [text.slice(0, at), text.slice(at)]
}
