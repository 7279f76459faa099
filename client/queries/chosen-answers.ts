/** Turns a voter's choices, which `Choice.answers` holds as numbers, into readable text. */
import type { Question } from '../api.ts'
import { methodOf } from './counting-method.ts'

/**
 * Returns a voter's choices for one question as text. Depending on the question, the result has:
 * - the chosen answers,
 * - the chosen list and its chosen candidates,
 * - the answers in ranked order, such as "1. Green", or
 * - each answer with its grade or points.
 */
export function chosenIn(question: Question, answer: readonly number[]): readonly string[] {
  const { answers, blank, kind } = question
  if (kind === 'numbers') return numbersIn(question, answer)
  const names = blank ? ['(blank)', ...answers] : answers
  return names.filter((_, choice) => answer[choice] === 1)
}

function numbersIn(question: Question, answer: readonly number[]): readonly string[] {
  if (answer.every((number) => number === 0)) return ['(blank)']

  const { numbers, grades = [], most: max } = methodOf(question) ?? {}
  const numbered = question.answers.map((name, i) => ({ name, number: answer[i]! }))
  if (numbers === 'ranking')
    return numbered
      .filter(({ number }) => number > 0)
      .sort((a, b) => a.number - b.number)
      .map(({ name, number }) => `${number}. ${name}`)
  if (numbers === 'points' && max === 1)
    return numbered.filter(({ number }) => number === 1).map(({ name }) => name)
  return numbered.map(({ name, number }) => `${name}: ${grades[number - 1] ?? number}`)
}
