/**
 * Converts results to the rows of CSV files and spreadsheets. Programs rely on these columns and their order.
 */
import { type AnyQuestion, isNumbers } from '../../core/election/question-types.ts'
import type { Counts } from '../../core/election/types.ts'
import { lacksRequiredPaperTotals } from '../../core/ledger/paper/paper-totals.ts'
import { shownDraft } from '../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { votesText } from '../format/votes.ts'
import type { CountedMember, GroupResult } from '../queries/group-result.ts'
import { pollFigures, publishedPollFigures, recordFigures } from '../queries/record-figures.ts'
import { asStandalone } from '../result/figures.ts'
import { inChoiceOrder, rowName, type VoteAmounts } from '../result/rows.ts'
import { decide } from '../verdict/decide.ts'
import { ENGLISH_VERDICTS } from '../verdict/texts.ts'
import type { DecidedElection, DecidedNumbers } from '../verdict/types.ts'
import { listSentences, resultView } from '../verdict/view.ts'
import type { QuestionView } from '../verdict/view-types.ts'

/** The column headings of an election's result. */
export const RESULT_HEADING: readonly string[] = ['question', 'answer', 'electronic', 'paper', 'sum']
/**
 * The column headings of a poll's result. `electorate` is empty in the rows that hold the total over all
 * electorates.
 */
export const POLL_HEADING: readonly string[] = ['electorate', ...RESULT_HEADING]

const OTHER_DESCRIPTION = 'warning: another description than the first electorate'
const OTHER_QUESTIONS = 'no sum: other questions, rules or order of answers than the poll'
/** Matches a visible character. U+2800 and U+1D159 are excluded because these symbols look like a space. */
const VISIBLE = /[^\p{Z}\p{C}\p{M}\p{Default_Ignorable_Code_Point}\u2800\u{1d159}]/u

/**
 * Returns the column headings for these questions. If a question is ranked or graded, an extra column named
 * `figure` says what the number in each row means.
 */
export function resultHeading(
  questions: readonly AnyQuestion[],
  heading: readonly string[] = RESULT_HEADING,
): readonly string[] {
  return questions.some(isNumbers) ? [...heading, 'figure'] : heading
}

/** Returns the table of a group's result, with its heading. The first column of a series has the member's uuid. */
export function groupTable(group: GroupResult): readonly (readonly string[])[] {
  const questions = group.members.flatMap(({ read }) => shownDraft(read.record).questions)
  if (group.kind === 'poll') return [resultHeading(questions, POLL_HEADING), ...pollRows(group)]

  const rows = group.members.flatMap(({ read: { record }, result }) =>
    (result ? resultRows(record, result) : []).map((row) => [record.draft.uuid, ...row]),
  )
  const table = [resultHeading(questions, ['election', ...RESULT_HEADING]), ...rows]
  return group.kind === 'election' ? table.map((row) => row.slice(1)) : table
}

/** Returns the rows of an election's result, and then those of its verdict. */
export function resultRows(record: ElectionRecord, result: Counts): readonly (readonly string[])[] {
  const decision = decide({ ...asStandalone(recordFigures(record)), result })
  return [...buildVoteRows(decision), ...verdictRows(decision)]
}

/**
 * Returns the rows of a poll's result, in this order:
 * - The total over all electorates.
 * - The result of each electorate that has one.
 * - The verdict on the total.
 * - A warning for each electorate whose description or questions differ.
 * - A note for each electorate whose result or paper ballots are missing from the total.
 */
