/** Checks the rules of a draft while the clerk writes it, and returns a message for each wrong form field. */

import { dependsOnEligible } from '../../../../client/rules/index.ts'
import { checkedJson } from '../../../../core/base/json/index.ts'
import { MAX_CURRENCY_LENGTH, MAX_SEATS, parseRules } from '../../../../core/election/rules/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import {
  majorityOf,
  phraseOf,
  QUORUM_WORDS,
  quorumOf,
  thresholdOf,
  wholeIn,
} from '../../../office/drafts/shares.ts'
import {
  accessOf,
  type BareQuestion,
  bareOf,
  type DraftContent,
  finishedQuestions,
  isCounted,
  type PlainQuestion,
} from '../../store/draft.ts'
import type { FieldErrors } from '../page.ts'
import { costsIn, decisionOf, sidesIn } from './rule-fields.ts'
import { eligibleIn } from './share-fields.ts'

/** The name of a form field, whether its value is right, and the message if it is not. */
type Check = readonly [name: string, isRight: boolean, message: string]
type Messages = Texts['decision']['mistakes']

export function mistakesInRules(draft: DraftContent, texts: Texts): FieldErrors {
  const t = texts.decision.mistakes
  const ofQuestions = draft.questions.flatMap((question, i) =>
    questionChecks(bareOf(question), i + 1, t).map(
      ([name, isRight, mistake]): Check => [name, isRight, t.inQuestion({ number: i + 1, mistake })],
    ),
  )
  const wrong = [...ofQuestions, ...quorumChecks(draft, t)].filter(([, isRight]) => !isRight)
  return Object.fromEntries(wrong.map(([name, , message]) => [name, message]))
}

function questionChecks(question: BareQuestion, number: number, t: Messages): readonly Check[] {
  if (isCounted(question)) return [[`ties-${number}-order`, isOrderComplete(question), t.tieOrder]]
  const decision = decisionOf(question)
  if (decision === 'none') return []
  if (decision === 'motion') return motionChecks(question, number, t)
  if (decision === 'budget') return budgetChecks(question, number, t)
  return [
    [`places-${number}`, isWithin(question.seats, 1, MAX_SEATS), t.seats({ max: MAX_SEATS })],
    [`needs-${number}`, isReadable(question.majority, majorityOf), t.share],
    [`threshold-${number}`, isReadable(question.threshold, thresholdOf), t.share],
    [`ties-${number}-order`, isOrderComplete(question), t.tieOrder],
  ]
}

function motionChecks(question: PlainQuestion, number: number, t: Messages): readonly Check[] {
  const majorities = [question.majority].flat()
  const bases = majorities.map((one) => phraseOf(one).ending)
  const [yes, no] = sidesIn(question)
  return [
    [`max-${number}`, question.max === 1, t.oneAnswer],
    [yes < 0 ? `for-${number}` : `against-${number}`, yes >= 0 && no >= 0 && yes !== no, t.sides],
    ...majorities.flatMap((one, k): readonly Check[] => [
      [`majority-${number}-${k + 1}`, bases.indexOf(bases[k]!) === k, t.sameBase],
      [`majority-${number}-${k + 1}`, isReadable(one, majorityOf), t.share],
    ]),
  ]
}

function budgetChecks(question: PlainQuestion, number: number, t: Messages): readonly Check[] {
  const { budget, currency, minimumVotes = 1 } = question
  const most = wholeIn(budget) || undefined
  return [
    ...costsIn(question).map(
      (cost, k): Check => [`cost-${number}-${k + 1}`, isWithin(cost, 0, most), t.cost({ number: k + 1 })],
    ),
    [`budget-${number}`, isWithin(budget, 1), t.budget],
    [`currency-${number}`, isCurrency(currency), t.currency({ max: MAX_CURRENCY_LENGTH })],
    [`minimumVotes-${number}`, isWithin(minimumVotes, 1), t.whole],
    [`budgetTies-${number}-order`, isOrderComplete(question), t.tieOrder],
  ]
}

/** Whether a draft has rules but no eligible voters, although its roll will only have those who log in. */
export function lacksEligible(draft: DraftContent): boolean {
  // Several ballot papers always need letters, and are refused for that reason.
  if (draft.paperHeads !== undefined) return false
  const { rules } = finishedQuestions(draft)
  return accessOf(draft) !== 'letters' && rules !== undefined && rules.eligible === undefined
}

function quorumChecks(draft: DraftContent, t: Messages): readonly Check[] {
  const { ending } = phraseOf(draft.quorum)
  const isFixed = Object.values(QUORUM_WORDS.fixed).includes(ending)
  const quorum: Check = ['quorum', isReadable(draft.quorum, quorumOf), isFixed ? t.whole : t.share]
  if (draft.eligible === undefined) {
    const isNeeded = lacksEligible(draft) && dependsOnEligible(finishedQuestions(draft).rules!)
    return [quorum, ['eligible', !isNeeded, t.eligible]]
  }
  const { people, weight } = eligibleIn(draft)
  const isUnweighted = weight === '' && ending !== QUORUM_WORDS.share.weights
  return [
    quorum,
    ['eligible', isWithin(people, 1), t.whole],
    ['eligible-weight', isUnweighted || isWithin(weight, wholeIn(people) ?? 1), t.weight],
  ]
}

function isWithin(written: unknown, min: number, max: number = Number.MAX_SAFE_INTEGER): boolean {
  const number = wholeIn(written)
  return number !== undefined && number >= min && number <= max
}

function isReadable(written: unknown, read: (written: unknown, where: string) => unknown): boolean {
  return written === undefined || checkedJson('draft-invalid', () => read(written, 'share')).ok
}

function isOrderComplete({ answers, tieOrder = answers }: BareQuestion): boolean {
  const order = [tieOrder].flat()
  return order.length === answers.length && answers.every((answer) => order.includes(answer))
}

/** Whether the network accepts this currency in a budget that is otherwise valid. */
function isCurrency(currency: unknown): boolean {
  const rule = { kind: 'budget', amount: 1, currency, costs: [], tooCostly: 'skip' }
  return parseRules({ questions: [rule] }, [{ question: '', answers: [], blank: false, min: 0, max: 0 }]).ok
}
