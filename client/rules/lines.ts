/** Writes an election's rules as sentences. */

import { compact, itemsAt } from '../../core/base/lists.ts'
import { abstentionsOf, type BaseQuestion, baseOf, majoritiesOf } from '../../core/election/rules/base.ts'
import { hasPublicBallots } from '../../core/election/rules/budget-question.ts'
import { BASE_PARTS } from '../../core/election/rules/keywords.ts'
import { sortByCost } from '../../core/election/rules/money.ts'
import type {
  BasePart,
  ContestRule,
  ElectionRules,
  ListsRule,
  Majority,
  QuestionRule,
  RequiredShare,
  StatedBase,
} from '../../core/election/rules/types.ts'
import { votesText } from '../format/votes.ts'
import { fundingLines, limitLines } from './budget.ts'
import type { RuleLocale, RuleTexts } from './texts.ts'

/** Maximum number of projects that a sentence names if it need not. */
const MAX_NAMED_PROJECTS = 10

/** The answers of a question. A question with lists has a row for each list, which begins with its name. */
export interface QuestionAnswers {
  readonly answers: readonly (string | readonly string[])[]
}

/** A base as the texts and JSON name it. `plus` has the parts that the name does not imply. */
export interface NamedBase {
  readonly name: keyof RuleTexts['of']
  readonly plus?: readonly BasePart[]
}

/** Returns the sentences that state a question's rule, the most important first. */
export function ruleLines(
  question: QuestionAnswers,
  rule: QuestionRule | undefined,
  locale: RuleLocale,
): readonly string[] {
  if (rule === undefined) return []

  const { rules: t } = locale
  const portion = (majority: Majority): string => majorityText(majority, rule.kind, locale)

  switch (rule.kind) {
    case 'none':
      return []
    case 'motion':
      return [
        ...rule.majorities.map((majority) => t.motionNeeds({ portion: portion(majority) })),
        ...meaningLines(question, rule, locale),
      ]
    case 'seats':
      return compact([
        t.seats({ count: rule.seats }),
        t.mostVotes,
        rule.majority !== undefined && t.winnerNeeds({ portion: portion(rule.majority) }),
        ...contestLines(question, rule, locale),
      ])
    case 'lists':
      return listLines(question, rule, locale)
    case 'budget':
      return compact([
        ...fundingLines(answerNames(question, rule), rule, locale),
        ...contestLines(question, rule, locale),
        ...limitLines(rule, locale),
        hasPublicBallots(rule) && t.budgets.publicBallots,
      ])
    case 'ranked':
      return [t.mistakes[rule.mistakes]]
  }
}

/**
 * Says which answers cannot win, or which are for and against a motion unless their names make that plain.
 */
export function meaningLines(
  question: QuestionAnswers,
  rule: QuestionRule | undefined,
  { rules: t, name, format }: RuleLocale,
): readonly string[] {
  if (rule !== undefined && 'cannotWin' in rule) {
    const names = itemsAt(answerNames(question, rule), rule.cannotWin).map(name)
    return [t.cannotWin({ names: format.all(names) })]
  }

  if (rule?.kind !== 'motion') return []
  const { [rule.yes]: yes = '', [rule.no]: no = '' } = answerNames(question)
  return t.plainSides.split(', ').includes(`${yes}/${no}`) ? [] : [t.sides({ yes: name(yes), no: name(no) })]
}

/** Spells out what {@link ruleLines} only imply, for officers who compare a rule with their statutes. */
export function impliedLines(
  question: QuestionAnswers & BaseQuestion,
  rule: QuestionRule | undefined,
  locale: RuleLocale,
): readonly string[] {
  if (rule === undefined) return []

  const { rules: t, format } = locale
  const abstentions = abstentionsOf(rule, question)
  const lines = majoritiesOf(rule).flatMap(({ base }) => {
    const { counts, plus } = baseOf(base, rule.kind)
    const parts = BASE_PARTS.filter(
      (part) => !plus.includes(part) && (part !== 'abstentions' || abstentions.length > 0),
    )
    const of = t.of[namedBase(base, rule.kind).name]
    return compact([
      parts.length > 0 && t.leftOut({ of, parts: partsText(parts, locale) }),
      counts !== 'eligible' && (question.max ?? 1) > 1 && (counts === 'ballots' ? t.ballotOnce : t.eachVote),
    ])
  })

  if (!('seats' in rule) && rule.kind !== 'budget') return lines
  const names = answerNames(question, rule).filter((_, answer) => !abstentions.includes(answer))
  if (rule.kind === 'budget' && names.length > MAX_NAMED_PROJECTS) return lines
  return [...lines, t.canWin({ names: format.all(names.map(locale.name)) })]
}

function listLines(question: QuestionAnswers, rule: ListsRule, locale: RuleLocale): readonly string[] {
  const { rules: t } = locale
  const { seats, method, candidates, unfilled } = rule
  const hasCandidates = typeof question.answers[0] !== 'string'
  return [
    t.seats({ count: seats }),
    t.proportional({ method: t.methods[method] }),
    ...majoritiesOf(rule).map((majority) =>
      t.listNeeds({ portion: majorityText(majority, rule.kind, locale) }),
    ),
    ...contestLines(question, rule, locale),
    ...(hasCandidates ? [t.candidates[candidates], t.unfilled[unfilled]] : []),
  ]
}

