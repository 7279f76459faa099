/**
 * Shows voters the rules of an election, and what the projects of a budget cost. The page loads this file
 * only if an election has rules, or a ranking for several seats.
 */
import { createFormat } from '../../../client/format/index.ts'
import type { Question } from '../../../client/pages.ts'
import {
  type Answers,
  amountText,
  quorumLines,
  type RuleWords,
  ruleLines,
} from '../../../client/rules/index.ts'
import type { BudgetRule } from '../../../core/election/rules/index.ts'
import { loadTexts as loadRules, TEXTS as RULES } from '../../locales/compiled/rules.ts'
import { loadTexts, TEXTS } from '../../locales/compiled/vote-rules.ts'
import { type Child, element, isolated } from '../parts/element.ts'
import { electionOf, type ShownRules, type Visit } from './visit.ts'

/** Maximum length of an order for ties that is shown unfolded. It can name hundreds of answers. */
const UNFOLDED_LENGTH_MAX = 200

/** Loads the texts of rules in the page's language. `seatsOf` returns the seats that a ranking states. */
export async function openRules(visit: Visit, seatsOf: (question: Question) => number): Promise<ShownRules> {
  const [rules, texts] = await Promise.all([
    visit.addTexts(RULES, loadRules),
    visit.addTexts(TEXTS, loadTexts),
  ])
  const words = (): RuleWords => ({ rules: rules(), format: createFormat(visit.language()), name: isolated })
  const budgetAt = (place: number): BudgetRule | undefined => {
    const rule = electionOf(visit).rules?.questions[place]
    return rule?.kind === 'budget' ? rule : undefined
  }
  const amount = (value: number, rule: BudgetRule): string =>
    amountText(value, rule, words()).replace(' ', '\u00a0')
  const drawn = (lines: readonly string[], hasTieOrder = false): Child => {
    if (lines.length === 0) return undefined
    const long = lines.filter((line) => hasTieOrder && line.length > UNFOLDED_LENGTH_MAX)
    const short = lines.filter((line) => !long.includes(line))
    if (electionOf(visit).poll !== undefined) short.push(texts().wholePoll)
    return element(
      'div',
      { id: 'rules', class: 'rules' },
      element('p', {}, short.join(' ')),
      long.length > 0 &&
        element('details', {}, element('summary', {}, texts().more), element('p', {}, long.join(' '))),
    )
  }
  return {
    quorum: () => drawn(quorumLines(electionOf(visit).rules, words())),
    of: (place) => {
      const election = electionOf(visit)
      const question = election.questions[place]!
      const count = seatsOf(question)
      const rule = election.rules?.questions[place]
      const lines = ruleLines({ answers: rowsOf(question) }, rule, words())
      return drawn(count > 1 ? [rules().seats({ count }), ...lines] : lines, rule && 'tieOrder' in rule)
    },
    cost: (place, answer) => {
      const rule = budgetAt(place)
      return (
        rule && element('span', { class: 'cost' }, ' ', element('bdi', {}, amount(rule.costs[answer]!, rule)))
      )
    },
    sum: (place, { answers }) => {
      const rule = budgetAt(place)
      if (rule === undefined) return undefined
      const sum = answers.reduce((total, answer) => total + rule.costs[answer]!, 0)
      const chosen = texts().sum({
        sum: isolated(amount(sum, rule)),
        budget: isolated(amount(rule.amount, rule)),
      })
      return sum > rule.amount ? `${chosen} ${texts().overBudget}` : chosen
    },
  }
}

/** Returns a question's answers, with a row for each list if it has lists. */
function rowsOf({ answers, lists }: Question): Answers['answers'] {
  const rest = [...answers]
  return lists?.map((size) => rest.splice(0, size)) ?? answers
}
