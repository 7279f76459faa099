/** Makes the choices of invented voters, for the demo, the practice and load tests. */
import type { Random } from '../../core/crypto/index.ts'
import { type AnyQuestion, isLists, isNumbers, type Question } from '../../core/election/index.ts'
import { type ListsQuestion, type NumbersQuestion, statedMethod } from '../../core/election/internal.ts'

/**
 * The content of one ballot. For each question, it has a number for each answer: 0 or 1, a rank, a grade or
 * points.
 */
export type RandomChoice = readonly (readonly number[])[]

/**
 * If a question allows a blank vote, a simulated voter votes blank with a probability of 1 / `BLANK_ONE_IN`.
 */
const BLANK_ONE_IN = 8

export function randomChoice(questions: readonly AnyQuestion[], random: Random): RandomChoice {
  return questions.map((question) => {
    if (isLists(question)) return randomList(question, random)
    return isNumbers(question) ? randomNumbers(question, random) : randomAnswers(question, random)
  })
}

function randomAnswers({ answers, blank, min, max }: Question, random: Random): readonly number[] {
  const votesBlank = blank && below(BLANK_ONE_IN, random) === 0
  const chosen = votesBlank
    ? new Set<number>()
    : subset(answers.length, min + below(max - min + 1, random), random)
  const row = answers.map((_, i) => (chosen.has(i) ? 1 : 0))
  return blank ? [votesBlank ? 1 : 0, ...row] : row
}

/** Picks one list, and some of its candidates. */
function randomList({ answers }: ListsQuestion, random: Random): readonly number[] {
  const chosen = below(answers.length, random)
  return answers.flatMap(([, ...candidates], i) => {
    if (i !== chosen) return [0, ...candidates.map(() => 0)]
    const some = subset(candidates.length, 1 + below(candidates.length, random), random)
    return [1, ...candidates.map((_, k) => (some.has(k) ? 1 : 0))]
  })
}

/** Picks grades or points for all answers, or a ranking of some of them. */
function randomNumbers(question: NumbersQuestion, random: Random): readonly number[] {
  const { answers } = question
  const { method, settings, isBlankAllowed } = statedMethod(question) ?? {}
  if (settings?.grades !== undefined) {
    const { grades } = settings
    return answers.map(() => 1 + below(grades, random))
  }
  if (method === 'score' || method === 'approval') {
    const most = settings?.most ?? 1
    const points = answers.map(() => below(most + 1, random))
    return isBlankAllowed || points.some((one) => one > 0) ? points : randomNumbers(question, random)
  }
  const ranked = [...subset(answers.length, 1 + below(answers.length, random), random)]
  return answers.map((_, i) => ranked.indexOf(i) + 1)
}

function subset(size: number, count: number, random: Random): ReadonlySet<number> {
  const chosen = new Set<number>()
  while (chosen.size < count) chosen.add(below(size, random))
  return chosen
}

/**
 * Draws a uniformly random integer from 0 to `limit - 1`. Uses rejection sampling to avoid modulo bias. A
 * 32-bit value is rarely rejected, because `limit` is far below 2^32.
 */
function below(limit: number, random: Random): number {
  const end = 2 ** 32 - (2 ** 32 % limit)
  for (;;) {
    const value = new DataView(random(4).buffer).getUint32(0)
    if (value < end) return value % limit
  }
}
