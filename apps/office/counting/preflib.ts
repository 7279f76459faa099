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
import { ok, refuse } from '../../../core/base/index.ts'
import { COLUMNS_MAX, ROWS_MAX } from '../limits.ts'
import { ballotsOf, type CountedRanking, type ReadRankings } from './rankings.ts'

/** Whether a text is in one of PrefLib's formats. */
export function isPrefLib(text: string): boolean {
  return (
    /^# (?:FILE NAME|TITLE|DATA TYPE|NUMBER ALTERNATIVES|ALTERNATIVE NAME \d+):/m.test(text.slice(0, 4096)) ||
    isOld(text)
  )
}

function isOld(text: string): boolean {
  return /^\s*\d+\s*\n1,[^\n]*\n(?:\d+,[^\n]*\n)+/.test(text.slice(0, 4096))
}

/** Reads a PrefLib file. An error message says which line is at fault. */
export function readPrefLib(text: string): ReadRankings {
  const lines = text.split('\n').map((line, i) => ({ number: i + 1, line: line.trim() }))
  const { names, title, grades, data } = isOld(text) ? oldHeader(lines) : newHeader(lines)
  const answers = names.length
  if (answers < 1 || answers > COLUMNS_MAX)
    return refuse('rankings-invalid', `it has ${answers} answers; from 1 to ${COLUMNS_MAX} are possible`)
  const rankings: CountedRanking[] = []
  let sum = 0
  for (const { number, line } of data) {
    const [, count, ranking = ''] = /^(\d{1,9})\s*[:,](.*)$/.exec(line) ?? []
    const places = [...ranking.matchAll(/\{([^}]*)\}|(\d+)/g)].map(([, equal, one]) =>
      [...(equal ?? one ?? '').matchAll(/\d+/g)].map(([answer]) => Number(answer) - 1),
    )
    if (count === undefined || places.flat().some((answer) => answer < 0 || answer >= answers))
      return refuse(
        'rankings-invalid',
        `line ${number}: "${line.slice(0, 60)}" is no ranking of ${answers} answers; it should look like 12: 1,{2,3}`,
      )
    sum += Number(count)
    if (sum > ROWS_MAX)
      return refuse('rankings-invalid', `line ${number}: there are more than ${ROWS_MAX} ballots`)
    rankings.push({ count: Number(count), places })
  }
  return ok({
    ...(title !== undefined && { title }),
    answers: names,
    ballots: ballotsOf(rankings, answers),
    ...(grades.length > 0 && { grades }),
    account: ['a file of PrefLib'],
    isDoubtful: false,
  })
}

interface Line {
  readonly number: number
  readonly line: string
}

interface Header {
  readonly names: readonly string[]
  readonly grades: readonly string[]
  readonly title: string | undefined
  readonly data: readonly Line[]
}

function newHeader(lines: readonly Line[]): Header {
  const valuesOf = (field: string): readonly string[] =>
    lines.flatMap(({ line }) => new RegExp(`^# ${field}:(.*)$`).exec(line)?.[1]?.trim() ?? [])
  return {
    names: valuesOf('ALTERNATIVE NAME \\d+'),
    grades: valuesOf('CATEGORY NAME \\d+'),
    title: valuesOf('TITLE')[0],
    data: lines.filter(({ line }) => line !== '' && !line.startsWith('#')),
  }
}

function oldHeader(lines: readonly Line[]): Header {
  const written = lines.filter(({ line }) => line !== '')
  const answers = Number(written[0]!.line)
  return {
    names: written.slice(1, answers + 1).map(({ line }) => line.replace(/^\d+,/, '').trim()),
    grades: [],
    title: undefined,
    data: written.slice(answers + 2),
  }
}
