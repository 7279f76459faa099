/** Writes an election's rules as the sentences of layout 1. */
import {
  answerNames,
  dependsOnEligible,
  type NamedBase,
  namedBase,
  type QuestionAnswers,
} from '../../../../../client/rules/lines.ts'
import { majoritiesOf } from '../../../../../core/election/rules/base.ts'
import type {
  ContestRule,
  ElectionRules,
  ListsRule,
  Majority,
  QuestionRule,
  RequiredShare,
} from '../../../../../core/election/rules/types.ts'
import { amountText, type Layout1Locale, weightText } from './locale.ts'

/** Returns the sentences that state a question's rule, the most important first. */
export function ruleLines(
  question: QuestionAnswers,
  rule: QuestionRule,
  locale: Layout1Locale,
): readonly string[] {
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
      return [
        t.seats({ count: rule.seats }),
        t.mostVotes,
        ...(rule.majority === undefined ? [] : [t.winnerNeeds({ portion: portion(rule.majority) })]),
        ...meaningLines(question, rule, locale),
        tieLine(question, rule, locale),
      ]
    case 'lists':
      return listLines(question, rule, locale)
    case 'budget':
      return [
        t.budget({ amount: amountText(rule.amount, rule, locale) }),
        t.tooCostly[rule.tooCostly],
        ...(rule.minimumVotes === undefined
          ? []
          : [t.minimumVotes({ votes: weightText(rule.minimumVotes, locale) })]),
        ...meaningLines(question, rule, locale),
        tieLine(question, rule, locale),
      ]
    case 'ranked':
      return [t.mistakes[rule.mistakes]]
  }
}

/** Says which answers cannot win, or which are for and against a motion unless their names make that plain. */
function meaningLines(
  question: QuestionAnswers,
  rule: QuestionRule,
  { rules: t, name, format }: Layout1Locale,
): readonly string[] {
  if ('cannotWin' in rule) {
    const names = rule.cannotWin.map((answer) => name(answerNames(question)[answer]!))
    return [t.cannotWin({ names: format.all(names) })]
  }
  if (rule.kind !== 'motion') return []
  const { [rule.yes]: yes = '', [rule.no]: no = '' } = answerNames(question)
  return t.plainSides.split(', ').includes(`${yes}/${no}`) ? [] : [t.sides({ yes: name(yes), no: name(no) })]
}

function listLines(question: QuestionAnswers, rule: ListsRule, locale: Layout1Locale): readonly string[] {
  const { rules: t } = locale
  const { seats, method, candidates, unfilled } = rule
  const hasCandidates = typeof question.answers[0] !== 'string'
  return [
    t.seats({ count: seats }),
    t.proportional({ method: t.methods[method] }),
    ...majoritiesOf(rule).map((majority) =>
      t.listNeeds({ portion: majorityText(majority, rule.kind, locale) }),
    ),
    ...meaningLines(question, rule, locale),
    tieLine(question, rule, locale),
    ...(hasCandidates ? [t.candidates[candidates], t.unfilled[unfilled]] : []),
  ]
}

function tieLine(
  question: QuestionAnswers,
  { tieOrder, cannotWin = [] }: ContestRule,
  { rules: t, name, format }: Layout1Locale,
): string {
  if (tieOrder === undefined) return t.tiesOpen
  const order = tieOrder.filter((answer) => !cannotWin.includes(answer))
  return t.tieOrder({ order: format.all(order.map((answer) => name(answerNames(question)[answer]!))) })
}

/** A count for which each language takes its plural of decimal numbers. */
const FRACTIONAL = 2.5

/** Returns the sentences that hold for the whole election: its quorum, and who counts as eligible. */
export function quorumLines(rules: ElectionRules | undefined, locale: Layout1Locale): readonly string[] {
  if (rules === undefined) return []
  const { rules: t, format } = locale
  const { quorum, eligible, weightScale } = rules

  const lines: string[] = []
  if (quorum !== undefined) {
    const { counts, needs } = quorum
    const scale = counts === 'weights' ? weightScale : undefined
    const portion =
      typeof needs === 'number'
        ? t.atLeast[counts]({ count: scale ? FRACTIONAL : needs, number: format.votes(needs, scale) })
        : portionText(needs, t.of[counts === 'people' ? 'people' : 'eligible'], locale)
    lines.push(t.quorum({ portion }))
  }

  if (eligible !== undefined)
    lines.push(
      t.eligibleStated({
        people: format.number(eligible.people),
        weight: format.votes(eligible.weight, weightScale),
      }),
    )
  else if (dependsOnEligible(rules)) lines.push(t.eligibleOnRoll)
  if (weightScale !== undefined) lines.push(t.smallestVote({ votes: format.votes(1, weightScale) }))
  return lines
}

/** Writes a share with its base, such as `at least 2/3 of the valid ballots`. */
export function majorityText(majority: Majority, kind: QuestionRule['kind'], locale: Layout1Locale): string {
  return portionText(majority, baseText(namedBase(majority.base, kind), locale), locale)
}

function portionText(share: RequiredShare, of: string, { rules: t, format }: Layout1Locale): string {
  const isMore = share.comparison === 'more-than'
  const isHalf = 2 * share.numerator === share.denominator
  if (isMore && isHalf) return t.moreThanHalf({ of })
  return t.portion({ isMore, share: isHalf ? t.half : format.fraction(share), of })
}

/** Writes a base, such as `of the valid ballots, also counting blank ballots`. */
export function baseText({ name, plus }: NamedBase, locale: Layout1Locale): string {
  const of = locale.rules.of[name]
  return plus === undefined
    ? of
    : locale.rules.plus({ of, parts: locale.format.all(plus.map((part) => locale.rules.parts[part])) })
}
