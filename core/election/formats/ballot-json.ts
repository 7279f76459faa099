/**
 * Writes and parses the JSON of ballots (specification 4.11, 4.17). The hash of this JSON is the ballot's
 * tracker. Only the canonical JSON is accepted (T05).
 *
 * In the JSON, the signature has a field `hash`, which can be computed from the ballot's other fields (4.16).
 * A parsed ballot therefore omits this field, and the writer recomputes it. JSON with a wrong `hash` is
 * refused as not canonical.
 */

import { equalBytes, toBase64, utf8 } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { isObject } from '../../base/unknown.ts'
import { POINT_BYTES } from '../../crypto/group.ts'
import { sha256 } from '../../crypto/hash.ts'
import { MAX_BALLOT_JSON, MAX_CHOICES, MAX_QUESTIONS, MAX_UUID_LENGTH } from '../limits.ts'
import {
  type AnyAnswer,
  type AnyBallot,
  isListsAnswer,
  isNumbersAnswer,
  type ListsAnswer,
  type NumbersAnswer,
  type UnsignedAnyBallot,
} from '../question-types.ts'
import type { Ballot, EncodedCiphertext, EncryptedAnswer, Proof, UnsignedBallot } from '../types.ts'
import {
  arrayShape,
  decodeJson,
  mappedShape,
  named,
  objectShape,
  optional,
  pairShape,
  parseJson,
  type Shape,
  shapeOf,
  textShape,
} from './json.ts'
import { base64HashShape, encodedPointShape, proofShape, scalarShape } from './json-values.ts'

/** A ciphertext whose points are not verified. */
export const ciphertextShape: Shape<EncodedCiphertext> = objectShape({
  alpha: encodedPointShape,
  beta: encodedPointShape,
})
/** A proof that one of two statements is true: a challenge and a response for each statement. */
const BRANCHES: Shape<readonly Proof[]> = arrayShape(proofShape, 2, 2)

const answerShape: Shape<EncryptedAnswer> = mappedShape(
  objectShape({
    choices: arrayShape(ciphertextShape, MAX_CHOICES, 1),
    individualProofs: named('individual_proofs', arrayShape(BRANCHES, MAX_CHOICES, 1)),
    overallProof: named('overall_proof', arrayShape(proofShape, MAX_CHOICES + 2, 1)),
    blankProof: optional(BRANCHES, 'blank_proof'),
  }),
  'an answer with a proof for each choice',
  (answer) => (answer.individualProofs.length === answer.choices.length ? answer : undefined),
  (answer) => answer,
)

type UnsignedOf<A> = Omit<UnsignedBallot, 'answers'> & { readonly answers: readonly A[] }
type SignedOf<A> = UnsignedOf<A> & Pick<Ballot, 'signature'>

/** Writes and parses the JSON of ballots whose answers have the type `A`. */
interface BallotForm<A> {
  readonly unsigned: Shape<UnsignedOf<A>>
  write(ballot: SignedOf<A>): string
  /** Parses canonical JSON. Points and proofs are not verified. */
  parse(json: string): Result<SignedOf<A>, CodedError<'ballot-malformed'>>
}

const SIGNATURE = ',"signature":'

/**
 * For each ballot that was parsed from JSON, the hash that its signature covers. Cached to avoid hashing
 * twice.
 */
const signedHashes = new WeakMap<object, string>()

