/**
 * Builds an archive whose questions are counted in rounds, by pairs, by grades and by points. One more
 * question states no method.
 */

import type { PlainAnswer } from '../../../core/election/ballots/create-ballot.ts'
import { methodExtra, type StatedMethod } from '../../../core/election/numbers/stated-method.ts'
import type { NumbersQuestion } from '../../../core/election/question-types.ts'
import { anArchiveOfAnyType } from './any-election.ts'

const ANSWERS = ['Ada', 'Bo', 'Cy', 'Di']
const GRADES = ['Excellent', 'Good', 'Fair', 'Poor']

function asked(question: string, method?: StatedMethod): NumbersQuestion {
  const plain = { type: 'NonHomomorphic', question, answers: ANSWERS } as const
  return method === undefined ? plain : { ...plain, extra: methodExtra(method) }
}

const plain = { settings: { answers: ANSWERS.length }, grades: [], isBlankAllowed: true } as const

export const COUNTED_QUESTIONS: readonly NumbersQuestion[] = [
  asked('Who shall sit on the board?', {
    ...plain,
    method: 'stv',
    settings: { answers: ANSWERS.length, seats: 2 },
  }),
  asked('Who shall chair it?', { ...plain, method: 'schulze' }),
  asked('How good are they?', { ...plain, method: 'majority-judgment', grades: GRADES }),
  asked('Who gets the points?', { ...plain, method: 'borda' }),
  asked('Which number?'),
]

/** Rankings of which one has two first places, and one is empty. */
const RANKINGS: readonly (readonly number[])[] = [
  [1, 2, 3, 4],
  [1, 2, 0, 0],
  [1, 3, 2, 0],
  [2, 1, 3, 4],
  [3, 2, 1, 0],
  [0, 0, 2, 1],
  [1, 1, 2, 3],
  [0, 0, 0, 0],
]

/** Builds the archive. `answers` are the four names in each question. */
export function aCountedArchive(answers: readonly string[] = ANSWERS): Uint8Array {
  const questions = COUNTED_QUESTIONS.map((question) => ({ ...question, answers }))
  const votes = RANKINGS.map((ranking, voter) => {
    const grades = ranking.map((place) => (place === 0 ? 4 : place))
    const answers: readonly PlainAnswer[] = [ranking, ranking, grades, ranking, ranking.with(0, 17 * voter)]
    return { voter, answers }
  })
  return anArchiveOfAnyType({ questions, voters: votes.length, votes })
}
