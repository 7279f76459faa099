/** Results as tables: the rows of spreadsheets and CSV files, electronic, on paper and in all. */
import type { NumbersQuestion } from '../../core/election/any/index.ts'
import { type AnyQuestion, type Counts, choiceNames, isNumbers } from '../../core/election/index.ts'
import {
  agreedTotals,
  type ElectionRecord,
  type PaperTotals,
  votersOnPaper,
} from '../../core/ledger/index.ts'
import { type Figures, hasPaperBallots, pollFigures, recordFigures } from '../records/figures.ts'
import type { CertifiedPoll, Electorate } from '../types.ts'
import type { Numbers } from './counted.ts'
import { explainNumbers } from './explain.ts'
import { PLAIN_ENGLISH } from './texts.ts'

/** The columns of a result. */
export const RESULT_HEADING: readonly string[] = ['question', 'answer', 'electronic', 'paper', 'sum']
/** The columns of a poll's result. The sum of all electorates has an empty name. */
export const POLL_HEADING: readonly string[] = ['electorate', ...RESULT_HEADING]

const OTHER_DESCRIPTION = 'warning: another description than the first electorate'
/** U+2800 and U+1D159 are symbols that look like a space. */
const VISIBLE = /[^\p{Z}\p{C}\p{M}\p{Default_Ignorable_Code_Point}\u2800\u{1d159}]/u

/**
 * The columns for these questions. For rankings and grades, there is one more, which says what the figure of
 * the row is.
 */
export function resultHeading(
  questions: readonly AnyQuestion[],
  heading: readonly string[] = RESULT_HEADING,
): readonly string[] {
  return questions.some(isNumbers) ? [...heading, 'figure'] : heading
}

/** Returns the rows of an election's result. */
export function resultRows(record: ElectionRecord, result: Counts): readonly (readonly string[])[] {
  return rowsOf(record.draft.questions, { ...recordFigures(record), result }, agreedTotals(record), [record])
}

/** Returns the rows of a poll: the sum, each electorate with a result, warnings, and what the sum lacks. */
export function pollRows(poll: CertifiedPoll): readonly (readonly string[])[] {
  const { sum, paper, otherDescriptions = [] } = poll
  const electorates = poll.electorates.map((one) => ({ ...one, name: labelOf(one) }))
  const questions = electorates[0]?.read.record.draft.questions ?? []
  const counted = electorates.filter(({ result }) => result !== undefined)
  const records = counted.map(({ read }) => read.record)
  const figures = pollFigures(poll)
  const all = sum && figures ? rowsOf(questions, { ...figures, result: sum }, paper, records) : []
  return [
    ...all.map((row) => ['', ...row]),
    ...counted.flatMap(({ name, read, result = [] }) =>
      resultRows(read.record, result).map((row) => [name, ...row]),
    ),
    ...poll.electorates
      .filter(({ name }) => otherDescriptions.includes(name))
      .map((one) => [labelOf(one), '', OTHER_DESCRIPTION, '', '', '']),
    ...electorates.flatMap(gapRows),
  ]
}

/** Returns the uuid if the name has no visible character, because the rows of the sum have an empty name. */
function labelOf({ name, read }: Electorate): string {
  return VISIBLE.test(name) ? name : read.record.draft.uuid
}

function gapRows({ name, read, result, paper }: Electorate): readonly (readonly string[])[] {
  const row = (lack: string): readonly string[] => [name, '', `not in the sum: ${lack}`, '', '', '']
  if (result === undefined) return [row('no result')]
  return paper === undefined && votersOnPaper(read.record) > 0 ? [row('paper ballots')] : []
}

/** A row for each answer, and rows with the numbers of ballots and voters. */
function rowsOf(
  questions: readonly AnyQuestion[],
  figures: Pick<Figures, 'result' | 'numbers' | 'paper'>,
  paper: PaperTotals | undefined,
  records: readonly Pick<ElectionRecord, 'ballots' | 'voted'>[],
): readonly (readonly string[])[] {
  const { result = [], numbers } = figures
  const counts = (electronic: bigint, onPaper: bigint | undefined): readonly string[] => [
    `${electronic}`,
    onPaper === undefined ? '' : `${onPaper}`,
    `${electronic + (onPaper ?? 0n)}`,
  ]
  const total = (what: 'ballots' | 'voted'): bigint =>
    BigInt(records.reduce((sum, one) => sum + one[what], 0))
  const onPaper = paper && BigInt(paper.ballots)
  const struck = figures.paper?.struck ?? 0
  // A voter who is struck off counts only with the paper ballot.
  const electronic = total('ballots') - BigInt(figures.paper?.leftOut ?? 0)
  return [
    ...questions.flatMap((question, i) =>
      isNumbers(question)
        ? numberRows(question, numbers?.[i] ?? [], hasPaperBallots(figures))
        : choiceNames(question, '(blank)').map((answer, k) => [
            question.question,
            answer,
            ...counts(result[i]?.[k] ?? 0n, paper && (paper.counts[i]?.[k] ?? 0n)),
          ]),
    ),
    ['', 'ballots', ...counts(electronic, onPaper)],
    ['', 'voters', ...counts(total('voted'), paper !== undefined || struck > 0 ? BigInt(struck) : undefined)],
  ]
}

/** A row for each figure in the tables that explain a count of rankings or grades. */
function numberRows(
  question: NumbersQuestion,
  ballots: Numbers,
  hasPaper: boolean,
): readonly (readonly string[])[] {
  const { texts } = PLAIN_ENGLISH
  return explainNumbers(question, ballots, PLAIN_ENGLISH, hasPaper).flatMap((part) => {
    if (hasPaper && part.kind === 'text' && part.isResult === true)
      return [[question.question, '', '', '', '', part.lines.join(' ')]]
    if (part.kind !== 'table') return []
    const at = part.head.indexOf(texts.answer)
    return part.rows.flatMap((row) =>
      row.flatMap((figure, i) =>
        i === at ? [] : [[question.question, row[at]!, figure, '', '', `${part.caption}: ${part.head[i]}`]],
      ),
    )
  })
}
