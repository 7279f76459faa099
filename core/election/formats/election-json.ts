/** Parses and creates elections with questions of any type (specification 4.10). */
import { assert } from '../../base/assert.ts'
import type { CodedError, Result } from '../../base/result.ts'
import type { AnyElection, AnyQuestion } from '../question-types.ts'
import { electionJson, parseElectionWith } from '../setup/election.ts'
import type { ElectionParameters } from '../types.ts'
import { anyQuestionsShape, readAnyQuestions } from './questions-json.ts'

/**
 * Parses an election from its canonical JSON. The one exception is a question's `extra` field, which may hold
 * any JSON, canonical or not.
 */
export function parseAnyElection(
  json: string,
): Result<AnyElection, CodedError<'election-malformed' | 'questions-invalid'>> {
  return parseElectionWith(anyQuestionsShape(), readAnyQuestions, json)
}

/** Creates an election with questions that {@link parseAnyElection} accepts. */
export function createAnyElection(
  parameters: Omit<ElectionParameters, 'questions'> & { readonly questions: readonly AnyQuestion[] },
): AnyElection {
  const election = parseAnyElection(electionJson(anyQuestionsShape(), parameters))
  assert(election.ok, 'an election is created from parameters that can be read back')
  return { ...election.value, publicKey: parameters.publicKey }
}
