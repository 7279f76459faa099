/**
 * Reads the BLT file format, which programs for the single transferable vote use (I. Hill, B. Wichmann and D.
 * Woodall, "Algorithm 123", 1987). Also supports the extensions of OpenSTV, OpaVote and Scotland's councils:
 * equal ranks (`2=3`), skipped ranks (`-`), comments, and names without quotation marks.
 *
 *     4 2              4 answers, 2 seats
 *     -3               answer 3 has withdrawn
 *     12 1 4 2 0       12 ballots rank answer 1 first, then 4, then 2
 *     0                the end of the ballots
 *     "Ann"            the names of the answers, then the title
 */
import { ok, refuse } from '../../../core/base/index.ts'
import { COLUMNS_MAX, ROWS_MAX } from '../limits.ts'
import { ballotsOf, type CountedRanking, numbered, type ReadRankings } from './rankings.ts'

/**
 * Whether a text looks like a BLT file: it begins with a line of two numbers, and has a line with only a
 * zero.
 */
export function isBlt(text: string): boolean {
  const [first = ''] = /^(?![^\S\n]*(?:#|$)).+$/m.exec(text) ?? []
  return /^\s*\d+\s+\d+\s*(?:#|$)/.test(first) && /^[ \t]*0[ \t]*(?:#|$)/m.test(text)
}

/** Reads a BLT file. An error names the line. */
export function readBlt(text: string): ReadRankings {
  const lines = text.split('\n')
  const parsed = lines.map((line, i) => ({ number: i + 1, words: wordsOf(line) }))
  const used = parsed.filter(({ words }) => words.length > 0)
  const [answers = 0, seats = 0] = used[0]!.words.map(Number)
  if (answers < 1 || answers > COLUMNS_MAX || seats < 1 || seats > answers)
    return invalid(
      used[0]!.number,
      `${answers} answers and ${seats} seats; from 1 to ${COLUMNS_MAX} answers are possible, and no more seats`,
    )
  const end = used.findIndex(({ words }) => words.length === 1 && words[0] === '0')
  const withdrawn = new Set<number>()
  const rankings: CountedRanking[] = []
  let count = 0
  for (const { number, words } of used.slice(1, end)) {
    if (words.every((word) => /^-\d+$/.test(word))) {
      for (const word of words) withdrawn.add(-Number(word) - 1)
      continue
    }
    const ranking = rankingOf(words, answers)
    if (typeof ranking === 'string') return invalid(number, ranking)
    count += ranking.count
    if (count > ROWS_MAX) return invalid(number, `there are more than ${ROWS_MAX} ballots`)
    rankings.push(ranking)
  }
  const { names, title } = namesOf(lines.slice(used[end]!.number), answers)
  const staying = names.map((_, answer) => answer).filter((answer) => !withdrawn.has(answer))
  const places = new Map(staying.map((answer, place) => [answer, place]))
  const left = rankings.map((ranking) => (withdrawn.size === 0 ? ranking : without(ranking, places)))
  return ok({
    ...(title !== undefined && { title }),
    answers: staying.map((answer) => names[answer]!),
    ballots: ballotsOf(left, staying.length),
    seats,
    account: [
      'a BLT file',
      ...(withdrawn.size === 0
        ? []
        : [`withdrawn: ${[...withdrawn].map((answer) => names[answer]).join(', ')}`]),
    ],
    isDoubtful: false,
  })
}

function invalid(line: number, detail: string): ReadRankings {
  return refuse('rankings-invalid', `line ${line}: ${detail}`)
}

function wordsOf(line: string): readonly string[] {
  return line
    .replace(/#.*/, '')
    .trim()
    .split(/\s+/)
    .filter((word) => word !== '')
}

/** Parses the words of a ballot line. Returns an error message if they are invalid. */
function rankingOf([count = '', ...words]: readonly string[], answers: number): CountedRanking | string {
  if (!/^\d{1,9}$/.test(count)) return `"${count}" is not a number of ballots`
  const places: (readonly number[])[] = []
  for (const word of words.at(-1) === '0' ? words.slice(0, -1) : words) {
    const equal =
      word === '-' ? [] : word.split('=').map((one) => (/^\d{1,9}$/.test(one) ? Number(one) - 1 : -1))
    if (equal.some((answer) => answer < 0 || answer >= answers))
      return `"${word}" is not the number of an answer; there are ${answers}`
    places.push(equal)
  }
  return { count: Number(count), places }
}

/** Removes withdrawn answers from a ranking. If a place becomes empty, the later places move up. */
function without({ count, places }: CountedRanking, staying: ReadonlyMap<number, number>): CountedRanking {
  return {
    count,
    places: places.flatMap((equal) => {
      const left = equal.flatMap((answer) => staying.get(answer) ?? [])
      return equal.length > 0 && left.length === 0 ? [] : [left]
    }),
  }
}

/** Reads the names of the answers, and then the title. Each name is on its own line or in quotation marks. */
function namesOf(
  lines: readonly string[],
  answers: number,
): { names: readonly string[]; title: string | undefined } {
  const written = lines
    .map((line) => line.replace(/^# ALTERNATIVE NAME \d+:/, '').trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
  const quoted = written.flatMap((line) =>
    [...line.matchAll(/"([^"]*)"/g)].map(([, name = '']) => name.trim()),
  )
  const found =
    written.length >= answers
      ? written.map((line) => line.replace(/"\s+"/g, ', ').replaceAll('"', ''))
      : quoted
  return {
    names: numbered(answers).map((number, i) => found[i] || number),
    title: found[answers],
  }
}
