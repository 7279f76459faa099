/**
 * Reads and writes the JSON of tallies, decryptions and results, for questions of any type (specification
 * 4.18 to 4.21).
 */
import { type CodedError, ok, type Result } from '../../base/result.ts'
import { MAX_ARCHIVE_TEXT_BYTES, MAX_TOTAL_WEIGHT } from '../limits.ts'
import { encodeRow } from '../numbers/tally.ts'
import { type AnyQuestion, isNumbers } from '../question-types.ts'
import type { EncodedCiphertext, EncryptedTally, PartialDecryption } from '../types.ts'
import { ciphertextShape } from './ballot-json.ts'
import { arrayShape, decodeJson, integerShape, named, objectShape, type Shape } from './json.ts'
import { encodedPointShape, naturalShape, proofShape } from './json-values.ts'
import { rowsShape } from './rows.ts'

type Questions = readonly AnyQuestion[]
type Rows<T> = readonly (readonly T[])[]

/** The plaintext of one ciphertext: either the vote count for a choice, or one voter's ranks or grades. */
export type DecryptedValue = bigint | readonly number[]

/**
 * A result, with a row for each question. Rankings and grades are in the order of the last shuffle, so they
 * cannot be linked to voters.
 */
export type AnyResult = Rows<DecryptedValue>

const tallyShape = (questions: Questions): Shape<Rows<EncodedCiphertext>> =>
  rowsShape(questions, () => ciphertextShape)

export function anyTallyJson(questions: Questions, { ciphertexts }: EncryptedTally): string {
  return tallyShape(questions).write(ciphertexts.map(encodeRow))
}

const decryptionShape = (questions: Questions): Shape<PartialDecryption> =>
  objectShape({
    factors: named(
      'decryption_factors',
      rowsShape(questions, () => encodedPointShape),
    ),
    proofs: named(
      'decryption_proofs',
      rowsShape(questions, () => proofShape),
    ),
  })

export function anyDecryptionJson(questions: Questions, decryption: PartialDecryption): string {
  return decryptionShape(questions).write(decryption)
}

const resultShape = (questions: Questions): Shape<{ readonly result: AnyResult }> =>
  objectShape({
    result: rowsShape<DecryptedValue>(questions, (question) => {
      if (!isNumbers(question)) return naturalShape(MAX_TOTAL_WEIGHT)
      const { length } = question.answers
      return arrayShape(integerShape(0, 255), length, length)
    }),
  })

export function anyResultJson(questions: Questions, result: AnyResult): string {
  return resultShape(questions).write({ result })
}

export function parseAnyResult(
  questions: Questions,
  json: string,
): Result<AnyResult, CodedError<'result-malformed'>> {
  const result = decodeJson(resultShape(questions), json, MAX_ARCHIVE_TEXT_BYTES, 'result-malformed')
  return result.ok ? ok(result.value.result) : result
}
