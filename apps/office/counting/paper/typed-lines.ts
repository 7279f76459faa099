/**
 * Reads the rankings or grades that a clerk types. Each line is a ballot, with the number of each answer in
 * the order of the question:
 *
 *     2 1 -         the third answer has no number
 *     21-           the same, if no number needs two digits
 *     12 x 2 1 -    twelve such ballots
 *     -             a blank ballot
 *
 * A ballot of a budget lists its projects instead, best first: `17 3 42`.
 *
 * People type a grade by its label. Settled piles are stored as lines with the ledger's numbers.
 */

import { gradeLabels, labelled } from '../../../../client/counting/grade-labels.ts'
import { collect } from '../../../../core/base/lists.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import type { NumbersQuestion } from '../../../../core/election/question-types.ts'
import { maxPaperPiles, pilesOf } from '../../../../core/ledger/record/piles.ts'
import type { PaperPile } from '../../../../core/ledger/types.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { countPiledBallots, kindOf, type SheetQuestion } from './paper-figures.ts'
import { PAPER_NUMBER_MAX } from './paper-files.ts'
import { type FaultyBallots, marksInLine, packBallots } from './paper-projects.ts'

/** A line that is not empty. `line` counts from 1. */
export interface TypedLine {
  readonly line: number
  readonly text: string
  /** Undefined if the line cannot be read, or is `faulty`. */
  readonly pile?: PaperPile | undefined
  readonly faulty?: FaultyBallots
}

/** Returns the labels of a question's grades; none if it has no grades. */
export function labelsOf(question: NumbersQuestion): readonly string[] {
  return gradeLabels(statedMethod(question)?.grades ?? [])
}

/** Reads each line that is not empty. */
export function linesIn(
  question: SheetQuestion<NumbersQuestion>,
  typed: string,
  labels: readonly string[] = labelsOf(question),
): readonly TypedLine[] {
  const isCompact = hasSingleDigits(question)
  const { answers, budget } = question
  return typed.split('\n').flatMap((written, i): TypedLine[] => {
    const [line, text] = [i + 1, written.trim()]
    if (text === '') return []

    // Japanese and Russian keyboards have their own dash and x.
    const plain = text.normalize('NFKC').replace(/[–−ー]/g, '-')
    const [prefix = '', times = '1'] = /^([1-9]\d{0,6})\s*[x×*х]\s*/i.exec(plain) ?? []
    const [ballot, count] = [plain.slice(prefix.length), Number(times)]
    if (!budget) return [{ line, text, pile: pileIn(ballot, count, answers.length, isCompact, labels) }]
    const marks =
      ballot !== '' && marksInLine(budget, ballot === '-' ? '' : text.normalize('NFKC').slice(prefix.length))
    return [{ line, text, ...(marks && packBallots(budget, marks, line, count)) }]
  })
}

/** Returns the typed ballots that break the rule of a budget. */
export function faultyIn(question: SheetQuestion<NumbersQuestion>, typed = ''): readonly FaultyBallots[] {
  return collect(linesIn(question, typed), ({ faulty }) => faulty)
}

/** Whether all valid numbers have one digit, so that a line needs no spaces. */
export function hasSingleDigits(question: NumbersQuestion): boolean {
  const { most = 1 } = statedMethod(question)?.settings ?? {}
  const kind = kindOf(question)
  if (kind === 'grades') return labelsOf(question).every(({ length }) => length === 1)
  return kind !== undefined && { places: question.answers.length, points: most, marks: 1 }[kind] <= 9
}

function pileIn(
  ballot: string,
  count: number,
  answers: number,
  isCompact: boolean,
  labels: readonly string[],
): PaperPile | undefined {
  if (ballot === '-') return { numbers: new Array(answers).fill(0), count }

  const boxes = isCompact && !/\s/.test(ballot) && answers > 1 ? [...ballot] : ballot.split(/\s+/)
  const numbers = boxes.map((box) => numberOf(box, labels))
  return boxes.length === answers && numbers.every((number) => number !== undefined)
    ? { numbers, count }
    : undefined
}

/** Returns the ledger's number for a box. A number that is no label must not become a grade by its position. */
function numberOf(box: string, labels: readonly string[]): number | undefined {
  const grade = labelled(labels, box)
  if (grade > 0) return grade
  if (!/^(-|\d{1,3})$/.test(box)) return undefined
  const number = box === '-' ? 0 : Number(box)
  return number === 0 || (number > labels.length && number <= PAPER_NUMBER_MAX) ? number : undefined
}

/** Converts the typed lines that can be read into the lines that are stored. */
export function storedLines(question: NumbersQuestion, typed: string): string {
  return linesOf(pilesOf(collect(linesIn(question, typed), ({ pile }) => pile)))
}

/** Returns the piles of stored lines, in the ledger's order. */
export function pilesIn(question: NumbersQuestion, text: string): readonly PaperPile[] {
  return pilesOf(collect(linesIn({ ...question, budget: undefined }, text, []), ({ pile }) => pile))
}

/** Writes piles as the lines that are stored. */
export function linesOf(piles: readonly PaperPile[]): string {
  return piles.map(({ numbers, count }) => `${count} x ${boxesOf(numbers, [])}`).join('\n')
}

/** Writes one ballot as a line. */
export function boxesOf(numbers: readonly number[], labels: readonly string[]): string {
  return numbers.map((number) => (number === 0 ? '-' : (labels[number - 1] ?? number))).join(' ')
}

/** A ballot that two people have typed a different number of times. */
export interface LineDifference {
  readonly numbers: readonly number[]
  /** How often each person has typed it, and on which lines. */
  readonly people: readonly { readonly count: number; readonly lines: readonly number[] }[]
}

/** Compares the lines of two people, whatever their order and piles. */
export function lineDifferences(
  question: NumbersQuestion,
  first: string,
  second: string,
): readonly LineDifference[] {
  const typed = [first, second].flatMap((text, person) =>
    linesIn(question, text).flatMap(({ line, pile }) => (pile ? { ...pile, line, person } : [])),
  )
  return [...Map.groupBy(typed, ({ numbers }) => numbers.join()).values()].flatMap((equal) => {
    const people = [0, 1].map((person) => {
      const own = equal.filter((pile) => pile.person === person)
      return { count: countPiledBallots(own), lines: own.map(({ line }) => line) }
    })
    return people[0]!.count === people[1]!.count ? [] : { numbers: equal[0]!.numbers, people }
  })
}

/** Says how to type the ballots of a budget; undefined for another question. */
export function explainBudgetLines(
  question: SheetQuestion<NumbersQuestion>,
): TranslatableMessage | undefined {
  const ballot = question.budget?.rule.ballot
  return (
    ballot &&
    say.paperBudgets.linesStory({ isRanked: ballot.kind === 'ranks', most: maxPaperPiles(question) })
  )
}
