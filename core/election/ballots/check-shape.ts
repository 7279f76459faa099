/**
 * Checks that a ballot belongs to the election and that its answers have the right shape. These checks come
 * first, and cost almost nothing.
 */
import { equalBytes } from '../../base/bytes.ts'
import { ok, type Result } from '../../base/result.ts'
import { BLANK_BRANCHES, listOverallBranches } from '../homomorphic/proofs.ts'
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
} from '../question-types.ts'
import { choiceCount } from '../setup/questions.ts'
import type { BallotRefusal, EncryptedAnswer, Place, Question } from '../types.ts'
import { describeAnswerFault, refuseBallot } from './rejection.ts'

type Checked = Result<void, BallotRefusal>

/**
 * Checks that a ballot is for this election, that its answers have the right types, and that it has the right
 * number of answers, choices, proofs and proof branches. Does not check points.
 */
export function checkShape({ uuid, hash, questions }: AnyElection, ballot: AnyBallot): Checked {
  if (ballot.uuid !== uuid || !equalBytes(ballot.electionHash, hash))
    return refuseBallot('wrong-election', 'made for another election')

  const { answers } = ballot
  if (answers.length !== questions.length)
    return refuseBallot('wrong-shape', `${answers.length} answers to ${questions.length} questions`)

  for (const [index, question] of questions.entries()) {
    const shape = checkAnswer(question, answers[index]!, index)
    if (!shape.ok) return shape
  }
  return ok(undefined)
}

function checkAnswer(question: AnyQuestion, answer: AnyAnswer, index: number): Checked {
  const refuseAnswer = (detail: string): Checked => ({
    ok: false,
    error: describeAnswerFault(index, 'wrong-shape', detail),
  })

  if (isNumbers(question))
    return isNumbersAnswer(answer) ? ok(undefined) : refuseAnswer('not an answer of numbers')
  if (isLists(question)) {
    const error = isListsAnswer(answer) ? findListsMismatch(question, answer) : 'not an answer about lists'
    return error === undefined ? ok(undefined) : refuseAnswer(error)
  }
  if (isListsAnswer(answer) || isNumbersAnswer(answer)) return refuseAnswer('not a homomorphic answer')
  return checkChoices(question, answer, { question: index })
}

function checkChoices(
  question: Question,
  { choices, individualProofs, overallProof, blankProof }: EncryptedAnswer,
  place: Place,
): Checked {
  const expected = choiceCount(question)
  if (choices.length !== expected)
    return refuseBallot('wrong-shape', `${choices.length} choices, not ${expected}`, place)

  if (individualProofs.length !== expected || individualProofs.some((proofs) => proofs.length !== 2))
    return refuseBallot('wrong-shape', 'a choice without a proof of two branches', {
      ...place,
      proof: 'individual',
    })

  const branches = listOverallBranches(question).length
  if (overallProof.length !== branches) {
    const detail = `${overallProof.length} branches, not ${branches}`
    return refuseBallot('wrong-shape', detail, { ...place, proof: 'overall' })
  }

  if ((blankProof?.length ?? 0) !== (question.blank ? BLANK_BRANCHES.length : 0))
    return refuseBallot('wrong-shape', question.blank ? 'missing' : 'blank votes are not allowed', {
      ...place,
      proof: 'blank',
    })

  return ok(undefined)
}

function findListsMismatch({ answers }: ListsQuestion, answer: ListsAnswer): string | undefined {
  const formatLengths = (rows: readonly (readonly unknown[])[]): string =>
    rows.map((row) => row.length).join(',')
  const expected = formatLengths(answers)
  for (const [noun, rows] of [
    ['ciphertexts', answer.choices],
    ['0/1 proofs', answer.individualProofs],
  ] as const)
    if (formatLengths(rows) !== expected) return `lists of ${formatLengths(rows)} ${noun}, not ${expected}`

  return answer.listProofs.length === answers.length
    ? undefined
    : `${answer.listProofs.length} proofs for ${answers.length} lists`
}
