/** Words questions and rules for the commands that show an election or cast a ballot. */

import { originLines, provisionLines } from '../../../../client/changes/provisions.ts'
import { tieRules } from '../../../../client/counting/explain.ts'
import { PLAIN_ENGLISH } from '../../../../client/counting/texts.ts'
import { categoriesOf, markingText, mayExceedBudget } from '../../../../client/rules/budget.ts'
import { quorumLines, ruleLines } from '../../../../client/rules/lines.ts'
import { costText } from '../../../../client/rules/money.ts'
import { ENGLISH_RULES, localeForRules } from '../../../../client/rules/texts.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { CountingMethod } from '../../../../core/election/counting/count.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import {
  type AnyQuestion,
  isLists,
  isNumbers,
  type NumbersQuestion,
} from '../../../../core/election/question-types.ts'
import { shownAnswers } from '../../../../core/election/rules/budget-question.ts'
import type { ElectionRules, QuestionRule } from '../../../../core/election/rules/types.ts'
import {
  type AccompaniedDraft,
  companionOf,
  type WithCompanion,
} from '../../../../core/ledger/record/companion.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { oneLine } from '../../base/format/text.ts'
import { mayBeElectorate } from '../../base/group-rules.ts'

/** Returns the rules in a draft's companion, if it has any. */
export function rulesIn(draft: AccompaniedDraft): ElectionRules | undefined {
  return companionOf(asElection(draft)).rules
}

/** Returns the lines about an election's series, the election that it corrects, and its provisions. */
export function provisionsPreview(election: WithCompanion, timeZone: string): readonly string[] {
  const words = { ...ENGLISH_CHANGES, timeZone }
  const lines = [...originLines(election, words), ...provisionLines(election, words)]
  return lines.length === 0 ? [] : ['', ...lines.map(oneLine)]
}

/** Returns the lines about the rules of the whole election. */
export function quorumPreview(uuid: string, rules: ElectionRules | undefined): readonly string[] {
  return compact([
    ...quorumLines(rules, ENGLISH_RULES),
    rules && mayBeElectorate(uuid) && 'The rules apply to the sum of all electorates.',
  ])
}

/** Returns a question's rule as indented lines. */
export function rulePreview(
  question: AnyQuestion,
  rules: ElectionRules | undefined,
  index: number,
): readonly string[] {
  const rule = rules?.questions[index]
  const note = mayExceedBudget(rule) ? ['The projects on one ballot may cost more than the budget.'] : []
  return [...ruleLines(question, rule, localeForRules(rules, ENGLISH_RULES)), ...note].map(belowQuestion)
}

/** Returns the answers, in a budget each after its cost. The cost comes first, so no name can pose as it. */
export function withCosts(answers: readonly string[], rule: QuestionRule | undefined): readonly string[] {
  return answers.map((answer, k) => {
    const cost = costText(k, rule, ENGLISH_RULES)
    return cost === undefined ? answer : `${cost}: ${answer}`
  })
}

/**
 * Returns a line for each answer. If the answers are lists of candidates, each list's candidates are indented
 * below its name.
 */
export function answerLines(question: AnyQuestion, rule?: QuestionRule): readonly string[] {
  if (exchangeIn([question])) return []
  if (!isLists(question))
    return withCosts(shownAnswers(question, rule), rule).flatMap((answer, k) => [
      `   - ${oneLine(answer)}`,
      ...categoriesOf(k, rule).map((name) => `       Category: ${oneLine(name)}`),
    ])
  return question.answers.flatMap(([list = '', ...candidates]) => [
    `   - ${oneLine(list)}`,
    ...candidates.map((candidate) => `     - ${oneLine(candidate)}`),
  ])
}

/** The name of each counting method, as it is written inside a sentence. */
const METHOD_NAMES: Readonly<Record<CountingMethod, string>> = {
  'instant-runoff': 'instant runoff',
  stv: 'STV',
  'scottish-stv': 'Scottish STV',
  schulze: 'the Schulze method',
  'majority-judgment': 'majority judgment',
  'majority-judgment-belenios': 'majority judgment as Belenios counts it',
  borda: 'the Borda count',
  score: 'points',
  approval: 'approval',
}

/**
 * Says how voters fill in a question that takes a number for each answer, and how their ballots are counted.
 */
function countingText(question: NumbersQuestion): string {
  if (exchangeIn([question])) return 'each voter hands in one, which nobody can link to a name'
  const stated = statedMethod(question)
  if (stated === undefined) return 'give each answer a number; no known method counts them'

  const { method, settings, grades, isBlankAllowed } = stated
  const { seats = 1, most = 1 } = settings
  const blank = isBlankAllowed ? '' : '; no blank vote'
  const seatCount = seats > 1 ? `, ${seats} seats` : ''
  const counted = `counted by ${METHOD_NAMES[method]}${seatCount}${blank}`

  const best = `"${oneLine(grades[0] ?? '')}" counts as the best`
  if (grades.length > 0) return `give each answer a grade: ${oneLine(grades.join(', '))}; ${best}; ${counted}`
  if (method === 'approval') return `mark each answer that you accept; ${counted}`
  return method === 'score'
    ? `give each answer up to ${most} points; ${counted}`
    : `rank the answers; ${counted}`
}

/** Says how many answers a voter may choose. */
export function ruleText(question: AnyQuestion, rule?: QuestionRule): string {
  if (rule?.kind === 'budget' && rule.ballot) {
    const task = markingText(rule, ENGLISH_RULES)!.toLowerCase().replace('. ', '; ').slice(0, -1)
    return rule.ballot.blank ? `${task}; or vote blank` : task
  }
  if (isLists(question)) return 'choose one list, and at least one candidate of it'
  if (isNumbers(question)) return countingText(question)
  const { min, max, blank } = question
  const choice = min === max ? `choose ${min}` : min === 0 ? `choose up to ${max}` : `choose ${min} to ${max}`
  return blank ? `${choice}, or vote blank` : choice
}

/** Returns a question's tie-breaking rules as indented lines, to print below the question. */
export function tieLines(question: AnyQuestion): readonly string[] {
  return tieRules(question, PLAIN_ENGLISH).map(belowQuestion)
}

/** Returns a draft in the form in which a record has its draft and companion. */
export function asElection(draft: AccompaniedDraft): AccompaniedDraft & { readonly draft: AccompaniedDraft } {
  return { ...draft, draft }
}

function belowQuestion(line: string): string {
  return `   ${oneLine(line)}`
}
