/** Writes an election's rules as sentences. */
import type {
  Base,
  BudgetRule,
  ListsRule,
  Majority,
  QuestionRule,
  Rules,
  Share,
  TieRule,
} from '../../core/election/rules/index.ts'
import type { RuleTexts, RuleWords } from './words.ts'

/** The answers of a question. A question with lists has a row for each list, which begins with its name. */
export interface Answers {
  readonly answers: readonly (string | readonly string[])[]
}

/** The name under which the texts describe the base of a share. */
export type BaseName = keyof RuleTexts['of']

/** Returns the sentences that state a question's rule, the most important first. */
export function ruleLines(
  question: Answers,
  rule: QuestionRule | undefined,
  words: RuleWords,
): readonly string[] {
  if (rule === undefined) return []
  const { rules: t, format } = words
  const names = answerNames(question).map(words.name)
  const portion = (majority: Majority): string =>
    portionText(majority, baseName(rule.kind, majority.base), words)
  switch (rule.kind) {
    case 'none':
      return []
    case 'motion':
      return [
        ...rule.majorities.map((majority) => t.motionNeeds({ portion: portion(majority) })),
        ...sidesLines(question, rule, words),
      ]
    case 'seats':
      return [
        t.seats({ count: rule.seats }),
        t.mostVotes,
        ...(rule.majority === undefined ? [] : [t.winnerNeeds({ portion: portion(rule.majority) })]),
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
          : [t.minimumVotes({ votes: format.number(rule.minimumVotes) })]),
        tieLine(rule, names, words),
      ]
    case 'ranked':
      return [t.mistakes[rule.mistakes]]
  }
}

/** Says which answers are for and against a motion, unless their names make that plain. */
export function sidesLines(
  question: Answers,
  rule: QuestionRule | undefined,
  { rules: t, name }: RuleWords,
): readonly string[] {
  if (rule?.kind !== 'motion') return []
  const { [rule.yes]: yes = '', [rule.no]: no = '' } = answerNames(question)
  return t.plainSides.split(', ').includes(`${yes}/${no}`) ? [] : [t.sides({ yes: name(yes), no: name(no) })]
}

function listLines(question: Answers, rule: ListsRule, words: RuleWords): readonly string[] {
  const { rules: t } = words
  const { seats, method, threshold, candidates, unfilled } = rule
  const hasCandidates = typeof question.answers[0] !== 'string'
  return [
    t.seats({ count: seats }),
    t.proportional({ method: t.methods[method] }),
    ...(threshold === undefined ? [] : [t.listNeeds({ portion: portionText(threshold, 'lists', words) })]),
    tieLine(rule, answerNames(question).map(words.name), words),
    ...(hasCandidates ? [t.candidates[candidates], t.unfilled[unfilled]] : []),
  ]
}

function tieLine({ tieOrder }: TieRule, names: readonly string[], { rules: t, format }: RuleWords): string {
  if (tieOrder === undefined) return t.tiesOpen
  return t.tieOrder({ order: format.all(tieOrder.map((answer) => names[answer]!)) })
}

/** Returns the sentences that hold for the whole election: its quorum, and who counts as eligible. */
export function quorumLines(rules: Rules | undefined, words: RuleWords): readonly string[] {
  if (rules === undefined) return []
  const { rules: t, format } = words
  const { quorum, eligible } = rules
  const lines: string[] = []
  if (quorum !== undefined) {
    const { counts, needs } = quorum
    const portion =
      typeof needs === 'number'
        ? t.atLeast[counts]({ count: needs, number: format.number(needs) })
        : portionText(needs, counts === 'people' ? 'people' : 'eligible', words)
    lines.push(t.quorum({ portion }))
  }
  if (eligible !== undefined)
    lines.push(
      t.eligibleStated({ people: format.number(eligible.people), weight: format.number(eligible.weight) }),
    )
  else if (dependsOnEligible(rules)) lines.push(t.eligibleOnRoll)
  return lines
}

/** Whether a quorum or a majority is a share of the eligible voters. */
export function dependsOnEligible({ quorum, questions }: Rules): boolean {
  const majorities = questions.flatMap(majoritiesOf)
  return typeof quorum?.needs === 'object' || majorities.some(({ base }) => base === 'eligible')
}

/** Returns the majorities that a rule demands. The threshold for lists is one of them. */
export function majoritiesOf(rule: QuestionRule): readonly Majority[] {
  if (rule.kind === 'motion') return rule.majorities
  if (rule.kind === 'seats' && rule.majority !== undefined) return [rule.majority]
  if (rule.kind === 'lists' && rule.threshold !== undefined) return [{ ...rule.threshold, base: 'valid' }]
  return []
}

/** Writes a share with its base, such as `at least 2/3 of the valid ballots`. */
export function portionText(share: Share, base: BaseName, { rules: t, format }: RuleWords): string {
  const isMore = share.comparison === 'more-than'
  const isHalf = 2 * share.numerator === share.denominator
  if (isMore && isHalf) return t.moreThanHalf({ of: t.of[base] })
  return t.portion({ isMore, share: isHalf ? t.half : format.fraction(share), of: t.of[base] })
}

/** Says what a base means under a kind of rule. Motions and lists have their own meaning of "valid". */
export function baseName(kind: QuestionRule['kind'], base: Base): BaseName {
  if (base !== 'valid') return base
  if (kind === 'motion') return 'forAndAgainst'
  return kind === 'lists' ? 'lists' : 'valid'
}

/** Writes an amount of money, such as `25,000 EUR`. */
export function amountText(
  amount: number,
  { currency }: Pick<BudgetRule, 'currency'>,
  { format }: Pick<RuleWords, 'format'>,
): string {
  return `${format.number(amount)} ${currency}`
}

/** Returns the name of each answer, or of each list. */
export function answerNames({ answers }: Answers): readonly string[] {
  return answers.map((answer) => (typeof answer === 'string' ? answer : (answer[0] ?? '')))
}
