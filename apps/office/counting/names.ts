/** Reads ballots that name their answers, from the first place to the last. */
import { isEmptyPlace, isOvervote, placeIn, remembering, wordKey } from './cells.ts'
import { listText } from './figures.ts'
import { ballotsOf, checkSize, fault, type Place, quote, type Rankings } from './rankings.ts'

export interface NamedEntry {
  readonly line: number
  readonly count: number
  /** The text of each place: a name, names with `=` or `|` between them, or a scanner's word. */
  readonly cells: readonly string[]
}

const NAME_THEM = 'correct it, or name all answers with --answers'

/** Matches a name that has a part of another notation in it: a comment, a separator, a count or a weight. */
const NOTATION = /^[#`]|^\/\/|[>;]|(?!\n)\p{Cc}|[*^] ?\d|^\d+ ?[:*×]/u

/** Reads the ballots. Without `known` answers, each name is an answer, in the order of the alphabet. */
export function namedBallots(entries: readonly NamedEntry[], known?: readonly string[]): Rankings {
  const knownKeys = new Set(known?.map(wordKey))
  const namesIn = remembering((cell: string): readonly string[] | 'overvote' => {
    if (knownKeys.has(wordKey(cell))) return [cell]
    if (isOvervote(cell)) return 'overvote'
    const names = cell.split(/[=|]/).map((name) => name.trim().replace(/^(\d+)[.,]00?$/, '$1'))
    return names.filter((name) => !isEmptyPlace(name) && name !== '0')
  })
  const key = remembering(wordKey)
  const found = new Map<string, Found>()
  for (const { line, cells, count } of entries)
    for (const [place, names] of cells.map(namesIn).entries())
      for (const name of names === 'overvote' ? [] : names) {
        if (known !== undefined && !knownKeys.has(key(name)))
          fault(`line ${line}: ${quote(name)} is none of the answers ${listText(known)}`)
        const before = found.get(key(name))
        const best = before !== undefined && before.place <= place ? before : { name, line, place }
        found.set(key(name), { ...best, times: (before?.times ?? 0) + count })
      }
  if (known === undefined) refuseUnclear([...found.values()], entries.length)
  const answers = known ?? [...found.keys()].sort().map((one) => found.get(one)!.name)
  const numbers = new Map(answers.map((name, answer) => [key(name), answer]))
  const placeOf = remembering((cell: string): Place => {
    const names = namesIn(cell)
    return names === 'overvote' ? names : names.map((name) => numbers.get(key(name))!)
  })
  const rankings = entries.map(({ line, count, cells }) => ({ line, count, places: cells.map(placeOf) }))
  const rare = known === undefined ? [...found.values()].filter(({ times }) => times === 1) : []
  return {
    ...ballotsOf(rankings, answers),
    account: [`${answers.length} different answers: ${listText(answers)}`],
    warnings: rare.map(
      ({ name, line }) => `only line ${line} names ${quote(name)}, which counts as an answer`,
    ),
    // A misspelled name would count as a separate answer.
    isDoubtful: known === undefined,
  }
}

/** A name, with the spelling and the line of its best place. */
interface Found {
  readonly name: string
  readonly line: number
  readonly place: number
  readonly times: number
}

/** Maximum number of rows of a list in which most names may occur only once. */
const FEW_ROWS = 4

/** Refuses names that may be no answers, or two spellings of one answer. */
function refuseUnclear(found: readonly Found[], rows: number): void {
  if (rows > FEW_ROWS && found.reduce((sum, { times }) => sum + times, 0) < 1.5 * found.length)
    fault('nearly every row has other texts, so these are no rankings; psephos count --help shows a list')
  checkSize(found.length)
  const letters = found.map(({ name }) => lettersOf(name))
  for (const [i, { name, line }] of found.entries()) {
    if (NOTATION.test(name) || placeIn(name)?.rest === '')
      fault(`line ${line}: ${quote(name)} does not look like the name of an answer; ${NAME_THEM}`)
    const bare = letters[i]!.replace(/^\d+x?|x?\d+$/, '')
    const twin = found.find((_, j) => j !== i && [letters[i], bare].includes(letters[j]))
    if (twin !== undefined)
      fault(`line ${line}: ${quote(name)} can be the same answer as ${quote(twin.name)}; ${NAME_THEM}`)
  }
}

/** Removes accents, blanks and punctuation from a name. */
function lettersOf(name: string): string {
  return wordKey(name)
    .normalize('NFD')
    .replace(/[\u0300-\u036f]|[\s.,'*_-]/g, '')
}