function createBallotForm<A>(answer: Shape<A>): BallotForm<A> {
  const fields = {
    uuid: named('election_uuid', textShape(MAX_UUID_LENGTH)),
    electionHash: named('election_hash', base64HashShape),
    credential: encodedPointShape,
    answers: arrayShape(answer, MAX_QUESTIONS),
  } as const
  const unsigned = objectShape(fields) as Shape<UnsignedOf<A>>
  const signed = objectShape({
    ...fields,
    signature: objectShape({ hash: base64HashShape, proof: proofShape }),
  })

  return {
    unsigned,
    write: (ballot) => {
      const json = unsigned.write(ballot)
      const signature = `{"hash":"${toBase64(sha256(json))}","proof":${proofShape.write(ballot.signature)}}`
      return `${json.slice(0, -1)}${SIGNATURE}${signature}}`
    },
    parse: (json) => {
      const written = decodeJson(signed, json, MAX_BALLOT_JSON, 'ballot-malformed')
      if (!written.ok) return written

      const { signature, ...rest } = written.value
      const hash = sha256(`${json.slice(0, json.lastIndexOf(SIGNATURE))}}`)
      if (!equalBytes(hash, signature.hash))
        return refuse(
          'ballot-malformed',
          'signature.hash is not the hash of the ballot without its signature',
        )

      const ballot = { ...rest, signature: signature.proof } as SignedOf<A>
      signedHashes.set(ballot, toBase64(hash))
      return ok(ballot)
    },
  }
}

const listsShape = <T>(element: Shape<T>): Shape<readonly (readonly T[])[]> =>
  arrayShape(arrayShape(element, MAX_CHOICES, 1), MAX_CHOICES, 1)

/**
 * Builds the shape of an answer of any type. The JSON structure of `choices` shows which type an answer has.
 */
function anyAnswerShape(): Shape<AnyAnswer> {
  const lists: Shape<ListsAnswer> = objectShape({
    choices: listsShape(ciphertextShape),
    individualProofs: named('individual_proofs', listsShape(BRANCHES)),
    overallProof: named('overall_proof', proofShape),
    listProofs: named('list_proofs', arrayShape(BRANCHES, MAX_CHOICES, 1)),
    nonzeroProof: named(
      'nonzero_proof',
      objectShape({
        commitment: encodedPointShape,
        challenge: scalarShape,
        response: pairShape(scalarShape, scalarShape),
      }),
    ),
  })
  const numbers: Shape<NumbersAnswer> = objectShape({ choices: ciphertextShape, proof: proofShape })

  return shapeOf<AnyAnswer>({
    scan: (cursor) => {
      const begins = (text: string): boolean => cursor.text.startsWith(`{"choices":${text}`, cursor.at)
      if (begins('[[')) return lists.scan(cursor)
      return (begins('{') ? numbers : answerShape).scan(cursor)
    },
    write: (answer) => {
      if (isListsAnswer(answer)) return lists.write(answer)
      return isNumbersAnswer(answer) ? numbers.write(answer) : answerShape.write(answer)
    },
  })
}

let form: BallotForm<AnyAnswer> | undefined

/** Returns the writer and parser for ballots with answers of any type, creating them on first use. */
function getAnyForm(): BallotForm<AnyAnswer> {
  form ??= createBallotForm(anyAnswerShape())
  return form
}

export function anyBallotJson(ballot: AnyBallot): string {
  return getAnyForm().write(ballot)
}

/** Parses a ballot from its canonical JSON. Its points and proofs are not verified. */
export function parseAnyBallot(json: string): Result<AnyBallot, CodedError<'ballot-malformed'>> {
  return getAnyForm().parse(json)
}

/** Writes the JSON of a ballot without its signature. This is the text that the voter signs. */
export function unsignedAnyBallotJson(ballot: UnsignedAnyBallot): string {
  return getAnyForm().unsigned.write(ballot)
}

/** Parses the canonical JSON of a ballot without its signature. Its points and proofs are not verified. */
export function parseUnsignedAnyBallot(
  json: string,
): Result<UnsignedAnyBallot, CodedError<'ballot-malformed'>> {
  return decodeJson(getAnyForm().unsigned, json, MAX_BALLOT_JSON, 'ballot-malformed')
}

/**
 * Computes the SHA-256 of a ballot's JSON without the signature. This hash identifies the ballot before it is
 * signed. The signature contains it in the field `hash` (4.16).
 */
