/** Puts the limits of a budget into words, and how a choice stands against them. */
import { createFormat, joinSentences } from '../../../../client/format/format.ts'
import { amountText } from '../../../../client/rules/money.ts'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { listProjectLimits, type ProjectLimit } from '../../../../core/election/budgets/limits.ts'
import type { MarksFault } from '../../../../core/election/budgets/marks.ts'
import { costOf } from '../../../../core/election/rules/money.ts'
import type { Texts } from '../../../locales/compiled/vote-budget.ts'
import { type ElementChild, element, isolated, styled } from '../../parts/element.ts'
import type { VoterChoice } from '../choices.ts'
import { spoken } from '../kinds/controls.ts'
import { canExceed, countMarks, findSpendingLimit, type ShownBudget } from './choice.ts'

/** What remains of the scarcest thing on a ballot. `used` is the share that is gone, if it has a limit. */
interface Balance {
  readonly text: string
  readonly used?: number
}

export interface BudgetWords {
  readonly texts: Texts
  /** Says what to choose, and what it may cost. */
  task(): string
  /** Returns a line for each limit of a category. */
  categoryLimits(): readonly string[]
  /** Draws a project's cost. An answer that cannot win has none. */
  cost(project: number): ElementChild
  /** Names the projects that cannot be funded together with this one, if there are any. */
  rivals(project: number): string | undefined
  /** Says why a project cannot be added, or what a choice still lacks. */
  fault(fault: MarksFault): string
  balance(choice: VoterChoice): Balance
  /** Compares the cost of a choice with the limit or the budget. Points have no such sentence. */
  sum(choice: VoterChoice): string | undefined
}

export function createBudgetWords(budget: ShownBudget, texts: Texts, language: string): BudgetWords {
  const { rule, question, kind } = budget
  const format = createFormat(language)
  const write = (amount: number): string => amountText(amount, rule, { format }).replace(' ', '\u00a0')
  const money = (amount: number): string => isolated(write(amount))
  const cents = (amount: bigint): string => money(Number(amount) / 100)
  const inCategory = ({ category }: ProjectLimit, text: string): string =>
    category === undefined
      ? text
      : texts.inCategory({ category: isolated(spoken(rule.categories![category]!.name)), text })

  const limitText = (limit: ProjectLimit, hasMax = canExceed(limit)): string => {
    const range = rangeOf(limit.min, limit.max, hasMax)
    const text =
      limit.kind === 'spending'
        ? texts.spend({ range, min: cents(limit.min), max: cents(limit.max) })
        : texts.choose({ range, min: Number(limit.min), max: Number(limit.max) })
    return inCategory(limit, text)
  }
  const limits = listProjectLimits(rule).filter((limit) => limit.min > 0n || canExceed(limit))
  const spending = findSpendingLimit(budget)
  const { min, max } = question
  const hasMax = kind === 'points' || max < question.answers.length
  const most = rule.ballot?.most ?? max
  // It goes without saying that a voter chooses something.
  const range = rangeOf(min === 1 && max > 1 ? 0 : min, max, hasMax)

  return {
    texts,
    task: () =>
      joinSentences([
        texts[kind === 'points' ? 'give' : 'choose']({ range, min, max }),
        kind === 'ranks' && max > 1 && texts.favouriteFirst,
        most < max && texts.most({ most }),
        ...limits.filter(({ category }) => category === undefined).map((limit) => limitText(limit)),
      ]),
    categoryLimits: () =>
      limits.filter(({ category }) => category !== undefined).map((limit) => limitText(limit)),
    cost: (project) =>
      !rule.cannotWin?.includes(project) &&
      styled('span', 'cost', ' ', element('bdi', {}, write(rule.costs[project]!))),
    rivals: (project) => {
      const groups = rule.exclusive?.filter((group) => group.includes(project)).flat() ?? []
      const names = question.answers.filter((_, other) => other !== project && groups.includes(other))
      if (names.length === 0) return undefined
      return texts.rivals({ names: format.all(names.map((name) => isolated(spoken(name)))) })
    },
    fault: (fault) => {
      switch (fault.code) {
        case 'malformed':
          return texts.most({ most })
        case 'too-many':
          return kind === 'points' ? texts.noPointsLeft : texts.full
        case 'too-few':
          return kind === 'points'
            ? texts.giveMore({ count: min - fault.reached })
            : texts.choose({ range: 'atLeast', min, max })
        case 'under-limit': {
          const { limit, reached } = fault
          const short = limit.kind === 'spending' && texts.short({ amount: cents(limit.min - reached) })
          return joinSentences([limitText(limit, false), short])
        }
        case 'over-limit': {
          const { limit, reached } = fault
          const text =
            limit.kind === 'spending' ? texts.tooCostly({ amount: cents(reached - limit.max) }) : texts.full
          return inCategory(limit, text)
        }
      }
    },
    balance: (choice) => {
      if (spending !== undefined) {
        const used = sumBigInts(choice.answers, (project) => spending.weights[project]!)
        return {
          text: texts.moneyLeft({ amount: cents(spending.max - used) }),
          used: Number(used) / Number(spending.max),
        }
      }
      if (!hasMax) return { text: texts.together({ amount: money(costOf(rule, choice.answers)) }) }
      const used = countMarks(budget, choice)
      return {
        text: texts[kind === 'points' ? 'pointsLeft' : 'placesLeft']({ count: max - used }),
        used: used / max,
      }
    },
    sum: ({ answers }) => {
      if (kind === 'points') return undefined
      const cost = costOf(rule, answers)
      const sum = money(cost)
      if (spending !== undefined) return texts.spent({ sum, limit: cents(spending.max) })
      return joinSentences([
        texts.sum({ sum, budget: money(rule.amount) }),
        cost > rule.amount && texts.overBudget,
      ])
    },
  }
}

/** Chooses the wording of a range, because messages cannot compare values. */
function rangeOf(min: number | bigint, max: number | bigint, hasMax: boolean): string {
  if (!hasMax) return min > 0 ? 'atLeast' : 'any'
  return min === max ? 'exact' : min > 0 ? 'between' : 'upTo'
}
