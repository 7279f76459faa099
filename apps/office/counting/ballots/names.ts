/** Reads ballots that name their answers, from the first place to the last. */

import { setOf, sumOf } from '../../../../core/base/collections.ts'
import { unique } from '../../../../core/base/lists.ts'
import { say } from '../../base/diagnostics/message.ts'
import { count } from '../../base/format/text.ts'
import { listText } from '../../base/terminal/figures.ts'
import { isDitto } from '../../importing/tables/table.ts'
import { optionText } from './advice.ts'
import { isEmptyRank, isInvalidWord, isOvervote, memoizeCells, rankIn, wordKey } from './cells.ts'
import { checkSize, expandBallots, type FileRankings, quote, type RankGroup, rejectFile } from './rankings.ts'

export interface NamedEntry {
  readonly line: number
  readonly count: number
  /** The text of each place: a name, names with `=` or `|` between them, or a scanner's word. */
  readonly cells: readonly string[]
}

/** Matches a name with a part of another notation: a comment, separator, count, weight or bare quotes. */
const NOTATION = /^[#`]|^\/\/|[>;＞；→]|\s-$|(?!\n)\p{Cc}|[*^] ?\d|^\d+ ?[:*×]|^["'“”„″〃]+$/u

/** Matches words for an empty place that are not certain, because some people have such a name. */
const BLANK =
  /^(?:leer|(?:vote )?blanc|(?:en )?blanco|пусто|白票|فارغة?|empty|no (?:preference|choice|vote))$/i

/** Matches signs for an empty place that can also be a surname or an answer's number. */
const NAME_OR_EMPTY = /^\s*(?:Blank|Null|0)\s*$/

/** Matches words that are answers in some elections, and no answers in others. */
const NOBODY = /^(?:none|abstain|abstention|abstención|enthaltung|棄権|write[ -]?ins?)$/i

/** Reads the ballots. Without `known` answers, each name is an answer, in the order of the alphabet. */
export function resolveNames(entries: readonly NamedEntry[], known?: readonly string[]): FileRankings {
  const knownKeys = new Set(known?.map(wordKey))
  const splitNames = memoizeCells((cell: string): readonly string[] | 'overvote' => {
    if (knownKeys.has(wordKey(cell))) return [cell]
    if (isOvervote(cell)) return 'overvote'
    const names = cell.split(/[=|]/).map((name) => name.trim().replace(/^(\d+)[.,]00?$/, '$1'))
    return names.filter((name) => knownKeys.has(wordKey(name)) || !isNoName(name))
  })

  const key = memoizeCells(wordKey)
  const seen = new Map<string, SeenName>()
  for (const { line, cells, count } of entries)
    for (const [place, names] of cells.map(splitNames).entries())
      for (const name of names === 'overvote' ? [] : names) {
        if (known && !knownKeys.has(key(name)))
          rejectFile(
            `line ${line}: ${quote(name)} is none of the answers ${listText(known)}`,
            say.rankings.unknown({ name: quote(name), answers: known }),
          )
        const before = seen.get(key(name))
        const best = before && before.place <= place ? before : { name, line, place }
        seen.set(key(name), { ...best, times: (before?.times ?? 0) + count })
      }

  const guessed = known ? [] : [...seen.values()]
  if (!known) {
    refuseBars(entries)
    refuseUnclear(guessed, entries.length)
    refuseRankedBlanks(entries, guessed)
  }

  const answers = known ?? [...seen.keys()].sort().map((nameKey) => seen.get(nameKey)!.name)
  const numbers = new Map(answers.map((name, answer) => [key(name), answer]))
  const resolvePlace = memoizeCells((cell: string): RankGroup => {
    const names = splitNames(cell)
    return names === 'overvote' ? names : names.map((name) => numbers.get(key(name))!)
  })
  const rankings = entries.map(({ line, count, cells }) => ({ line, count, places: cells.map(resolvePlace) }))

  return {
    ...expandBallots(rankings, answers),
    account: [`${count(answers.length, 'different answer')}: ${listText(answers)}`],
    warnings: [
      ...(known ? [] : warnOfBlanks(entries)),
      ...guessed.flatMap(({ name, line, times }) => {
        if (NOBODY.test(name)) return `${quote(name)} counts as an answer. If it is none, give --withdraw`
        return times === 1 ? `only line ${line} names ${quote(name)}, which counts as an answer` : []
      }),
    ],
    // A misspelled name would count as a separate answer.
    isDoubtful: !known,
  }
}

/** A name, with the spelling and the line of its best place. */
interface SeenName {
  readonly name: string
  readonly line: number
  readonly place: number
  readonly times: number
}

/** Maximum number of rows of a list in which most names may occur only once. */
const FEW_ROWS = 4

/** Refuses names that may be no answers, or two spellings of one answer. */
function refuseUnclear(names: readonly SeenName[], rows: number): void {
  if (rows > FEW_ROWS && sumOf(names, ({ times }) => times) < 1.5 * names.length)
    rejectFile('nearly every row has other texts, so these are no rankings; if they are, give --answers')
  checkSize(names.length)

  const letters = names.map(({ name }) => reduceToLetters(name))
  const words = names.map(({ name }) =>
    name
      .split(/[\s、]+/)
      .map(reduceToLetters)
      .sort()
      .join(),
  )

  for (const [i, { name, line }] of names.entries()) {
    const refuseName = (fault: string): never =>
      rejectFile(`line ${line}: ${quote(name)} ${fault} ${describeRemedy(names)}`)
    if (NOTATION.test(name) || isDitto(name) || rankIn(name)?.rest === '')
      refuseName('does not look like the name of an answer;')
    if (BLANK.test(name) || isInvalidWord(name))
      refuseName('would count as an answer; write - for an empty place, delete an invalid ballot, or')
    const last = reduceToLetters(name.split(/[,/<、，،]/).at(-1)!)
    if (last !== letters[i] && letters.includes(last)) refuseName('can be one name or several;')
    const bare = letters[i]!.replace(/^\d+x?|x?\d+$/, '')
    const twin = names.find(
      (_, j) => j !== i && ([letters[i], bare].includes(letters[j]) || words[i] === words[j]),
    )
    if (twin) refuseName(`can be the same answer as ${quote(twin.name)};`)
  }
}

function describeRemedy(seen: readonly Pick<SeenName, 'name'>[]): string {
  const names = seen.map(({ name }) => name).sort()
  return `correct it. If all of these are answers, give ${optionText('--answers', names)}`
}

/** Refuses a cell such as "Ann | Green". A bar divides names only if one of them also stands alone. */
function refuseBars(entries: readonly NamedEntry[]): void {
  const texts = unique(entries.flatMap(({ cells }) => cells)).filter((text) => !isNoName(text))
  const alone = setOf(texts, wordKey)
  const barred = texts.find((text) => !text.split('|').some((part) => alone.has(wordKey(part))))
  if (barred !== undefined)
    rejectFile(
      `${quote(barred)} can be one name or several; ${describeRemedy(texts.map((name) => ({ name })))}`,
    )
}

/** Warns of each word or number that makes ballots blank, because it can be an answer. */
function warnOfBlanks(entries: readonly NamedEntry[]): readonly string[] {
  return unique(entries.map(({ cells }) => cells[0]?.trim() ?? ''))
    .filter((text) => NAME_OR_EMPTY.test(text))
    .map((text) => `${quote(text)} counts as an empty place. If it is an answer, name it in --answers`)
}

function isNoName(text: string): boolean {
  return isEmptyRank(text) || text.trim() === '0'
}

/** Refuses a sign for an empty place that can be a surname or an answer's number, if an answer follows it. */
function refuseRankedBlanks(entries: readonly NamedEntry[], names: readonly SeenName[]): void {
  for (const { line, cells } of entries) {
    const at = cells.findIndex((cell) => NAME_OR_EMPTY.test(cell))
    const name = cells[at]?.trim()
    if (name && !cells.slice(at).every(isNoName))
      rejectFile(
        `line ${line}: ${quote(name)} can be a name or an empty place; ${describeRemedy([...names, { name }])}`,
      )
  }
}

/** Removes accents, leading zeros, blanks and punctuation from a name. */
function reduceToLetters(name: string): string {
  return wordKey(name)
    .normalize('NFD')
    .replace(/(?<!\d[.,]?)0+(?=\d)/g, '')
    .replace(/[\u0300-\u036f]|[\s.,'*()_-]/g, '')
}
