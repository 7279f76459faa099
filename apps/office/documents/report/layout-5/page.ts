/**
 * Draws layout 5 of a declaration. To layout 4 it adds the budgets of protocol version 7: their ballots, limits and
 * ways of funding. What this folder draws must never change, either.
 */
import { answerNames } from '../../../../../client/rules/lines.ts'
import type { DecidedQuestion } from '../../../../../client/verdict/types.ts'
import { compact } from '../../../../../core/base/lists.ts'
import { CITY_FIELDS } from '../../../../../core/election/rules/parse-budget.ts'
import type { BallotRange, BudgetRule, QuestionRule } from '../../../../../core/election/rules/types.ts'
import type { DeclarationLayout } from '../declaration-layout.ts'
import { amountText, type Layout1Locale } from '../layout-1/locale.ts'
import { html, linesHtml } from '../layout-1/markup.ts'
import { figuresOf } from '../layout-2/figures.ts'
import { LABELS } from '../layout-2/labels.ts'
import { createLayout } from '../layout-2/page.ts'
import { sentencesOf } from '../layout-2/sentences.ts'
import { BUDGET_MESSAGES } from './messages.ts'

export const LAYOUT_5: DeclarationLayout = createLayout({
  localeOf,
  sentencesOf: (decided, decision, locale) => {
    const { headline, reasons } = sentencesOf(decided, decision, locale)
    return { headline, reasons: [...reasons.filter(Boolean), ...outcomeLines(decided, locale)] }
  },
  figuresOf: (decided, locale) =>
    isCityBudget(decided.rule)
      ? html`${figuresOf(decided, locale)}<div class="note">${linesHtml(ruleLines(decided, decided.rule, locale))}</div>`
      : figuresOf(decided, locale),
})

/** Whether the earlier layouts would state a rule wrongly. */
export function isCityBudget(rule: QuestionRule): rule is BudgetRule {
  return rule.kind === 'budget' && CITY_FIELDS.some((field) => rule[field] !== undefined)
}

function fill(text: string, ...values: readonly string[]): string {
  return text.replace(/\{(\d)\}/g, (_, i) => values[i]!)
}

/** Replaces the words of layout 1 that hold only for a plain budget. */
function localeOf({ rule }: DecidedQuestion, locale: Layout1Locale): Layout1Locale {
  if (!isCityBudget(rule)) return locale
  const t = BUDGET_MESSAGES[locale.language]
  const { verdict, rules } = locale
  const { ballot, equalShares } = rule
  const votes = ballot?.kind === 'points' ? LABELS[locale.language].points : verdict.columns.votes
  const byShares = equalShares && {
    budget: ({ amount }: { readonly amount: string | number }) => fill(t.equalShares, `${amount}`),
    tooCostly: { skip: `${t[equalShares.completion]} ${t.equalClaims}`, stop: '' },
  }
  return {
    ...locale,
    rules: { ...rules, ...byShares },
    verdict: {
      ...verdict,
      // Layout 1 assumes that a tie without a winner has stopped the funding.
      ...(equalShares && { lotTooCostly: t.lotOrdered }),
      projectsTied: ({ names }) => fill(t.tie, `${names}`),
      columns: { ...verdict.columns, votes },
      marks: { ...verdict.marks, tooCostly: '' },
    },
  }
}

function outcomeLines(
  { question, rule, verdict }: DecidedQuestion,
  locale: Layout1Locale,
): readonly string[] {
  if (rule.kind !== 'budget' || verdict.kind !== 'budget') return []
  const t = BUDGET_MESSAGES[locale.language]
  const { projects, shares, comparison } = verdict
  const part = projects.find(({ reason }) => reason === 'part-funded')
  return compact([
    part &&
      fill(t.inPart, locale.name(answerNames(question)[part.project]!), amountText(part.left!, rule, locale)),
    shares && fill(t.share, `${locale.format.number(shares.share, 2)} ${rule.currency}`),
    comparison &&
      fill(
        t.compared,
        ...[comparison.forShares, comparison.forVotes].map((count) => locale.format.number(count)),
      ),
  ])
}

/** States the parts of a rule that layout 1 does not know. */
function ruleLines(
  { question }: DecidedQuestion,
  rule: BudgetRule,
  locale: Layout1Locale,
): readonly string[] {
  const { format, name } = locale
  const t = BUDGET_MESSAGES[locale.language]
  const { ballot, categories = [], exclusive = [] } = rule
  const number = (value: number): string => format.number(value, Number.isInteger(value) ? 0 : 2)
  const money = (amount: number): string => `${number(amount)} ${rule.currency}`
  const names = (projects: readonly number[]): string =>
    format.all(projects.map((i) => name(answerNames(question)[i]!)))
  const state = (text: string, value: number | undefined, write = number): string | false =>
    value !== undefined && fill(text, write(value))
  const limit = (text: string, { min, max }: BallotRange = {}, write = number): string | false =>
    (min ?? max) !== undefined &&
    fill(text, format.all(compact([state(t.atLeast, min, write), state(t.atMost, max, write)])))

  return compact([
    limit(ballot?.kind === 'points' ? t.points : t.choices, ballot),
    state(t.most, ballot?.most),
    ballot?.values && fill(t.places, format.all(ballot.values.map(number))),
    limit(t.spending, rule.spending, money),
    ...categories.map((category) =>
      compact([
        fill(t.category, name(category.name), names(category.projects)),
        state(t.amount, category.amount, money),
        limit(t.spending, category.spending, money),
        limit(t.choices, category.choices),
      ]).join(' '),
    ),
    rule.poolLeftover && t.poolLeftover,
    ...exclusive.map((group) => fill(t.exclusive, names(group))),
    state(t.minimumPercent, rule.minimumPercent),
    state(t.minimumAfterSkip, rule.minimumAfterSkip),
    state(t.partFunding, rule.partFunding),
    rule.equalShares?.comparison && t.comparison,
  ])
}
