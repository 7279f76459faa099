/**
 * Turns the encoded answers of a budget into its projects. All code above the result model sees a plain question
 * whose answers are the projects, and whose votes are ticks or points.
 */
import { countWhere, tabulate } from '../../core/base/lists.ts'
import { decodeMarks, type ProjectMarks } from '../../core/election/budgets/marks.ts'
import { type BudgetQuestion, sumProjectVotes } from '../../core/election/budgets/project-votes.ts'
import { type AnyQuestion, isNumbers } from '../../core/election/question-types.ts'
import { shownQuestion } from '../../core/election/rules/budget-question.ts'
import type { BudgetBallot } from '../../core/election/rules/types.ts'
import type { Counts, Question } from '../../core/election/types.ts'
import type { ElectionFigures } from './figures.ts'
import { amountsOf, inChoiceOrder, type ResultRow, type VoteAmounts, voteRows } from './rows.ts'

export interface ProjectVotes {
  readonly question: Question
  readonly rows: readonly ResultRow[]
  /** The packed ballots that are valid or blank: the electronic ones, then those on paper. */
  readonly marks?: readonly ProjectMarks[]
  /** The packed ballots that break the rule. */
  readonly faulty?: VoteAmounts
}

/** Returns the votes of each project; undefined unless the question encodes projects. */
export function countProjects(figures: ElectionFigures, index: number): ProjectVotes | undefined {
  const { questions, rules, result, numbers, paper } = figures
  const [encoded, rule] = [questions[index]!, rules?.questions[index]]
  if (rules === undefined && figures.gap !== undefined && looksEncoded(encoded))
    return { question: { question: encoded.question, answers: [], blank: false, min: 0, max: 0 }, rows: [] }
  if (rule?.kind !== 'budget' || rule.ballot === undefined) return undefined

  const budget = { rule, question: encoded }
  const asked = shownQuestion(encoded, rule) as Question
  const { blank } = asked
  if (rule.ballot.kind === 'points') {
    const sum = (stated: readonly bigint[] = []): readonly bigint[] => {
      const counts = tabulate(Number(blank) + encoded.answers.length, (choice) => stated[choice] ?? 0n)
      return [...counts.slice(0, Number(blank)), ...sumProjectVotes(budget, counts)]
    }
    return {
      question: asked,
      rows: voteRows(asked, sum(result?.[index]), paper?.totals && sum(paper.totals.counts[index])),
    }
  }

  const piles = paper?.totals && (paper.totals.details?.numbers[index] ?? [])
  const online = unpack(budget, rule.ballot, numbers?.[index] ?? [])
  const onPaper =
    piles &&
    unpack(
      budget,
      rule.ballot,
      piles.flatMap((pile) => tabulate(pile.count, () => pile.numbers)),
    )
  // Nothing proves a packed ballot, so it can be empty although no blank vote is offered.
  const question = { ...asked, blank: blank || online.blank + (onPaper?.blank ?? 0) > 0 }
  const counts = ({ blank, votes }: Unpacked): readonly bigint[] =>
    [...(question.blank ? [blank] : []), ...votes].map(BigInt)
  return {
    question,
    rows: voteRows(question, counts(online), onPaper && counts(onPaper)),
    marks: [...online.marks, ...(onPaper?.marks ?? [])],
    faulty: amountsOf(online.faulty, onPaper?.faulty),
  }
}

/** Returns one column of votes in the order of the tally, with each budget's projects in place of its encoded answers. */
export function shownCounts(figures: ElectionFigures, counts: Counts, column: keyof VoteAmounts): Counts {
  return figures.questions.map((question, index) => {
    const rows = countProjects(figures, index)?.rows
    if (rows === undefined) return counts[index] ?? []
    const { blank } = shownQuestion(question, figures.rules?.questions[index]) as Question
    return inChoiceOrder(rows).flatMap((row) => (blank || row.kind !== 'blank' ? [row[column] ?? 0n] : []))
  })
}

interface Unpacked {
  readonly marks: readonly ProjectMarks[]
  readonly votes: readonly number[]
  readonly blank: number
  readonly faulty: number
}

function unpack(
  budget: BudgetQuestion,
  { projects, values }: BudgetBallot,
  ballots: readonly (readonly number[])[],
): Unpacked {
  const marks = ballots.map((numbers) => decodeMarks(budget, numbers)).filter((marks) => marks !== undefined)
  const votes = projects.map(() => 0)
  for (const ballot of marks)
    ballot.forEach((mark, project) => {
      if (mark > 0) votes[project]! += values?.[mark - 1] ?? 1
    })
  return {
    marks,
    votes,
    blank: countWhere(marks, (ballot) => !ballot.some(Boolean)),
    faulty: ballots.length - marks.length,
  }
}

/** Whether the answers are those of `buildBudgetQuestion`, which mean nothing without the rule. */
function looksEncoded(question: AnyQuestion): boolean {
  if (isNumbers(question)) return question.extra?.startsWith('{"type":"Budget"') === true
  return question.answers.every((answer) => typeof answer === 'string' && /^project \d+: \d+$/.test(answer))
}
