/**
 * The first checks of a ballot, which cost almost nothing: its election, and the shape that its questions
 * require.
 */
import { equalBytes, ok, type Result, refuse } from '../base/index.ts'
import { BLANK_BRANCHES, overallBranches } from './answer-proofs.ts'
import { choiceCount } from './questions.ts'
import type { Ballot, BallotRefusal, BallotRefusalCode, Election, Place, Question } from './types.ts'

/**
 * Checks that a ballot is for this election and has the right numbers of answers, choices, proofs and
 * branches. Does not check points.
 */
export function checkShape(election: Election, ballot: Ballot): Result<void, BallotRefusal> {
  const frame = checkFrame(election, ballot)
  if (!frame.ok) return frame
  for (const [index, question] of election.questions.entries()) {
    const shape = checkAnswer(question, ballot.answers[index]!, { question: index })
    if (!shape.ok) return shape
  }
  return ok(undefined)
}

/** Checks that a ballot is for this election and has an answer to each question, of any type. */
export function checkFrame(
  { uuid, hash, questions }: Pick<Election, 'uuid' | 'hash'> & { readonly questions: readonly unknown[] },
  ballot: Pick<Ballot, 'uuid' | 'electionHash'> & { readonly answers: readonly unknown[] },
): Result<void, BallotRefusal> {
  if (ballot.uuid !== uuid || !equalBytes(ballot.electionHash, hash))
    return refuseBallot('wrong-election', 'made for another election', {})
  if (ballot.answers.length !== questions.length)
    return refuseBallot(
      'wrong-shape',
      `${ballot.answers.length} answers to ${questions.length} questions`,
      {},
    )
  return ok(undefined)
}

export function checkAnswer(
  question: Question,
  { choices, individualProofs, overallProof, blankProof }: Ballot['answers'][number],
  place: Place,
): Result<void, BallotRefusal> {
  const expected = choiceCount(question)
  if (choices.length !== expected)
    return refuseBallot('wrong-shape', `${choices.length} choices, not ${expected}`, place)
  if (individualProofs.length !== expected || individualProofs.some((proofs) => proofs.length !== 2))
    return refuseBallot('wrong-shape', 'a choice without a proof of two branches', {
      ...place,
      proof: 'individual',
    })
  const branches = overallBranches(question).length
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

export function refuseBallot(
  code: BallotRefusalCode,
  detail: string,
  place: Place,
): { readonly ok: false; readonly error: BallotRefusal } {
  const where = [
    ...(place.question === undefined ? [] : [`question ${place.question + 1}`]),
    ...(place.choice === undefined ? [] : [`choice ${place.choice + 1}`]),
    ...(place.proof === undefined ? [] : [place.proof]),
  ].join(', ')
  const { error } = refuse(code, where === '' ? detail : `${where}: ${detail}`)
  return { ok: false, error: { ...error, place } }
}
