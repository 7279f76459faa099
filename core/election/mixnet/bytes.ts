/**
 * Encodes and decodes the compact binary forms of shuffles, and of decryptions with any number of
 * ciphertexts. Points and scalars take 32 bytes each and follow one another without length fields, so the
 * decoder must be told how many ciphertexts there are. Scalars must be reduced modulo the group order, so
 * each value has only one encoding.
 *
 *     shuffle     for each row: t1 t2 t3 t41 t42 s1 s2 s3 s4,
 *                 then for each ciphertext: alpha beta c c^ t^ s^ s'
 *     decryption  for each ciphertext: factor challenge response
 */
import { bigEndian, concatAll, toBigEndian } from '../../base/bytes.ts'
import { splitBytes, sumOf } from '../../base/collections.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { ORDER } from '../../crypto/group.ts'
import type { EncodedCiphertext, PartialDecryption } from '../types.ts'
import { DECRYPTION_WORDS, HEAD_WORDS, SHUFFLE_WORDS } from './layout.ts'
import { areReduced, WORD_BYTES } from './record-list.ts'
import type { Shuffle, ShuffleProof } from './shuffle.ts'

/** Returns the size of a shuffle of `rows` rows with `count` ciphertexts each. */
export function shuffleBytes(rows: number, count: number): number {
  return WORD_BYTES * rows * (HEAD_WORDS + SHUFFLE_WORDS * count)
}

export function encodeShuffle({ ciphertexts, proofs }: Shuffle): Uint8Array {
  const words = ciphertexts.flatMap((row, i) => {
    const { t1, t2, t3, t41, t42, s1, s2, s3, s4, c, cHats, tHats, sHats, sPrimes } = proofs[i]!
    return [
      t1,
      t2,
      t3,
      t41,
      t42,
      ...[s1, s2, s3, s4].map(encodeScalar),
      ...row.flatMap(({ alpha, beta }, k) => [
        alpha,
        beta,
        c[k]!,
        cHats[k]!,
        tHats[k]!,
        ...[sHats[k]!, sPrimes[k]!].map(encodeScalar),
      ]),
    ]
  })
  return concatAll(words)
}

/**
 * Decodes a shuffle of `rows` rows with `count` ciphertexts each. Checks neither its points nor its proofs.
 */
export function decodeShuffle(
  bytes: Uint8Array,
  rows: number,
  count: number,
): Result<Shuffle, CodedError<'shuffle-malformed'>> {
  const expected = shuffleBytes(rows, count)
  if (bytes.length !== expected)
    return refuse('shuffle-malformed', `${bytes.length} bytes, and the ciphertexts need ${expected}`)

  const nextWord = createWordReader(bytes)
  const nextScalar = (): bigint => bigEndian(nextWord())
  const ciphertexts: (readonly EncodedCiphertext[])[] = []
  const proofs: ShuffleProof[] = []
  for (let row = 0; row < rows; row++) {
    const [t1, t2, t3, t41, t42] = [nextWord(), nextWord(), nextWord(), nextWord(), nextWord()]
    const [s1, s2, s3, s4] = [nextScalar(), nextScalar(), nextScalar(), nextScalar()]

    const after: EncodedCiphertext[] = []
    const [c, cHats, tHats]: [Uint8Array[], Uint8Array[], Uint8Array[]] = [[], [], []]
    const [sHats, sPrimes]: [bigint[], bigint[]] = [[], []]
    for (let i = 0; i < count; i++) {
      after.push({ alpha: nextWord(), beta: nextWord() })
      for (const points of [c, cHats, tHats]) points.push(nextWord())
      for (const scalars of [sHats, sPrimes]) scalars.push(nextScalar())
    }

    if (!areReduced([s1, s2, s3, s4, ...sHats, ...sPrimes])) return UNREDUCED
    ciphertexts.push(after)
    proofs.push({ t1, t2, t3, t41, t42, s1, s2, s3, s4, c, cHats, tHats, sHats, sPrimes })
  }
  return ok({ ciphertexts, proofs })
}

const UNREDUCED = refuse('shuffle-malformed', 'a scalar is not reduced modulo the order')

/** Returns the size of a decryption of `count` ciphertexts. */
export function decryptionBytes(count: number): number {
  return WORD_BYTES * DECRYPTION_WORDS * count
}

export function encodeLongDecryption({ factors, proofs }: PartialDecryption): Uint8Array {
  const flatProofs = proofs.flat()
  return concatAll(
    factors
      .flat()
      .flatMap((factor, i) => [
        factor,
        encodeScalar(flatProofs[i]!.challenge),
        encodeScalar(flatProofs[i]!.response),
      ]),
  )
}

/** Decodes a decryption whose rows have these lengths. Checks neither its points nor its proofs. */
export function decodeLongDecryption(
  bytes: Uint8Array,
  lengths: readonly number[],
): Result<PartialDecryption, CodedError<'decryption-malformed'>> {
  const expected = decryptionBytes(sumOf(lengths))
  if (bytes.length !== expected)
    return refuse('decryption-malformed', `${bytes.length} bytes, and the ciphertexts need ${expected}`)

  const nextWord = createWordReader(bytes)
  const rows = lengths.map((length) =>
    Array.from({ length }, () => {
      const factor = nextWord()
      return { factor, proof: { challenge: bigEndian(nextWord()), response: bigEndian(nextWord()) } }
    }),
  )

  return rows.flat().every(({ proof }) => proof.challenge < ORDER && proof.response < ORDER)
    ? ok({
        factors: rows.map((row) => row.map(({ factor }) => factor)),
        proofs: rows.map((row) => row.map(({ proof }) => proof)),
      })
    : refuse('decryption-malformed', 'a scalar is not reduced modulo the order')
}

function encodeScalar(scalar: bigint): Uint8Array {
  return toBigEndian(scalar, WORD_BYTES)
}

/** Returns a function that reads the next word each time. */
function createWordReader(bytes: Uint8Array): () => Uint8Array {
  const words = splitBytes(bytes, WORD_BYTES).values()
  return () => words.next().value!
}
