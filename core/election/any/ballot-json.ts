/**
 * The JSON of ballots with answers to questions of any type (specification 4.11). The form of `choices` tells
 * the type of an answer.
 */
import type { Refusal, Result } from '../../base/index.ts'
import { sha256 } from '../../crypto/index.ts'
import { answerShape, type BallotForm, BRANCHES, ballotForm, ciphertextShape } from '../ballot-json.ts'
import { arrayShape, decodeJson, named, objectShape, pairShape, type Shape, shapeOf } from '../json.ts'
import { encodedPointShape, proofShape, scalarShape } from '../json-values.ts'
import { MAX_BALLOT_JSON, MAX_CHOICES } from '../limits.ts'
import {
  type AnyAnswer,
  type AnyBallot,
  isListsAnswer,
  isNumbersAnswer,
  type ListsAnswer,
  type NumbersAnswer,
  type UnsignedAnyBallot,
} from './types.ts'

const listsOf = <T>(element: Shape<T>): Shape<readonly (readonly T[])[]> =>
  arrayShape(arrayShape(element, MAX_CHOICES, 1), MAX_CHOICES, 1)

/** Builds the shape of an answer of any type. */
function answerShapes(): Shape<AnyAnswer> {
  const lists: Shape<ListsAnswer> = objectShape({
    choices: listsOf(ciphertextShape),
    individualProofs: named('individual_proofs', listsOf(BRANCHES)),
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

/** Creates the form on first use, because most programs never read such ballots. */
function formOfAny(): BallotForm<AnyAnswer> {
  form ??= ballotForm(answerShapes())
  return form
}

export function anyBallotJson(ballot: AnyBallot): string {
  return formOfAny().write(ballot)
}

/** Parses a ballot from its canonical JSON. Its points and proofs are not verified. */
export function parseAnyBallot(json: string): Result<AnyBallot, Refusal<'ballot-malformed'>> {
  return formOfAny().parse(json)
}

export function anySignatureText(ballot: UnsignedAnyBallot): string {
  return formOfAny().signatureText(ballot)
}

/** Writes the JSON of a ballot without its signature. This is the text that the voter signs. */
export function unsignedAnyBallotJson(ballot: UnsignedAnyBallot): string {
  return formOfAny().unsigned.write(ballot)
}

/** Parses the canonical JSON of a ballot without its signature. Its points and proofs are not verified. */
export function parseUnsignedAnyBallot(json: string): Result<UnsignedAnyBallot, Refusal<'ballot-malformed'>> {
  return decodeJson(formOfAny().unsigned, json, MAX_BALLOT_JSON, 'ballot-malformed')
}

/**
 * Computes the 32 bytes that commit to a ballot before it is signed. The signature contains them as `hash`
 * (4.16).
 */
export function anyBallotCommitment(ballot: UnsignedAnyBallot): Uint8Array {
  return sha256(unsignedAnyBallotJson(ballot))
}
