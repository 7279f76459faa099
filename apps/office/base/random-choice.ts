/** Makes the choices of invented voters, for the demo, the practice and load tests. */
import type { Random } from '../../../core/crypto/random.ts'
import { statedMethod } from '../../../core/election/numbers/stated-method.ts'
import {
  type AnyQuestion,
  isLists,
  isNumbers,
  type ListsQuestion,
  type NumbersQuestion,
} from '../../../core/election/question-types.ts'
import type { Question } from '../../../core/election/types.ts'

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
    if (isLists(question)) return drawList(question, random)
    return isNumbers(question) ? drawNumbers(question, random) : drawAnswers(question, random)
  })
}

function drawAnswers({ answers, blank, min, max }: Question, random: Random): readonly number[] {
  const votesBlank = blank && drawBelow(BLANK_ONE_IN, random) === 0
  const chosen = votesBlank
    ? new Set<number>()
    : drawSubset(answers.length, min + drawBelow(max - min + 1, random), random)
  const row = answers.map((_, i) => Number(chosen.has(i)))
  return blank ? [Number(votesBlank), ...row] : row
}

/** Picks one list, and some of its candidates. */
function drawList({ answers }: ListsQuestion, random: Random): readonly number[] {
  const chosen = drawBelow(answers.length, random)
  return answers.flatMap(([, ...candidates], i) => {
    if (i !== chosen) return [0, ...candidates.map(() => 0)]
    const some = drawSubset(candidates.length, 1 + drawBelow(candidates.length, random), random)
    return [1, ...candidates.map((_, k) => Number(some.has(k)))]
  })
}

/** Picks grades or points for all answers, or a ranking of some of them. */
function drawNumbers(question: NumbersQuestion, random: Random): readonly number[] {
  const { answers } = question
  const { method, settings, isBlankAllowed } = statedMethod(question) ?? {}
  const { grades, most = 1 } = settings ?? {}
  if (grades) return answers.map(() => 1 + drawBelow(grades, random))

  if (method === 'score' || method === 'approval') {
    const points = answers.map(() => drawBelow(most + 1, random))
    return isBlankAllowed || points.some(Boolean) ? points : drawNumbers(question, random)
  }

  const ranked = [...drawSubset(answers.length, 1 + drawBelow(answers.length, random), random)]
  return answers.map((_, i) => ranked.indexOf(i) + 1)
}

function drawSubset(size: number, count: number, random: Random): ReadonlySet<number> {
  const chosen = new Set<number>()
  while (chosen.size < count) chosen.add(drawBelow(size, random))
  return chosen
}

/**
 * Draws a uniformly random integer from 0 to `limit - 1`. Uses rejection sampling to avoid modulo bias. A
 * 32-bit value is rarely rejected, because `limit` is far below 2^32.
 */
export function drawBelow(limit: number, random: Random): number {
  const end = 2 ** 32 - (2 ** 32 % limit)
  for (;;) {
    const value = new DataView(random(4).buffer).getUint32(0)
    if (value < end) return value % limit
  }
}
