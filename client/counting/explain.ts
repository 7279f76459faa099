/**
 * Explains who won a count, why, and how ties were broken. The explanation consists of sentences, tables and
 * pictures, in the language that the caller supplies.
 */

import { compact, countWhere, itemsAt, tabulate } from '../../core/base/lists.ts'
import { remainingAnswers } from '../../core/election/counting/ballots.ts'
import type { CountingMethod } from '../../core/election/counting/count.ts'
import type { MistakeRule } from '../../core/election/counting/preferences.ts'
import type { BrokenTie } from '../../core/election/counting/types.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { type StatedMethod, statedMethod } from '../../core/election/numbers/stated-method.ts'
import { type AnyQuestion, isNumbers, type NumbersQuestion } from '../../core/election/question-types.ts'
import {
  blankIn,
  type CountedNumbers,
  countNumbers,
  type DecryptedNumbers,
  isByLot,
} from './count-numbers.ts'
import { arePositions, gradeLabels } from './grade-labels.ts'
import { type CountPart, type TextPart, tablePart, textPart } from './parts.ts'
import { explainGrades, explainPairs, explainPoints, gradeColumns } from './rankings.ts'
import { explainRounds, tabulateUnfinishedRounds } from './rounds.ts'
import type { CountLocale } from './texts.ts'

/** Names the winners of a count, and then explains the count and its ties. */
export function explainCount(counted: CountedNumbers, locale: CountLocale): readonly CountPart[] {
  return [
    winnersPart(counted, locale),
    ...explainDetails(counted, locale),
    ...textPart(...tieLines(counted, locale)),
  ]
}

/** Returns a sentence for each tie of a count, which says what decided it. */
export function tieLines(
  counted: CountedNumbers,
  locale: CountLocale,
  ties: readonly BrokenTie[] = counted.outcome.ties,
): readonly string[] {
  const named = { ...counted, answers: counted.answers.map(locale.name) }
  return ties.map((tie) => tieText(tie, named, locale))
}

/**
 * Explains a count, without the sentences on winners and ties. For invalid ballots, it shows only how many
 * there were. It hides their content, because an unusual ballot can identify its voter.
 */
export function explainDetails(original: CountedNumbers, locale: CountLocale): readonly CountPart[] {
  const { texts, number, name } = locale
  const { method, outcome, answers, grades } = original
  const counted = { ...original, answers: answers.map(name), grades: grades.map(name) }

  const { valid, blank, invalid, seats } = outcome
  const count = valid + blank + invalid.length
  const ballots = texts.ballots({
    count,
    all: number(count),
    valid: number(valid),
    blank: number(blank),
    invalid: number(invalid.length),
  })

  return [
    ...textPart(nameMethod(method, seats, locale), ballots),
    ...textPart(...settingLines(counted, locale)),
    ...(valid === 0 ? [] : tableParts(counted, locale)),
  ]
}

/**
 * Returns a text that names a question's counting method and its number of seats, or undefined if the
 * question does not specify a known method. If the question belongs to an exchange, there are no votes to
 * count, so the text explains what an exchange is.
 */
export function methodText(question: NumbersQuestion, locale: CountLocale): string | undefined {
  if (exchangeIn([question]) !== undefined) return locale.texts.exchange
  const stated = statedMethod(question)
  return stated && nameMethod(stated.method, stated.settings.seats ?? 1, locale)
}

function nameMethod(method: CountingMethod, count: number, { texts, number }: CountLocale): string {
  return texts.method({ method: texts.methods[method], count, seats: number(count) })
}

/**
 * Returns sentences that say how ties will be broken. The list is empty if the question does not specify a
 * known counting method.
 */
