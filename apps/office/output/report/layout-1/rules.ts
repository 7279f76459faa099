/** Writes an election's rules as the sentences of layout 1. */
import {
  type Answers,
  answerNames,
  dependsOnEligible,
  type NamedBase,
  namedBase,
} from '../../../../../client/rules/index.ts'
import {
  type BasePart,
  type ContestRule,
  type ListsRule,
  type Majority,
  majoritiesOf,
  type QuestionRule,
  type Rules,
  type Share,
} from '../../../../../core/election/rules/index.ts'
import { amountText, type Words, weightText } from './words.ts'

/** Returns the sentences that state a question's rule, the most important first. */
export function ruleLines(question: Answers, rule: QuestionRule, words: Words): readonly string[] {
  const { rules: t } = words
  const names = answerNames(question).map(words.name)
  const portion = (majority: Majority): string => majorityText(majority, rule.kind, words)
  switch (rule.kind) {
    case 'none':
      return []
    case 'motion':
      return [
        ...rule.majorities.map((majority) => t.motionNeeds({ portion: portion(majority) })),
        ...meaningLines(question, rule, words),
      ]
    case 'seats':
      return [
        t.seats({ count: rule.seats }),
        t.mostVotes,
        ...(rule.majority === undefined ? [] : [t.winnerNeeds({ portion: portion(rule.majority) })]),
        ...meaningLines(question, rule, words),
        tieLine(rule, names, words),
      ]
    case 'lists':
      return listLines(question, rule, words)
    case 'budget':
      return [
        t.budget({ amount: amountText(rule.amount, rule, words) }),
        t.tooCostly[rule.tooCostly],
        ...(rule.minimumVotes === undefined
          ? []
          : [t.minimumVotes({ votes: weightText(rule.minimumVotes, words) })]),
        ...meaningLines(question, rule, words),
        tieLine(rule, names, words),
      ]
    case 'ranked':
      return [t.mistakes[rule.mistakes]]
  }
}

/** Says which answers cannot win, or which are for and against a motion unless their names make that plain. */
function meaningLines(
  question: Answers,
  rule: QuestionRule,
  { rules: t, name, format }: Words,
): readonly string[] {
  if ('cannotWin' in rule) {
    const names = rule.cannotWin.map((answer) => name(answerNames(question)[answer]!))
    return [t.cannotWin({ names: format.all(names) })]
  }
  if (rule.kind !== 'motion') return []
  const { [rule.yes]: yes = '', [rule.no]: no = '' } = answerNames(question)
  return t.plainSides.split(', ').includes(`${yes}/${no}`) ? [] : [t.sides({ yes: name(yes), no: name(no) })]
}

function listLines(question: Answers, rule: ListsRule, words: Words): readonly string[] {
  const { rules: t } = words
  const { seats, method, candidates, unfilled } = rule
  const hasCandidates = typeof question.answers[0] !== 'string'
  return [
    t.seats({ count: seats }),
    t.proportional({ method: t.methods[method] }),
    ...majoritiesOf(rule).map((one) => t.listNeeds({ portion: majorityText(one, rule.kind, words) })),
    ...meaningLines(question, rule, words),
    tieLine(rule, answerNames(question).map(words.name), words),
    ...(hasCandidates ? [t.candidates[candidates], t.unfilled[unfilled]] : []),
  ]
}

function tieLine(
  { tieOrder, cannotWin = [] }: ContestRule,
  names: readonly string[],
  { rules: t, format }: Words,
): string {
  if (tieOrder === undefined) return t.tiesOpen
  const order = tieOrder.filter((answer) => !cannotWin.includes(answer))
  return t.tieOrder({ order: format.all(order.map((answer) => names[answer]!)) })
}

/** A count for which each language takes its plural of decimal numbers. */
const FRACTIONAL = 2.5

/** Returns the sentences that hold for the whole election: its quorum, and who counts as eligible. */
export function quorumLines(rules: Rules | undefined, words: Words): readonly string[] {
  if (rules === undefined) return []
  const { rules: t, format } = words
  const { quorum, eligible, weightScale } = rules
  const lines: string[] = []
  if (quorum !== undefined) {
    const { counts, needs } = quorum
    const scale = counts === 'weights' ? weightScale : undefined
    const portion =
      typeof needs === 'number'
        ? t.atLeast[counts]({ count: scale ? FRACTIONAL : needs, number: format.votes(needs, scale) })
        : portionText(needs, t.of[counts === 'people' ? 'people' : 'eligible'], words)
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
export function majorityText(majority: Majority, kind: QuestionRule['kind'], words: Words): string {
  return portionText(majority, baseText(namedBase(majority.base, kind), words), words)
}

function portionText(share: Share, of: string, { rules: t, format }: Words): string {
  const isMore = share.comparison === 'more-than'
  const isHalf = 2 * share.numerator === share.denominator
  if (isMore && isHalf) return t.moreThanHalf({ of })
  return t.portion({ isMore, share: isHalf ? t.half : format.fraction(share), of })
}

/** Writes a base, such as `of the valid ballots, also counting blank ballots`. */
export function baseText({ name, plus }: NamedBase, words: Words): string {
  const of = words.rules.of[name]
  return plus === undefined ? of : words.rules.plus({ of, parts: partsText(plus, words) })
}

function partsText(parts: readonly BasePart[], { rules: t, format }: Words): string {
  return format.all(parts.map((part) => t.parts[part]))
}
