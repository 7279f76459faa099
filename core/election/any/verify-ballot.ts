/**
 * Verifies ballots with answers to questions of any type (specification 4.11 to 4.17), except for the checks
 * that need the roll.
 */
import { ok, type Result, toHex } from '../../base/index.ts'
import { arithmetic } from '../../crypto/index.ts'
import { ballotText } from '../answer-proofs.ts'
import type { BallotRefusal } from '../types.ts'
import { faultsOfAnswers, signatureFaults, signedPart, verifyBallots } from '../verify-ballot.ts'
import { shapeProblem } from './answer-shape.ts'
import { anySignatureText } from './ballot-json.ts'
import type { BallotProblem } from './ballot-problem.ts'
import {
  type AnyBallot,
  type AnyElection,
  isHomomorphic,
  isHomomorphicBallot,
  isLists,
  isListsAnswer,
  isNumbers,
  isNumbersAnswer,
} from './types.ts'
import { listsProblems } from './verify-lists.ts'
import { numbersProblems } from './verify-numbers.ts'

/**
 * The problems of each ballot; empty if it is valid. If it is for another election or has another shape, that
 * is the only one. Many ballots together cost less than one by one.
 */
export function anyBallotProblems(
  election: AnyElection,
  ballots: readonly AnyBallot[],
): readonly (readonly BallotProblem[])[] {
  return problemsOf(election, ballots, true)
}

/** Unless `isEveryProblem`, it skips the costly proofs of ballots that their voters did not sign (T10). */
function problemsOf(
  election: AnyElection,
  ballots: readonly AnyBallot[],
  isEveryProblem: boolean,
): readonly (readonly BallotProblem[])[] {
  const { publicKey, questions, fingerprint } = election
  const found: BallotProblem[][] = ballots.map((ballot) => {
    const problem = shapeProblem(election, ballot)
    return problem === undefined ? [] : [problem]
  })
  const formed = ballots.flatMap((ballot, index) => (found[index]!.length === 0 ? [{ ballot, index }] : []))
  const signed = formed.map(({ ballot }) => signedPart(ballot, anySignatureText(ballot)))
  for (const [i, faults] of signatureFaults(signed, arithmetic()).entries())
    found[formed[i]!.index]!.push(...faults)
  const rest = isEveryProblem ? formed : formed.filter(({ index }) => found[index]!.length === 0)
  const answers = rest.flatMap(({ ballot, index }) => {
    const s0 = ballotText(fingerprint, toHex(ballot.credential))
    return ballot.answers.map((answer, question) => ({ index, s0, answer, question }))
  })
  const add = ({ index, question }: { index: number; question: number }, problem: BallotProblem): void => {
    found[index]!.push({ ...problem, detail: `question ${question + 1}: ${problem.detail}` })
  }
  const homomorphic = answers.flatMap(({ answer, question: at, ...of }) => {
    const question = questions[at]!
    if (isLists(question) || isNumbers(question) || isListsAnswer(answer) || isNumbersAnswer(answer))
      return []
    return [{ ...of, answer, question, place: { question: at } }]
  })
  for (const [i, faults] of faultsOfAnswers(publicKey, homomorphic, arithmetic()).entries())
    found[homomorphic[i]!.index]!.push(...faults)
  for (const of of answers)
    if (isListsAnswer(of.answer))
      for (const problem of listsProblems(publicKey, of.s0, of.answer)) add(of, problem)
  const numbers = answers.flatMap(({ answer, ...of }) => (isNumbersAnswer(answer) ? [{ ...of, answer }] : []))
  for (const [i, problem] of numbersProblems(publicKey, numbers).entries())
    if (problem !== undefined) add(numbers[i]!, problem)
  return found
}

/** Verifies ballots of any election, and returns the verdicts in their order. */
export function verifyAnyBallots(
  election: AnyElection,
  ballots: readonly AnyBallot[],
): readonly Result<void, BallotRefusal>[] {
  if (isHomomorphic(election) && ballots.every(isHomomorphicBallot)) return verifyBallots(election, ballots)
  return problemsOf(election, ballots, false).map(([first]) =>
    first === undefined ? ok(undefined) : { ok: false, error: { place: {}, ...first } },
  )
}