export function pollRows(poll: GroupResult): readonly (readonly string[])[] {
  const warnings = (text: string, names: readonly string[] = []): readonly (readonly string[])[] =>
    poll.members
      .filter(({ name }) => names.includes(name))
      .map((member) => [labelOf(member), '', text, '', '', ''])
  const electorates = poll.members.map((member) => ({ ...member, name: labelOf(member) }))
  const counted = electorates.filter(({ result }) => result !== undefined)
  const published = publishedPollFigures(poll)
  const tallied = pollFigures(poll)
  const total = published === undefined ? [] : buildVoteRows(decide(published))
  const verdict = tallied?.rules === undefined ? [] : verdictRows(decide(tallied))

  return [
    ...total.map((row) => ['', ...row]),
    ...counted.flatMap(({ name, read }) =>
      buildVoteRows(decide(asStandalone(recordFigures(read.record)))).map((row) => [name, ...row]),
    ),
    ...verdict.map((row) => ['', ...row]),
    ...warnings(OTHER_DESCRIPTION, poll.otherDescriptions),
    ...warnings(OTHER_QUESTIONS, poll.otherQuestions),
    ...electorates.flatMap(gapRows),
  ]
}

/**
 * Returns an electorate's name, or its uuid if the name has no visible character. An empty name marks the
 * rows of the poll's total, and an invisible name would look the same.
 */
function labelOf({ name, read }: CountedMember): string {
  return VISIBLE.test(name) ? name : read.record.draft.uuid
}

function gapRows({ name, read, result }: CountedMember): readonly (readonly string[])[] {
  const row = (lack: string): readonly string[] => [name, '', `not in the sum: ${lack}`, '', '', '']
  if (result === undefined) return [row('no result')]
  return lacksRequiredPaperTotals(read.record) ? [row('paper ballots')] : []
}

/**
 * Returns a row for each sentence of the verdict, if the election has rules. These rows have no question and
 * no numbers, so that no program takes them for answers.
 */
function verdictRows(decision: DecidedElection): readonly (readonly string[])[] {
  if (decision.rules === undefined) return []
  return resultView(decision, ENGLISH_VERDICTS).questions.flatMap((view, i) =>
    listSentences(view).map((line) => ['', `verdict ${i + 1}: ${line}`, '', '', '']),
  )
}

/** Returns a row for each answer, followed by rows with the number of ballots and the number of voters. */
function buildVoteRows(decision: DecidedElection): readonly (readonly string[])[] {
  const { questions, turnout } = decision
  const views = resultView(decision, ENGLISH_VERDICTS).questions
  const hasPaper = (turnout.ballots.paper ?? 0n) > 0n
  const cells = ({ electronic, paper, sum }: VoteAmounts, scale?: number): readonly string[] =>
    [electronic, paper, sum].map((amount) => (amount === undefined ? '' : votesText(amount, scale)))

  return [
    ...questions.flatMap((decided, i) =>
      decided.kind === 'numbers'
        ? numberRows(decided, views[i]!, hasPaper)
        : inChoiceOrder(decided.rows).map((row) => [
            decided.question.question,
            rowName(row, '(blank)'),
            ...cells(row, decision.rules?.weightScale),
          ]),
    ),
    ['', 'ballots', ...cells(turnout.ballots)],
    ['', 'voters', ...cells(turnout.voters)],
  ]
}

/**
 * Returns a row for each number in the tables that explain the result of a ranked or graded question. If the
 * numbers include paper ballots, they are in the column `sum` instead of `electronic`.
 */
function numberRows(
  decided: DecidedNumbers,
  { question, headline, details }: QuestionView,
  hasPaper: boolean,
): readonly (readonly string[])[] {
  const isSum = hasPaper && !decided.lacksPaper
  const cells = (figure: string): readonly string[] => (isSum ? ['', '', figure] : [figure, '', ''])

  const rows = details.flatMap((part) => {
    if (part.kind !== 'table') return []
    const at = part.head.indexOf(ENGLISH_VERDICTS.counting.answer)
    return (part.unsortedRows ?? part.rows).flatMap((row) =>
      row.flatMap((figure, i) =>
        i === at ? [] : [[question, row[at]!, ...cells(figure), `${part.caption}: ${part.head[i]}`]],
      ),
    )
  })
  return decided.verdict.kind === 'withheld'
    ? [[question, '', '', '', '', headline.join(' ')], ...rows]
    : rows
}
