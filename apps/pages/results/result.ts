/** Tables of votes, with bars as decoration, and the turnout: for an election, and for the sum of a poll. */
import { allVoters, allVotes, type Figures, hasPaperBallots, wholeOf } from '../../../client/index.ts'
import {
  type AnyQuestion,
  type Counts,
  choiceNames,
  isForSeveral,
  isLists,
  isNumbers,
} from '../../../core/election/index.ts'
import { type Child, element, foreign } from '../parts/element.ts'
import { countPlace } from './counting/place.ts'
import { pairs, type Words } from './words.ts'

/**
 * The result: a table or an explained count for each question. With paper ballots, it has the electronic
 * votes, those on paper, and the sum.
 */
export function resultTables(words: Words, figures: Figures): readonly HTMLElement[] {
  const { texts } = words
  const { questions, result = [], numbers = [], roll, paper } = figures
  const onPaper = paper?.totals?.counts
  const all = allVotes(figures) ?? []
  const columns: readonly Column[] =
    onPaper === undefined
      ? [[roll?.isWeighted === true ? texts.weightedVotes : texts.votes, all]]
      : [
          [texts.electronic, result],
          [texts.onPaper, onPaper],
          [texts.sum, all],
        ]
  return questions.flatMap((question, i) =>
    isNumbers(question)
      ? [countPlace(words, question, numbers[i] ?? [], hasPaperBallots(figures))]
      : voteTables(words, [question], columnsOf(columns, i), wholeOf(figures)),
  )
}

/** The columns for one question. */
export function columnsOf(columns: readonly Column[], question: number): readonly Column[] {
  return columns.map(([heading, votes]) => [heading, [votes[question] ?? []]])
}

/** The heading of a column, and the votes in it. */
export type Column = readonly [heading: string, votes: Counts]

/** More columns never stand side by side. */
const WIDTH_MAX = 4

/**
 * A table for each question, with a row for each answer. `whole` adds the share that the last column has of
 * it. Where several columns do not fit, the numbers of an answer stand below it (`style.css`). The roles are
 * explicit, because some browsers take a table of that look for something else.
 */
export function voteTables(
  { texts, format }: Words,
  questions: readonly AnyQuestion[],
  columns: readonly Column[],
  whole?: bigint,
): readonly HTMLElement[] {
  const last = columns.at(-1)?.[1]
  const layout = ['result', columns.length > 1 && 'wide', columns.length > WIDTH_MAX && 'many'].filter(
    Boolean,
  )
  const names = [...columns.map(([heading]) => heading), ...(whole === undefined ? [] : [texts.share])]
  return questions.map((question, i) => {
    const rows = labelsOf(question, texts.blank).map(([label, k]) => {
      const votes = last?.[i]?.[k] ?? 0n
      return element(
        'tr',
        { role: 'row' },
        element('th', { scope: 'row', role: 'rowheader' }, label),
        ...columns.map(([heading, counts]) =>
          element(
            'td',
            { class: 'number', role: 'cell', 'data-column': heading },
            format.number(counts[i]?.[k] ?? 0n),
          ),
        ),
        whole !== undefined &&
          element(
            'td',
            { class: 'number', role: 'cell', 'data-column': texts.share },
            format.share(votes, whole),
            bar(votes, whole),
          ),
      )
    })
    const head = (name: string, kind?: string): HTMLElement =>
      element('th', { scope: 'col', role: 'columnheader', ...(kind !== undefined && { class: kind }) }, name)
    const heads = [head(texts.answer), ...names.map((name) => head(name, 'number'))]
    return element(
      'table',
      { class: layout.join(' '), role: 'table' },
      element('caption', {}, foreign(question.question)),
      element('thead', { role: 'rowgroup' }, element('tr', { role: 'row' }, ...heads)),
      element('tbody', { role: 'rowgroup' }, ...rows),
    )
  })
}

/**
 * The names in the rows of a table, each with its place in the counts. Those of lists stand out from their
 * candidates. Blank votes come last, as on the ballot.
 */
function labelsOf(question: AnyQuestion, blank: string): readonly (readonly [name: Child, place: number])[] {
  if (isLists(question))
    return question.answers
      .flatMap(([list = '', ...candidates]) => [element('b', {}, foreign(list)), ...candidates.map(foreign)])
      .map((name, k) => [name, k])
  const names = choiceNames(question, blank).map((name, k) => [name, k] as const)
  const blanks = 'blank' in question && question.blank ? names.splice(0, 1) : []
  return [...names.map(([name, k]) => [foreign(name), k] as const), ...blanks]
}

/** What the shares in a result are of. */
export function shareNote({ texts }: Words, figures: Figures): HTMLElement | undefined {
  if (wholeOf(figures) === undefined || figures.questions.every(isNumbers)) return undefined
  const isSeveral = figures.questions.some(isForSeveral)
  const ofAll = isSeveral ? texts.sharesOfSeveral : texts.shares
  const isPartial = hasPaperBallots(figures) && figures.paper?.totals === undefined
  return element('p', {}, element('span', { class: 'quiet' }, isPartial ? texts.sharesOfElectronic : ofAll))
}

function bar(part: bigint, whole: bigint): HTMLElement {
  const filled = element('span')
  // The policy of the site forbids a style as an attribute, but not this.
  filled.style.inlineSize = `${whole === 0n ? 0 : Number((part * 1000n) / whole) / 10}%`
  return element('span', { class: 'bar', 'aria-hidden': 'true' }, filled)
}

/**
 * The turnout as a table. `isOpened`: whether anybody could vote yet. Undefined as long as the list of voters
 * is not accepted.
 */
export function turnoutTable(
  { texts, format }: Words,
  figures: Figures,
  isOpened: boolean,
): HTMLElement | undefined {
  const { roll, voted, ballots, paper } = figures
  if (roll === undefined) return undefined
  const withShare = (voters: number): string =>
    voters === 0
      ? texts.nobody
      : texts.numberAndShare({ number: format.number(voters), share: format.share(voters, roll.voters) })
  const struck = paper?.struck ?? 0
  const rows: (readonly [string, Child])[] = [[texts.voters, format.number(roll.voters)]]
  if (isOpened)
    rows.push(
      [texts.voted, withShare(allVoters(figures))],
      [texts.votedElectronically, struck > 0 && withShare(voted)],
      [texts.votedOnPaper, struck > 0 && format.number(struck)],
      [texts.paperBallots, paper?.totals !== undefined && format.number(paper.totals.ballots)],
      [texts.ballots, ballots > voted && format.number(ballots)],
    )
  return pairs(rows)
}
