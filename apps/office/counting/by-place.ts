/** Reads sheets with one column for each place in the ranking, and the names of answers in the cells. */
import { ok, refuse } from '../../../core/base/index.ts'
import type { Row } from '../reading/table.ts'
import { listText } from './figures.ts'
import { type Column, leftOutText, type Table } from './layout.ts'
import type { CellReader } from './places.ts'
import type { ReadRankings } from './rankings.ts'

/**
 * Reads the `places` columns as the first, second and later preferences of each ballot. `copies` is the
 * column that says how many ballots a row stands for, if there is one.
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
 * Returns the words in the cells if they seem to be grades. They do if over a quarter of the rows repeat a
 * word, because a ranking names each answer only once.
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

/** Maximum number of grades that an error message names. */
const GRADES_MAX = 10

/** Minimum average number of times that an answer occurs in a sheet with more than `FEW_ROWS` rows. */
const MENTIONS_MIN = 1.5
const FEW_ROWS = 4

/**
 * Maximum number of different answers. A sheet with more different texts is assumed not to contain rankings.
 */
const NAMES_MAX = 100
