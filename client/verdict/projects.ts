/** Answers "why not my project?": the verdict on a budget, and a table with one line for each project. */

import { sumBigInts } from '../../core/base/collections.ts'
import { compact, itemsAt } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { toCents } from '../../core/election/budgets/limits.ts'
import type { BudgetRule } from '../../core/election/rules/types.ts'
import type { BudgetVerdict, ProjectOutcome } from '../../core/election/verdict/budget-types.ts'
import { barPercent } from '../result/rows.ts'
import { amountText, costText } from '../rules/money.ts'
import { weightText } from '../rules/texts.ts'
import type { VerdictLocale } from './texts.ts'
import type { QuestionView, VotesRow, VotesTable } from './view-types.ts'

/** Maximum number of winners that a project's line names for taking its supporters' money. JSON has all of them. */
const MAX_NAMED_WINNERS = 5

export interface NamedBudget {
  readonly rule: BudgetRule
  /** The name of each project. */
  readonly names: readonly string[]
  readonly verdict: BudgetVerdict
}

/** The columns of votes, if one is not enough. */
interface VoteColumns {
  readonly headings: readonly string[]
  readonly cellsOf: (project: number) => readonly string[]
}

/** Returns the view of a budget that was counted outside an election. It does not state the rule. */
export function budgetView(question: string, budget: NamedBudget, locale: VerdictLocale): QuestionView {
  const table = buildProjectsTable(budget, locale)
  return { question, ...budgetSentences(budget, locale), table, seats: [], details: [], rule: [] }
}

/** Writes the verdict. Its headline only counts the winners, because a city has too many for one sentence. */
export function budgetSentences(
  budget: NamedBudget,
  locale: VerdictLocale,
): Pick<QuestionView, 'headline' | 'winners' | 'reasons'> {
  const { verdict: t, format } = locale
  const { rule, verdict } = budget
  const { status, funded, spent, ties, comparison } = verdict
  const names = (projects: readonly number[]): string => nameProjects(projects, budget, locale)

  const all = format.number(rule.costs.length - (rule.cannotWin?.length ?? 0))
  const headline = compact([
    funded.length > 0 &&
      t.projects.funded({ count: funded.length, all, amount: amountText(spent, rule, locale) }),
    status === 'nobody' && t.noneFunded,
  ])
  const reasons: string[] = []
  for (const { answers, chosen, isByLot } of ties) {
    const tied = tieLine(rule, names(answers), locale)
    if (chosen === undefined) headline.push(tied)
    else reasons.push(tied)

    if (chosen === undefined) reasons.push(t.tieOpen)
    else if (chosen.length > 0)
      reasons.push((isByLot ? t.lotDecided : t.tieDecided)({ names: names(chosen) }))
    else if (rule.tooCostly === 'stop')
      reasons.push(...(isByLot ? [t.lotTooCostly] : []), locale.rules.tooCostly.stop)
    else if (isByLot) reasons.push(t.projects.lotOrdered)
  }
  if (comparison !== undefined) {
    const { forShares, forVotes } = comparison
    const counts = { shares: format.number(forShares), votes: format.number(forVotes) }
    reasons.push(t.projects.comparison({ ...counts, isByVotes: forVotes > forShares }))
  }

  const winners = funded.length === 0 ? [] : [t.funded({ names: names(funded) })]
  return { headline, winners, reasons: [...reasons, moneyLine(rule, verdict, locale)] }
}

/** Says that projects are tied. They may fit the money together if they exclude each other, or by Equal Shares. */
export function tieLine(rule: BudgetRule, names: string, { verdict: t }: VerdictLocale): string {
  return (rule.exclusive || rule.equalShares ? t.projects.tied : t.projectsTied)({ names })
}

export function moneyLine(rule: BudgetRule, { spent, left }: BudgetVerdict, locale: VerdictLocale): string {
  const money = (amount: number): string => amountText(amount, rule, locale)
  return locale.verdict.money({ amount: money(rule.amount), spent: money(spent), left: money(left) })
}

/** Lists every project in the order of the count. Bars compare the votes with those of the first. */
export function buildProjectsTable(
  budget: NamedBudget,
  locale: VerdictLocale,
  votes?: VoteColumns,
): VotesTable {
  const { verdict: t } = locale
  const { rule, names, verdict } = budget
  const { projects, shares } = verdict
  const most = projects.reduce((max, { votes }) => (votes > max ? votes : max), 0n)
  const hasTurns = projects.some(({ left }) => left !== undefined)

  const rows = projects.map((outcome): VotesRow => {
    const { project, left } = outcome
    const isWinner = verdict.funded.includes(project)
    const mark = markOf(outcome, locale)
    const reason = explainProject(outcome, budget, locale).join(' ')
    const cells = [
      ...(votes?.cellsOf(project) ?? [weightText(outcome.votes, locale)]),
      costText(project, rule, locale) ?? '',
      ...(hasTurns ? [left === undefined ? '' : amountText(left, rule, locale)] : []),
    ]
    const bar = barPercent(outcome.votes, most)
    const payments = listPayments(outcome, budget, locale)
    return present({
      kind: 'answer' as const,
      name: names[project]!,
      isWinner,
      cells,
      bar,
      mark,
      reason: reason || undefined,
      payments,
    })
  })

  const turn = hasTurns && (shares ? t.projects.supportersLeft : t.projects.left)
  return {
    isBudget: true,
    heading: t.projects.project,
    columns: compact([...(votes?.headings ?? [votesHeading(rule, locale)]), t.columns.cost, turn]),
    rows,
    lines: [],
    notes: compact([
      shares && t.projects.share({ amount: amountText(shares.share, rule, locale) }),
      shares?.isBisected && t.projects.bisected,
    ]),
  }
}