export function anyBallotCommitment(ballot: UnsignedAnyBallot): Uint8Array {
  return sha256(unsignedAnyBallotJson(ballot))
}

/** The writer and parser for ballots that have only homomorphic answers. */
const FORM = createBallotForm(answerShape)

export function ballotJson(ballot: Ballot): string {
  return anyBallotJson(ballot)
}

/** Like {@link unsignedAnyBallotJson}, for homomorphic ballots. */
export function unsignedBallotJson(ballot: UnsignedBallot): string {
  return unsignedAnyBallotJson(ballot)
}

/** Parses the canonical JSON of a ballot without its signature. Its points and proofs are not verified. */
export function parseUnsignedBallot(json: string): Result<UnsignedBallot, CodedError<'ballot-malformed'>> {
  return decodeJson(FORM.unsigned, json, MAX_BALLOT_JSON, 'ballot-malformed')
}

/** Like {@link anyBallotCommitment}, for homomorphic ballots. */
export function ballotCommitment(ballot: UnsignedBallot): Uint8Array {
  return anyBallotCommitment(ballot)
}

/**
 * Returns `sig|hash|`, the prefix of the text of H_signature (4.16). A = g^w follows the prefix. The code
 * calls `hash` the ballot's commitment, which is unrelated to the proof's commitment A.
 */
export function buildSignaturePrefix(ballot: UnsignedAnyBallot): string {
  return `sig|${signedHashes.get(ballot) ?? toBase64(anyBallotCommitment(ballot))}|`
}

/** Parses a ballot from its canonical JSON. Its points and proofs are not verified. */
export function parseBallot(
  json: string,
): Result<Ballot, CodedError<'ballot-malformed' | 'question-type-unsupported'>> {
  const ballot = FORM.parse(json)
  const type = ballot.ok ? undefined : findUnsupportedAnswer(parseJson(json, MAX_BALLOT_JSON))
  return type === undefined
    ? ballot
    : refuse('question-type-unsupported', `an answer of type ${type}; only homomorphic ones are supported`)
}

const BEFORE_CREDENTIAL = /* @__PURE__ */ utf8('","credential":"')
const CREDENTIAL_DIGITS = 2 * POINT_BYTES
/**
 * Maximum offset of the credential in a ballot's JSON. Only the uuid (up to six bytes per escaped character),
 * the election's hash and field names come before the credential.
 */
const CREDENTIAL_WITHIN = 6 * MAX_UUID_LENGTH + 256

/**
 * Extracts the hexadecimal digits of a ballot's credential without parsing the JSON. Searching for the quoted
 * field name is safe, because any quotes inside the preceding strings are escaped. The caller checks the
 * digits.
 */
export function extractCredential(json: Uint8Array): Uint8Array | undefined {
  const { length } = BEFORE_CREDENTIAL
  const nextQuote = (from: number): number => json.indexOf(BEFORE_CREDENTIAL[0]!, from)
  for (let at = nextQuote(0); at >= 0 && at < CREDENTIAL_WITHIN; at = nextQuote(at + 1)) {
    let same = 0
    while (same < length && json[at + same] === BEFORE_CREDENTIAL[same]) same++
    if (same === length) return json.subarray(at + length, at + length + CREDENTIAL_DIGITS)
  }
  return undefined
}

/** Returns the type of the first answer that has the fields of an unsupported type (4.11.2, 4.11.3). */
function findUnsupportedAnswer(json: unknown): 'Lists' | 'NonHomomorphic' | undefined {
  const answers = (json as { readonly answers?: unknown } | null | undefined)?.answers
  if (!Array.isArray(answers)) return undefined
  for (const answer of answers) {
    if (!isObject(answer)) continue
    if (Object.hasOwn(answer, 'list_proofs')) return 'Lists'
    if (Object.hasOwn(answer, 'proof')) return 'NonHomomorphic'
  }
  return undefined
}