export function tieRules(question: AnyQuestion, { texts, name, all }: CountLocale): readonly string[] {
  const stated = isNumbers(question) ? statedMethod(question) : undefined
  if (stated === undefined) return []

  const { settings, hasLot } = stated
  const { listed, lot, given, rounds } = texts.tieRules
  const order = settings.tieOrder?.map((answer) => name(question.answers.flat()[answer]!))
  const fixed = order === undefined ? listed : given({ order: all(order) })
  return compact([hasLot ? lot : fixed, looksBack(stated) && rounds])
}

/** Whether the votes in earlier rounds break a tie before the order does. */
function looksBack({ method, settings }: Pick<CountedNumbers, 'method' | 'settings'>): boolean {
  const hasRounds = method === 'stv' || method === 'instant-runoff'
  return method === 'scottish-stv' || (hasRounds && settings.looksBack === true)
}

/**
 * Explains the result of a question, using the counting method that the question specifies. If the method
 * is unknown, it names no winners, and only shows how often each answer got each rank or grade.
 */
export function explainNumbers(
  question: NumbersQuestion,
  ballots: DecryptedNumbers,
  locale: CountLocale,
): readonly CountPart[] {
  const { texts, number } = locale
  // An exchange's decrypted credentials look like ranks or grades, but it would be meaningless to count them.
  if (exchangeIn([question]) !== undefined)
    return [
      { kind: 'text', lines: [texts.exchanged({ count: number(ballots.length) })], isResult: true },
      ...textPart(texts.exchange),
    ]

  const summary = texts.ballotsWithNumbers({
    count: ballots.length,
    all: number(ballots.length),
    blank: number(blankIn(ballots)),
  })
  const counted = countNumbers(question, ballots)
  if (counted !== undefined) return explainCount(counted, locale)
  return [...textPart(summary, texts.noMethod), ...tabulateNumbers(question, ballots, locale)]
}

/** Returns the sentences that name the winners, or say that there are none. */
export function winnersPart(
  { answers, outcome: { winners, seats }, openTie }: CountedNumbers,
  locale: CountLocale,
): TextPart {
  const { texts, number, name, all } = locale
  const names = itemsAt(answers, winners).map(name)
  const empty = seats - winners.length
  const won = names.length === 1 ? texts.winner({ name: names[0]! }) : texts.winners({ names: all(names) })

  const tie =
    openTie &&
    (openTie.isInconclusive ? texts.tooManyTies : texts.openTie)({
      names: all(itemsAt(answers, openTie.answers).map(name)),
    })
  const lines =
    names.length === 0
      ? [tie ?? texts.nobodyWins]
      : compact([won, tie ?? (empty !== 0 && texts.emptySeats({ seats: number(empty) }))])
  return { kind: 'text', lines, isResult: true }
}

/** Names the withdrawn answers and the rule for mistakes, if the count was given any. */
function settingLines(
  { answers, settings, outcome }: CountedNumbers,
  { texts, all }: CountLocale,
): readonly string[] {
  const { withdrawn = [], mistakes } = settings
  const names = answers.filter((_, answer) => withdrawn.includes(answer))
  return compact([
    names.length > 0 && texts.withdrawn({ names: all(names) }),
    mistakes !== undefined && outcome.kind === 'rounds' && texts.mistakes[mistakes],
  ])
}

function tableParts(
  { method, outcome, answers, grades, settings, openTie }: CountedNumbers,
  locale: CountLocale,
): readonly CountPart[] {
  switch (outcome.kind) {
    case 'rounds': {
      if (openTie !== undefined)
        return [tabulateUnfinishedRounds(outcome, answers, remainingAnswers(settings), locale)]
      // An answer without a vote may still be ranked on an invalid ballot, or after a mistake.
      const isAllCounted = outcome.invalid.length === 0 && mistakesOf(method, settings.mistakes) === 'invalid'
      return explainRounds(outcome, answers, remainingAnswers(settings), isAllCounted, locale)
    }
    case 'pairs':
      return explainPairs(outcome, answers, locale)
    case 'grades':
      return explainGrades(outcome, answers, grades, locale)
    case 'points':
      return explainPoints(outcome, answers, locale)
  }
}

