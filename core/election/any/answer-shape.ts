/**
 * The first checks of a ballot, which cost almost nothing: its election, and the types and shapes that the
 * questions require.
 */
import { checkAnswer, checkFrame } from '../ballot-shape.ts'
import type { BallotProblem } from './ballot-problem.ts'
import {
  type AnyAnswer,
  type AnyBallot,
  type AnyElection,
  type AnyQuestion,
  isLists,
  isListsAnswer,
  isNumbers,
  isNumbersAnswer,
  type ListsAnswer,
  type ListsQuestion,
} from './types.ts'

/** The first problem of a ballot for which no point has to be read. */
export function shapeProblem(election: AnyElection, ballot: AnyBallot): BallotProblem | undefined {
  const frame = checkFrame(election, ballot)
  if (!frame.ok) return frame.error
  for (const [index, question] of election.questions.entries()) {
    const problem = answerProblem(question, ballot.answers[index]!, index)
    if (problem !== undefined) return problem
  }
  return undefined
}

function answerProblem(question: AnyQuestion, answer: AnyAnswer, index: number): BallotProblem | undefined {
  const wrong = (what: string): BallotProblem => {
    return { code: 'wrong-shape', detail: `question ${index + 1}: ${what}` }
  }
  if (isNumbers(question)) return isNumbersAnswer(answer) ? undefined : wrong('not an answer of numbers')
  if (isLists(question)) {
    const problem = isListsAnswer(answer) ? listsProblem(question, answer) : 'not an answer about lists'
    return problem === undefined ? undefined : wrong(problem)
  }
  if (isListsAnswer(answer) || isNumbersAnswer(answer)) return wrong('not a homomorphic answer')
  const shape = checkAnswer(question, answer, { question: index })
  return shape.ok ? undefined : shape.error
}

function listsProblem({ answers }: ListsQuestion, answer: ListsAnswer): string | undefined {
  const shape = (rows: readonly (readonly unknown[])[]): string => rows.map((row) => row.length).join(',')
  const expected = shape(answers)
  for (const [what, rows] of [
    ['ciphertexts', answer.choices],
    ['0/1 proofs', answer.individualProofs],
  ] as const)
    if (shape(rows) !== expected) return `lists of ${shape(rows)} ${what}, not ${expected}`
  return answer.listProofs.length === answers.length
    ? undefined
    : `${answer.listProofs.length} proofs for ${answers.length} lists`
}
