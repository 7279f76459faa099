/** Reads two formats: ballots in the JSON that `belenios-tool method` accepts, and Debian's tally sheets. */
import { ok, refuse } from '../../../core/base/index.ts'
import type { Ballot } from '../../../core/election/counting/index.ts'
import { COLUMNS_MAX, ROWS_MAX } from '../limits.ts'
import { numbered, type ReadRankings } from './rankings.ts'

/** Reads `[[1,2,0],[2,1,3]]`: a row for each ballot, with a number for each answer. */
export function readRows(text: string): ReadRankings {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    json = undefined
  }
  const ballots = rowsOf(json)
  return ballots === undefined
    ? refuse(
        'rankings-invalid',
        'it is not a list of ballots in JSON, such as [[1,2,0],[2,1,3]]: a row for each ballot, with a whole number for each answer',
      )
    : ok({
        answers: numbered(ballots[0]?.length ?? 0),
        ballots,
        account: ['ballots in JSON, without names'],
        isDoubtful: false,
      })
}

/** Returns parsed JSON as ballots; undefined if the JSON is not a list of ballots. */
export function rowsOf(json: unknown): readonly Ballot[] | undefined {
  if (!Array.isArray(json) || json.length === 0 || json.length > ROWS_MAX) return undefined
  const answers = Array.isArray(json[0]) ? json[0].length : 0
  const isBallot = (row: unknown): boolean =>
    Array.isArray(row) &&
    row.length === answers &&
    row.every((number) => Number.isSafeInteger(number) && number >= 0)
  return answers > 0 && answers <= COLUMNS_MAX && json.every(isBallot) ? (json as Ballot[]) : undefined
}

const TALLY_LINE = /^V: ([-0-9A-Z]+)\s+\S+\s*$/gm

/**
 * Whether a text is the tally sheet of a Debian vote. Such a sheet has lines like `V: 21-3 <hash>`, in which
 * each character of `21-3` gives the place of one answer.
 */
export function isTallySheet(text: string): boolean {
  return text.search(TALLY_LINE) !== -1
}

/**
 * Reads the tally sheet of a Debian vote. Places after the ninth are written as A, B, C and so on. Lines
 * above the ballots name the answers: `Option 2--->: Ann`.
 */
export function readTallySheet(text: string): ReadRankings {
  const rows = [...text.matchAll(TALLY_LINE)].map(([, places = '']) =>
    [...places].map((place) => (place === '-' ? 0 : Number.parseInt(place, 36))),
  )
  const answers = rows[0]?.length ?? 0
  const odd = rows.findIndex((row) => row.length !== answers)
  const names = [...text.matchAll(/Option \w-*>:\s*(.+?)\s*$/gm)].map(([, name = '']) => name)
  return odd === -1
    ? ok({
        answers: names.length === answers ? names : numbered(answers),
        ballots: rows,
        account: ['a tally sheet of Debian'],
        isDoubtful: false,
      })
    : refuse(
        'rankings-invalid',
        `ballot ${odd + 1} ranks ${rows[odd]!.length} answers, the first one ${answers}`,
      )
}
