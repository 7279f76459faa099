/**
 * Reads the file formats of PrefLib (www.preflib.org), a collection of preference data. Files ending in .soc,
 * .soi, .toc and .toi contain rankings, and .cat files contain grades.
 *
 *     # ALTERNATIVE NAME 1: Ann
 *     12: 1,{2,3}          12 ballots rank Ann first, and answers 2 and 3 in joint second place
 *
 * Files from before 2022 have another layout: the number of answers, a line such as `1,Ann` for each answer,
 * a line with three sums, and then rankings such as `12,1,{2,3}`.
 */

import { sumOf } from '../../../../core/base/collections.ts'
import { compact, sortBy } from '../../../../core/base/lists.ts'
import {
  expandBallots,
  type FileRankings,
  lineText,
  type NumberedLine,
  rejectFile,
  splitLines,
} from './rankings.ts'

/** Whether a text is in one of PrefLib's formats. */
export function isPrefLib(text: string): boolean {
  return (
    /^[ \t]*#\s(?:FILE NAME|TITLE|DATA TYPE|NUMBER ALTERNATIVES|ALTERNATIVE NAME \d+):/m.test(
      text.slice(0, 4096),
    ) || isOld(text)
  )
}

function isOld(text: string): boolean {
  return /^\s*\d+\s*\n1,[^\n]*\n(?:\d+,[^\n]*\n)+/.test(text.slice(0, 4096))
}

/** Reads a PrefLib file, and compares its ballots with the number that it states. A fault names the line. */
export function readPrefLib(text: string): FileRankings {
  const lines = splitLines(text.replace(/[^\S\n]+/g, ' '))
  const { names, title, grades, type, voters, data } = isOld(text)
    ? parseOldHeader(lines)
    : parseNewHeader(lines)
  if (type !== undefined && !/^(?:[st]o[ci]|cat)$/.test(type))
    rejectFile(`PrefLib's files of the type "${type}" have no ballots`)

  const numbers = new Map(names.map(([id], answer) => [id, answer]))
  const entries = data.map((line) => {
    const wrong = (): never =>
      rejectFile(
        `${lineText(line)} is no ranking of ${names.length} answers; it should look like 12: 1,{2,3}`,
      )
    const [, count, ranking = ''] = /^(\d{1,9}) ?[:,](.*)$/.exec(line.text) ?? wrong()
    if (/[^ ,]/.test(ranking.replace(PLACE, ''))) wrong()
    const places = (ranking.match(PLACE) ?? []).map((place) =>
      (place.match(/\d+/g) ?? []).map((id) => numbers.get(Number(id)) ?? wrong()),
    )
    return { line: line.line, count: Number(count), places }
  })

  const sum = sumOf(entries, ({ count }) => count)
  if (voters !== undefined && Number(voters) !== sum)
    rejectFile(`it states ${voters} voters, but has ${sum} ballots; is the file complete?`)

  const isGraded = type === 'cat' || grades.length > 0
  const isComplete = entries.every(({ places }) => places.flat().length === names.length)
  // PrefLib completes a ranking by giving all unranked answers one last place.
  const isToc = type === 'toc' || (type === undefined && !isGraded && isComplete)
  const completed = isToc ? entries.filter(({ places }) => (places.at(-1)?.length ?? 0) > 1) : []
  for (const { places } of completed) places.pop()

  return {
    ...expandBallots(
      entries,
      names.map(([, name]) => name),
    ),
    title,
    ...(grades.length > 0 && { grades }),
    kind: isGraded ? 'grades' : 'places',
    account: compact([
      'a file of PrefLib',
      completed.length > 0 && 'answers that share the last place count as not ranked',
    ]),
  }
}

const PLACE = /\{[\d ,]*\}|\d+/g

type Numbered = readonly [number: number, name: string]

interface Header {
  readonly names: readonly Numbered[]
  readonly grades: readonly string[]
  readonly title?: string | undefined
  readonly type?: string | undefined
  readonly voters: string | undefined
  readonly data: readonly NumberedLine[]
}

function parseNewHeader(lines: readonly NumberedLine[]): Header {
  const { comments = [], data = [] } = Object.groupBy(lines, ({ text }) =>
    text.startsWith('#') ? 'comments' : 'data',
  )
  const fields = (name: string): readonly Numbered[] =>
    matchNumbered(comments, new RegExp(`^# ?${name} ?(\\d*) ?:(.*)$`, 'i'))
  return {
    names: fields('ALTERNATIVE NAME'),
    grades: fields('CATEGORY NAME').map(([, name]) => name),
    title: fields('TITLE')[0]?.[1],
    type: fields('DATA TYPE')[0]?.[1].toLowerCase(),
    voters: fields('NUMBER VOTERS')[0]?.[1],
    data,
  }
}

function parseOldHeader(lines: readonly NumberedLine[]): Header {
  const answers = Number(lines[0]!.text)
  return {
    names: matchNumbered(lines.slice(1, answers + 1), /^(\d+),(.*)$/),
    grades: [],
    voters: lines[answers + 1]?.text.split(',')[1] ?? 'no',
    data: lines.slice(answers + 2),
  }
}

/** Returns the number and the text of each line that matches, sorted by number. */
function matchNumbered(lines: readonly NumberedLine[], pattern: RegExp): readonly Numbered[] {
  const matches = lines.map(({ text }) => pattern.exec(text)).filter((match) => match !== null)
  return sortBy(
    matches.map(([, number, name]): Numbered => [Number(number), name!.trim()]),
    ([number]) => number,
  )
}
