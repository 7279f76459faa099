/**
 * Writes and parses the election JSON that every voter gets (specification 4.10). Its hash, phi, is part of
 * every proof.
 *
 * `Ed25519` is the only supported group (T07). Unlike the specification, this code refuses the neutral
 * element as the election key, because anyone could read ballots encrypted with that key.
 *
 * The field `language` gives the language and writing direction of the election's texts. It is not in the
 * specification, but the official Belenios server has written it since release 3.3.0.
 */
import { assert } from '../../base/assert.ts'
import { toBase64 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Random } from '../../crypto/random.ts'
import {
  decodeJson,
  literalShape,
  named,
  objectShape,
  optional,
  pairShape,
  parseJson,
  type Shape,
  textShape,
} from '../formats/json.ts'
import { pointShape } from '../formats/json-values.ts'
import {
  MAX_DESCRIPTION_LENGTH,
  MAX_ELECTION_JSON,
  MAX_LANGUAGE_LENGTH,
  MAX_TEXT_LENGTH,
  MAX_UUID_LENGTH,
  MIN_UUID_LENGTH,
} from '../limits.ts'
import type { Election, ElectionParameters } from '../types.ts'
import { BASE58, randomBase58 } from '../voters/base58.ts'
import {
  checkQuestions,
  findUnsupportedQuestion,
  questionsShape,
  readQuestions,
  writtenQuestion,
} from './questions.ts'

const UUID = new RegExp(`^[${BASE58}]{${MIN_UUID_LENGTH},${MAX_UUID_LENGTH}}$`)

const ELECTION_FIELDS = {
  version: literalShape(1),
  description: textShape(MAX_DESCRIPTION_LENGTH),
  name: textShape(MAX_TEXT_LENGTH),
  group: literalShape('Ed25519'),
  publicKey: named('public_key', pointShape),
  questions: questionsShape,
  uuid: textShape(MAX_UUID_LENGTH, UUID),
  administrator: optional(textShape(MAX_TEXT_LENGTH)),
  credentialAuthority: optional(textShape(MAX_TEXT_LENGTH), 'credential_authority'),
  language: optional(pairShape(textShape(MAX_LANGUAGE_LENGTH), textShape(3, /^(?:ltr|rtl)$/))),
} as const

export function createElection(parameters: ElectionParameters): Election {
  assert(checkQuestions(parameters.questions).ok, 'voters can answer the questions of a new election')
  const questions = parameters.questions.map(writtenQuestion)
  const election = parseElection(electionJson(questionsShape, { ...parameters, questions }))
  assert(election.ok, 'an election is created from parameters that can be read back')
  return { ...election.value, publicKey: parameters.publicKey }
}

/**
 * Parses an election from its canonical JSON. The JSON may come from another server's archive, so the
 * questions get only the lenient checks of {@link readQuestions}.
 */
export function parseElection(
  json: string,
): Result<Election, CodedError<'election-malformed' | 'questions-invalid' | 'question-type-unsupported'>> {
  const election = parseElectionWith(questionsShape, readQuestions, json)
  if (election.ok || election.error.code !== 'election-malformed') return election

  const parsed = parseJson(json, MAX_ELECTION_JSON) as { readonly questions?: unknown } | null | undefined
  const unsupported = findUnsupportedQuestion(parsed?.questions)
  return unsupported === undefined ? election : refuse('question-type-unsupported', unsupported)
}

/** Writes the JSON of an election whose questions have the given shape. */
export function electionJson<W>(
  shape: Shape<readonly W[]>,
  parameters: Omit<ElectionParameters, 'questions'> & { readonly questions: readonly W[] },
): string {
  const fields = objectShape({ ...ELECTION_FIELDS, questions: shape })
  return fields.write({ ...parameters, version: 1, group: 'Ed25519' } as Parameters<typeof fields.write>[0])
}

/** Parses an election whose questions have the given shape. `read` checks the questions. */
export function parseElectionWith<W, Q>(
  shape: Shape<readonly W[]>,
  read: (written: readonly W[]) => Result<readonly Q[], CodedError<'questions-invalid'>>,
  json: string,
): Result<
  Omit<Election, 'questions'> & { readonly questions: readonly Q[] },
  CodedError<'election-malformed' | 'questions-invalid'>
> {
  const fields = objectShape({ ...ELECTION_FIELDS, questions: shape })
  const decoded = decodeJson(fields, json, MAX_ELECTION_JSON, 'election-malformed')
  if (!decoded.ok) return decoded

  const { version, group, language, questions: written, ...parameters } = decoded.value
  const questions = read(written)
  if (!questions.ok) return questions
  if (parameters.publicKey.is0()) return refuse('election-malformed', 'public_key is the neutral element')

  const hash = sha256(json)
  return ok({ ...parameters, questions: questions.value, json, hash, fingerprint: toBase64(hash) })
}

export function createUuid(random: Random): string {
  return randomBase58(random, MIN_UUID_LENGTH)
}

export function isUuid(text: string): boolean {
  return UUID.test(text)
}
