/** Reads two formats: ballots in the JSON that `belenios-tool method` accepts, and Debian's tally sheets. */

import { jsonOf } from '../../../../core/base/bytes.ts'
import type { NumbersBallot } from '../../../../core/election/counting/types.ts'
import { COLUMNS_MAX, ROWS_MAX } from '../../base/limits.ts'
import {
  expandBallots,
  type FileRankings,
  lineText,
  numberAnswers,
  type RankedLine,
  rejectFile,
  splitLines,
} from './rankings.ts'

/** Reads `[[1,2,0],[2,1,3]]`: a row for each ballot, with a number for each answer. */
export function readJsonBallots(text: string): FileRankings {
  const ballots =
    asBallots(jsonOf(text)) ??
    rejectFile(
      'it is not a list of ballots in JSON, such as [[1,2,0],[2,1,3]]: a row for each ballot, ' +
        'with a whole number for each answer',
    )
  const answers = numberAnswers(ballots[0]!.length)
  return { answers, ballots, isUnnamed: true, account: ['ballots in JSON, without names'] }
}

/** Returns parsed JSON as ballots; undefined if the JSON is not a list of ballots. */
export function asBallots(json: unknown): readonly NumbersBallot[] | undefined {
  if (!Array.isArray(json) || json.length === 0 || json.length > ROWS_MAX) return undefined

  const answers = json[0]?.length
  const isBallot = (row: unknown): boolean =>
    Array.isArray(row) &&
    row.length === answers &&
    row.every((number) => Number.isSafeInteger(number) && number >= 0)
  return answers > 0 && answers <= COLUMNS_MAX && json.every(isBallot) ? (json as NumbersBallot[]) : undefined
}

/**
 * Whether a text is the tally sheet of a Debian vote. Such a sheet has lines like `V: 21-3 <voter>`, in which
 * each character of `21-3` gives the place of one answer.
 */
export function isTallySheet(text: string): boolean {
  return /^[ \t]*V:\s+[-0-9A-Z]+(?:\s|$)/m.test(text)
}

/**
 * Reads the tally sheet of a Debian vote. Places after the ninth are written as A, B, C and so on. Lines
 * above the ballots name the answers: `Option 2--->: Ann`.
 */
export function readTallySheet(text: string): FileRankings {
  const entries: RankedLine[] = []
  const names = new Map<number, string>()
  const leftOut: string[] = []
  let size: number | undefined

  for (const line of splitLines(text)) {
    const [, places] = /^\s*V:\s*(\S*)/i.exec(line.text) ?? []
    const [, option, name = ''] = /Option\s+(\w)-*>:(.+)$/i.exec(line.text) ?? []
    if (places !== undefined && !option) {
      size ??= names.size || places.length
      if (places.length !== size || /[^-0-9A-Z]/.test(places))
        rejectFile(`${lineText(line)} does not have a place or a dash for each of the ${size} answers`)
      const ballot = [...places].map((place) => (place === '-' ? 0 : Number.parseInt(place, 36)))
      entries.push({ line: line.line, count: 1, ballot })
    } else if (option) names.set(Number.parseInt(option, 36) - 1, name.trim())
    else if (/[\p{L}\p{N}]/u.test(line.text)) leftOut.push(lineText(line))
  }

  const answers = numberAnswers(size ?? 0).map((number, i) => names.get(i) ?? number)
  return {
    ...expandBallots(entries, answers),
    kind: 'places',
    isUnnamed: names.size === 0,
    account: ['a tally sheet of Debian; the words after each ballot only say who cast it'],
    leftOut,
  }
}
