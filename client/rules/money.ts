/** Writes the amounts of a budget. */

import { hasCents } from '../../core/election/rules/money.ts'
import type { BudgetRule, QuestionRule } from '../../core/election/rules/types.ts'
import type { RuleLocale } from './texts.ts'

type MoneyLocale = Pick<RuleLocale, 'format'>

/**
 * Writes an amount such as `25,000 EUR`. If one amount of the budget has cents, all are written with them.
 */
export function amountText(amount: number, rule: BudgetRule, { format }: MoneyLocale): string {
  return `${format.number(amount, hasCents(rule) || !Number.isInteger(amount) ? 2 : 0)} ${rule.currency}`.trimEnd()
}

/** Writes what an answer costs; undefined if it is not a project of a budget. */
export function costText(
  answer: number,
  rule: QuestionRule | undefined,
  locale: MoneyLocale,
): string | undefined {
  if (rule?.kind !== 'budget' || rule.cannotWin?.includes(answer)) return undefined
  const cost = rule.costs[answer]
  return cost === undefined ? undefined : amountText(cost, rule, locale)
}
