/**
 * Defines shuffles and their JSON (specification 4.19). In a shuffle, a trustee re-encrypts the ciphertexts
 * of a question and puts them into a secret order.
 *
 * The proof is by Terelius and Wikstrom ("Proofs of Restricted Shuffles", 2010), as specified in CHVote 1.3.2
 * (Haenni, Koenig, Locher, Dubuis) and repeated in section 6. This folder uses CHVote's variable names:
 * - e and e' are the ciphertexts before and after the shuffle.
 * - c and c^ ("c hat") are commitments to the order.
 * - The t values are the proof's commitments, and the s values are its responses.
 */
import type { CodedError, Result } from '../../base/result.ts'
import { ciphertextShape } from '../formats/ballot-json.ts'
import { arrayShape, decodeJson, mappedShape, objectShape, pairShape, type Shape } from '../formats/json.ts'
import { encodedPointShape, scalarShape } from '../formats/json-values.ts'
import { tupleShape } from '../formats/tuples.ts'
import { MAX_ARCHIVE_TEXT_BYTES, MAX_QUESTIONS, MAX_ROLL_ENTRIES } from '../limits.ts'
import type { EncodedCiphertext } from '../types.ts'

/**
 * The shuffle proof for the ciphertexts of one question. Its points are still encoded and have not been
 * validated. Each array has one element per ciphertext.
 */
export interface ShuffleProof {
  readonly t1: Uint8Array
  readonly t2: Uint8Array
  readonly t3: Uint8Array
  readonly t41: Uint8Array
  readonly t42: Uint8Array
  readonly tHats: readonly Uint8Array[]
  readonly s1: bigint
  readonly s2: bigint
  readonly s3: bigint
  readonly s4: bigint
  readonly sHats: readonly bigint[]
  readonly sPrimes: readonly bigint[]
  readonly c: readonly Uint8Array[]
  readonly cHats: readonly Uint8Array[]
}

/** A shuffle. For each `NonHomomorphic` question, it has one row of ciphertexts and one proof. */
export interface Shuffle {
  readonly ciphertexts: readonly (readonly EncodedCiphertext[])[]
  readonly proofs: readonly ShuffleProof[]
}

type Commitments<P> = readonly [Uint8Array, Uint8Array, Uint8Array, readonly [Uint8Array, Uint8Array], P]
type Responses<S> = readonly [bigint, bigint, bigint, bigint, S, S]
/** A proof as its JSON has it, with lists of points of type `P` and lists of scalars of type `S`. */
export type WrittenProof<P, S> = readonly [t: Commitments<P>, s: Responses<S>, c: P, cHats: P]

const rowShape = <T>(element: Shape<T>): Shape<readonly T[]> => arrayShape(element, MAX_ROLL_ENTRIES)

/** Returns the shape of a written proof, given the shapes of its lists. */
export function writtenProofShape<P, S>(points: Shape<P>, scalars: Shape<S>): Shape<WrittenProof<P, S>> {
  const [point, scalar] = [encodedPointShape, scalarShape]
  return tupleShape<WrittenProof<P, S>>([
    tupleShape<Commitments<P>>([point, point, point, pairShape(point, point), points]),
    tupleShape<Responses<S>>([scalar, scalar, scalar, scalar, scalars, scalars]),
    points,
    points,
  ])
}

function proofShape(): Shape<ShuffleProof> {
  return mappedShape(
    writtenProofShape(rowShape(encodedPointShape), rowShape(scalarShape)),
    'the proof of a shuffle',
    ([[t1, t2, t3, [t41, t42], tHats], [s1, s2, s3, s4, sHats, sPrimes], c, cHats]) => {
      return { t1, t2, t3, t41, t42, tHats, s1, s2, s3, s4, sHats, sPrimes, c, cHats }
    },
    ({ t1, t2, t3, t41, t42, tHats, s1, s2, s3, s4, sHats, sPrimes, c, cHats }) =>
      [[t1, t2, t3, [t41, t42], tHats], [s1, s2, s3, s4, sHats, sPrimes], c, cHats] as const,
  )
}

function shuffleShape(): Shape<Shuffle> {
  return objectShape({
    ciphertexts: arrayShape(rowShape(ciphertextShape), MAX_QUESTIONS),
    proofs: arrayShape(proofShape(), MAX_QUESTIONS),
  })
}

export function shuffleJson(shuffle: Shuffle): string {
  return shuffleShape().write(shuffle)
}

/** Parses a shuffle from canonical JSON. Checks neither its points nor its proofs. */
export function parseShuffle(json: string): Result<Shuffle, CodedError<'shuffle-malformed'>> {
  return decodeJson(shuffleShape(), json, MAX_ARCHIVE_TEXT_BYTES, 'shuffle-malformed')
}