/** Says which answers cannot win, and what decides a tie. */
function contestLines(
  question: QuestionAnswers,
  rule: ContestRule & QuestionRule,
  locale: RuleLocale,
): string[] {
  const { rules: t, format, name } = locale
  const order = rule.tieOrder?.filter((answer) => !rule.cannotWin?.includes(answer))
  const ties = order
    ? (describeLongOrder(rule, t) ??
      t.tieOrder({ order: format.all(itemsAt(answerNames(question, rule), order).map(name)) }))
    : t.tiesOpen
  return [...meaningLines(question, rule, locale), ties]
}

/** Says how many projects are ordered for ties, if their order follows from their costs or their places. */
function describeLongOrder(rule: ContestRule & QuestionRule, { budgets: t }: RuleTexts): string | undefined {
  if (rule.kind !== 'budget' || rule.costs.length <= MAX_NAMED_PROJECTS) return undefined
  if (`${rule.tieOrder}` === `${sortByCost(rule)}`) return t.cheaperFirst
  return rule.tieOrder?.every((project, i) => project === i) ? t.earlierFirst : undefined
}

/** A count for which each language takes its plural of decimal numbers. */
const FRACTIONAL = 2.5

/** Returns the sentences that hold for the whole election: its quorum, and who counts as eligible. */
export function quorumLines(rules: ElectionRules | undefined, locale: RuleLocale): readonly string[] {
  if (rules === undefined) return []

  const { rules: t, format } = locale
  const { quorum, eligible, weightScale } = rules
  const lines: string[] = []
  if (quorum !== undefined) {
    const { counts, needs } = quorum
    const scale = counts === 'weights' ? weightScale : undefined
    const portion =
      typeof needs === 'number'
        ? t.atLeast[counts]({ count: scale ? FRACTIONAL : needs, number: votesText(needs, scale, format) })
        : portionText(needs, t.of[counts === 'people' ? 'people' : 'eligible'], locale)
    lines.push(t.quorum({ portion }))
  }

  if (eligible !== undefined)
    lines.push(
      t.eligibleStated({
        people: format.number(eligible.people),
        weight: votesText(eligible.weight, weightScale, format),
      }),
    )
  else if (dependsOnEligible(rules)) lines.push(t.eligibleOnRoll)
  if (weightScale !== undefined) lines.push(t.smallestVote({ votes: votesText(1, weightScale, format) }))
  return lines
}

/** Whether a quorum or a majority is a share of the eligible voters. */
export function dependsOnEligible({ quorum, questions }: ElectionRules): boolean {
  const majorities = questions.flatMap(majoritiesOf)
  return typeof quorum?.needs === 'object' || majorities.some(({ base }) => base === 'eligible')
}

/** Writes a share with its base, such as `at least 2/3 of the valid ballots`. */
export function majorityText(majority: Majority, kind: QuestionRule['kind'], locale: RuleLocale): string {
  return portionText(majority, baseText(namedBase(majority.base, kind), locale), locale)
}

function portionText(share: RequiredShare, of: string, { rules: t, format }: RuleLocale): string {
  const isMore = share.comparison === 'more-than'
  const isHalf = 2 * share.numerator === share.denominator
  if (isMore && isHalf) return t.moreThanHalf({ of })
  return t.portion({ isMore, share: isHalf ? t.half : format.fraction(share), of })
}

/** Names a base under a kind of rule. Motions and lists have their own words for the valid votes. */
export function namedBase(base: StatedBase, kind: QuestionRule['kind']): NamedBase {
  if (base === 'ballots' || base === 'eligible') return { name: base }
  const { counts, plus } = baseOf(base, kind)
  const valid = kind === 'motion' ? 'forAndAgainst' : kind === 'lists' ? 'lists' : 'valid'
  return { name: counts === 'votes-per-seat' ? 'perSeat' : valid, ...(plus.length > 0 && { plus }) }
}

/** Writes a base, such as `of the valid ballots, also counting blank ballots`. */
export function baseText({ name, plus }: NamedBase, locale: RuleLocale): string {
  const of = locale.rules.of[name]
  return plus === undefined ? of : locale.rules.plus({ of, parts: partsText(plus, locale) })
}

function partsText(parts: readonly BasePart[], { rules: t, format }: RuleLocale): string {
  return format.all(parts.map((part) => t.parts[part]))
}

/** Returns the name of each answer, or of each list. With its rule, a budget's question gives its projects. */
export function answerNames({ answers }: QuestionAnswers, rule?: QuestionRule): readonly string[] {
  const shown = (rule?.kind === 'budget' && rule.ballot?.projects) || answers
  return shown.map((answer) => (typeof answer === 'string' ? answer : (answer[0] ?? '')))
}