export function votesHeading({ ballot }: BudgetRule, { verdict, counting }: VerdictLocale): string {
  return ballot?.kind === 'points' ? counting.points : verdict.columns.votes
}

function markOf(
  { reason }: ProjectOutcome,
  { verdict: { marks, projects } }: VerdictLocale,
): string | undefined {
  if (reason === 'part-funded') return projects.inPart
  if (reason === 'cannot-win') return marks.cannotWin
  const isMarked =
    reason === 'funded' || reason === 'tied' || reason === 'undecided' || reason === 'withdrawn'
  return isMarked ? marks[reason] : undefined
}

/** Says what a project lacked, and whose money its turn had. */
function explainProject(
  outcome: ProjectOutcome,
  budget: NamedBudget,
  locale: VerdictLocale,
): readonly string[] {
  const { project, reason, left, category, rival, minimum = 1n, lacksMoney, lacksVotes } = outcome
  const { rule } = budget
  const t = locale.verdict.projects
  const money = (amount: number): string => amountText(amount, rule, locale)
  const isPoints = rule.ballot?.kind === 'points'
  const other = rival === undefined ? '' : nameProjects([rival], budget, locale)
  const isOfMoney = ['too-costly', 'category-spent', 'supporters-spent'].includes(reason)
  const own = category === undefined ? undefined : rule.categories![category]!
  // The second round for leftovers has no category, and can fund a project of any cost.
  const tooSmall = rule.categories?.find(
    ({ projects, amount = Infinity }) => own && projects.includes(project) && rule.costs[project]! > amount,
  )
  const explainLack = (): string => {
    if (tooSmall) return t.overCategory({ name: locale.name(tooSmall.name) })
    if (lacksMoney === undefined) return t.tooLittle
    const amount = money(lacksMoney)
    return own ? t.categoryLacks({ name: locale.name(own.name), amount }) : t.lacksMoney({ amount })
  }

  return compact([
    reason === 'part-funded' && t.rest({ amount: money(left!) }),
    reason === 'excluded' && t.excluded({ name: other }),
    reason === 'stopped' && t.stopped({ name: other }),
    reason === 'too-few-votes' &&
      (outcome.votes === 0n ? t.noVotes : t.minimum({ minimum: weightText(minimum, locale) })),
    isOfMoney && explainLack(),
    outcome.hasLostTie && t.lostTie,
    lacksVotes !== undefined &&
      t.lacksVotes({
        isPoints,
        count: Number(lacksVotes) / (locale.weightScale ?? 1),
        votes: weightText(lacksVotes, locale),
      }),
    own && reason === 'funded' && t.ofCategory({ name: locale.name(own.name) }),
    outcome.isLeftover && reason === 'funded' && t.leftover,
  ])
}

/** Lists the winners that took the money of a losing project's supporters. */
function listPayments(
  { reason, supporters }: ProjectOutcome,
  { rule, names }: NamedBudget,
  locale: VerdictLocale,
): VotesRow['payments'] {
  if (reason !== 'supporters-spent' || !supporters?.paid.length) return undefined
  const t = locale.verdict.projects
  const money = (amount: number): string => amountText(amount, rule, locale)
  const items = supporters.paid
    .slice(0, MAX_NAMED_WINNERS)
    .map(({ project, amount }) => [locale.name(names[project]!), money(amount)] as const)
  const rest = sumBigInts(supporters.paid.slice(MAX_NAMED_WINNERS), ({ amount }) => toCents(amount))
  if (rest > 0n) items.push([t.paidOthers, money(Number(rest) / 100)])
  return { heading: t.paid, items }
}

/** Writes a row's payments as one line. */
export function paymentsText({ payments }: VotesRow): string | undefined {
  return (
    payments &&
    `${payments.heading}: ${payments.items.map(([name, amount]) => `${name} (${amount})`).join(', ')}`
  )
}

function nameProjects(
  projects: readonly number[],
  { names }: NamedBudget,
  { format, name }: VerdictLocale,
): string {
  return format.all(itemsAt(names, projects).map(name))
}
