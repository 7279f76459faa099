/** Derives the Belenios question that encodes the ballot of a budget. `core/election/budgets/` fills and reads it. */
import { tabulate } from '../../base/lists.ts'
import type { AnyQuestion } from '../question-types.ts'
import type { BudgetBallot, ElectionRules, QuestionRule } from './types.ts'

/** Returns the names of what voters choose from: the question's answers, or the projects that these encode. */
export function shownAnswers<Q extends Pick<AnyQuestion, 'answers'>>(
  question: Q,
  rule: QuestionRule | undefined,
): Q['answers'] | readonly string[] {
  return (rule?.kind === 'budget' && rule.ballot?.projects) || question.answers
}

/** Returns a question as people see it. That of a budget is plain, and its `min` and `max` count projects or points. */
export function shownQuestion(question: AnyQuestion, rule: QuestionRule | undefined): AnyQuestion {
  if (rule?.kind !== 'budget' || rule.ballot === undefined) return question
  const { projects, min, max, blank = false } = rule.ballot
  return { question: question.question, answers: projects, blank, min, max }
}

/** Lists the texts that voters read in the questions, with a budget's projects and categories. */
export function listQuestionTexts(
  questions: readonly AnyQuestion[],
  rules: ElectionRules | undefined,
): readonly string[] {
  return questions.flatMap((asked, i) => {
    const rule = rules?.questions[i]
    const categories = (rule?.kind === 'budget' && rule.categories) || []
    return [asked.question, ...shownAnswers(asked, rule).flat(), ...categories.map(({ name }) => name)]
  })
}

/** Whether the ballots of a budget become public, without names. */
export function hasPublicBallots(rule: QuestionRule | undefined): boolean {
  return rule?.kind === 'budget' && rule.ballot !== undefined && rule.ballot.kind !== 'points'
}

/** Returns the fewest numbers whose subsets add up to exactly the numbers from 0 to `most`: 1, 2, 4 and 3 for 10. */
export function splitIntoDigits(most: bigint): readonly bigint[] {
  const digits: bigint[] = []
  for (let covered = 0n; covered < most; covered += digits.at(-1)!)
    digits.push(most - covered > covered ? covered + 1n : most - covered)
  return digits
}

/** Builds the question. With points, each project has one answer for each of its digits. Otherwise each answer is a byte. */
export function buildBudgetQuestion(question: string, ballot: BudgetBallot): AnyQuestion {
  const { kind, projects, max, most = 1 } = ballot
  if (kind === 'points') {
    const digits = splitIntoDigits(BigInt(most))
    const answers = projects.flatMap((_, i) => digits.map((points) => `project ${i + 1}: ${points}`))
    return { question, answers, blank: ballot.blank === true, min: 0, max: Math.min(max, answers.length) }
  }

  const [bytes, label] = kind === 'ranks' ? [max, 'place'] : [Math.ceil(projects.length / 8), 'byte']
  const extra = JSON.stringify({
    type: 'Budget',
    method: kind === 'ranks' ? 'PackedRanks' : 'PackedApprovals',
  })
  return { type: 'NonHomomorphic', question, answers: tabulate(bytes, (i) => `${label} ${i + 1}`), extra }
}