function tieText(
  tie: BrokenTie,
  { answers, method, settings, lot }: CountedNumbers,
  { texts, number, all }: CountLocale,
): string {
  const namesOf = (indexes: readonly number[]): string => all(itemsAt(answers, indexes))
  const { answers: tied, chosen, about, by } = tie
  if (lot && by === 'order' && !isByLot(tie, lot)) return texts.idleTie({ tied: namesOf(tied) })

  const fixed = settings.tieOrder === undefined ? texts.orderOfAnswers : texts.givenOrder
  const order = lot ? texts.lot : fixed
  const rule = by === 'order' ? order : texts.votesInRound({ round: number(by.round) })
  const text = texts.ties[about]({ tied: namesOf(tied), chosen: namesOf(chosen), rule })
  // Earlier rounds may have left only some of the tied answers for the order to choose from.
  const mayBeNarrowed = by === 'order' && tied.length > 2 && looksBack({ method, settings })
  return mayBeNarrowed ? `${text} ${texts.tieRules.rounds}` : text
}

/**
 * Maximum rank or grade that gets its own table column. For a question with more answers than this, the limit
 * rises to the number of answers. All values above the limit share one column, because an unusual value can
 * identify a voter.
 */
const COLUMNS_MAX = 10

/** Returns a table of how often each answer got each rank or grade, with its legend. It names no winner. */
export function tabulateNumbers(
  question: NumbersQuestion,
  ballots: DecryptedNumbers,
  locale: CountLocale,
): readonly CountPart[] {
  const { texts, number, name } = locale
  const { answers } = question
  const stated = statedMethod(question)
  if (stated !== undefined && !arePositions(gradeLabels(stated.grades)))
    return tabulateGrades(answers, stated.grades, ballots, locale)

  const highest = ballots.reduce((max, numbers) => Math.max(max, ...numbers), 0)
  const last = Math.min(highest, Math.max(answers.length, COLUMNS_MAX))
  const columns = tabulate(last + 1, (column) => number(column))
  if (highest > last) columns.push(texts.over({ number: number(last) }))
  const rows = answers.map((written, answer) => {
    const counts = columns.map(() => 0)
    for (const numbers of ballots) counts[Math.min(numbers[answer]!, last + 1)]! += 1
    return [name(written), ...counts.map((count) => number(count))]
  })
  const table = tablePart(texts.numbersGiven, [texts.answer, ...columns], rows, 1)
  return stated === undefined ? [table] : [table, ...textPart(texts.columnsAre[meaningOf(stated)])]
}

/** Returns a table of how often each answer got each grade of a scale, with its legend. */
function tabulateGrades(
  answers: readonly string[],
  grades: readonly string[],
  ballots: DecryptedNumbers,
  locale: CountLocale,
): readonly CountPart[] {
  const { texts, number, name } = locale
  const { heads, legend } = gradeColumns(grades.map(name), locale)
  const rows = answers.map((written, answer) => [
    name(written),
    ...grades.map((_, i) => number(countWhere(ballots, (numbers) => numbers[answer] === i + 1))),
  ])
  return [tablePart(texts.gradesGiven, [texts.answer, ...heads], rows, 1), ...textPart(legend)]
}

function meaningOf({ method, grades }: StatedMethod): 'places' | 'grades' | 'points' {
  if (grades.length > 0) return 'grades'
  return method === 'score' || method === 'approval' ? 'points' : 'places'
}

/** Returns the rule for mistakes that a count uses; undefined if the method does not count in rounds. */
export function mistakesOf(method: CountingMethod, chosen?: MistakeRule): MistakeRule | undefined {
  if (method === 'scottish-stv') return chosen ?? 'count-until'
  return method === 'stv' || method === 'instant-runoff' ? (chosen ?? 'invalid') : undefined
}
