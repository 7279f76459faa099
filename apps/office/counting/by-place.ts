/**
 * Reads spreadsheets that have one column for each place in the ranking. Each cell holds the name of an
 * answer.
 */
import { ok, refuse } from '../../../core/base/index.ts'
import type { Row } from '../reading/table.ts'
import { listText } from './figures.ts'
import { type Column, leftOutText, type Table } from './layout.ts'
import type { CellReader } from './places.ts'
import type { ReadRankings } from './rankings.ts'

/**
 * Reads the columns in `places` as each ballot's first preference, second preference, and so on. The optional
 * column `copies` says how many ballots each row stands for.
 */
export function byPlace(
  { rows, columns, reader: { key, names: namesIn } }: Table,
  places: readonly Column[],
  copies: Column | undefined,
): ReadRankings {
  const grades = gradesIn(rows, places, key)
  if (grades !== undefined)
    return refuse(
      'rankings-invalid',
      `its cells seem to have grades; name them, best first: --grades "${grades.join(', ')}"`,
    )
  const written = places.flatMap(({ cells }) => cells.flatMap(namesIn))
  const names = new Map<string, string>()
  for (const name of new Set(written)) if (!names.has(key(name))) names.set(key(name), name)
  const keys = [...names.keys()].sort()
  if (keys.length > NAMES_MAX)
    return refuse(
      'rankings-invalid',
      `its columns have ${keys.length} different texts, which cannot all be answers; keep only the columns with rankings`,
    )
  if (rows.length > FEW_ROWS && written.length < MENTIONS_MIN * keys.length)
    return refuse(
      'rankings-invalid',
      'nearly every row has other texts, so these are no rankings; psephos count --help shows how a list looks',
    )
  const numbers = new Map(keys.map((one, answer) => [one, answer]))
  const ballots = rows.map(({ cells }) => {
    const ballot = keys.map(() => 0)
    for (const [place, { at }] of places.entries())
      for (const name of namesIn(cells[at] ?? '')) {
        const answer = numbers.get(key(name))!
        if (ballot[answer] === 0) ballot[answer] = place + 1
      }
    return ballot
  })
  return ok({
    answers: keys.map((key) => names.get(key)!),
    ballots,
    lines: rows.map(({ number }) => number),
    account: [
      `a row for each ballot, with the answers from the first to the last place`,
      `${keys.length} different answers: ${listText(keys.map((one) => names.get(one)!))}`,
      ...leftOutText(columns, [copies, ...places]),
    ],
    // Always ask the user to check, because a misspelled name would count as a separate answer.
    isDoubtful: true,
  })
}

/**
 * Returns the words in the cells if they look like grades rather than answers. A ranking names each answer
 * only once. So the words are taken to be grades if more than a quarter of the rows repeat a word.
 */
function gradesIn(
  rows: readonly Row[],
  places: readonly Column[],
  key: CellReader['key'],
): readonly string[] | undefined {
  const words = rows.map(({ cells }) => places.map(({ at }) => cells[at] ?? '').filter((cell) => cell !== ''))
  const repeating = words.filter((row) => new Set(row.map(key)).size < row.length).length
  return repeating > rows.length / 4 ? [...new Set(words.flat())].slice(0, GRADES_MAX) : undefined
}

/** Maximum number of grades listed in an error message. */
const GRADES_MAX = 10

/**
 * If a sheet has more than `FEW_ROWS` rows, each answer must occur at least this many times on average.
 * Otherwise we assume that the sheet does not contain rankings.
 */
const MENTIONS_MIN = 1.5
const FEW_ROWS = 4

/**
 * Maximum number of distinct answers. If a sheet has more distinct cell values than this, we assume that it
 * does not contain rankings.
 */
const NAMES_MAX = 100
