/** Reads the bytes of a partial decryption, whose form `proved-decryption.ts` defines. */
import { assert } from '../../base/assert.ts'
import { toHex } from '../../base/bytes.ts'
import type { Point } from '../../crypto/group.ts'
import { hashToScalar } from '../../crypto/hash.ts'
import { FACTOR_PROOF_BYTES } from '../limits.ts'
import { buildDecryptionPrefix } from '../tally/partial-decryption.ts'
import type { Election } from '../types.ts'
import { CHALLENGE, DECRYPTION_WORDS, FACTOR, RESPONSE } from './layout.ts'
import {
  chunkIn,
  columnOf,
  computed,
  fieldIn,
  type RecordField,
  type StoredBytes,
  scalarWords,
  setField,
  sliceOf,
  WORD_BYTES,
  wordAt,
} from './record-list.ts'

export type Decrypted = Pick<Election, 'fingerprint'>

export const PROVED_WORDS = 4
export const PROVED_FIELDS: Readonly<Record<'factor' | 'a' | 'b' | 'commitments' | 'response', RecordField>> =
  {
    factor: { at: 0, words: 1, of: PROVED_WORDS },
    a: { at: 1, words: 1, of: PROVED_WORDS },
    b: { at: 2, words: 1, of: PROVED_WORDS },
    commitments: { at: 1, words: 2, of: PROVED_WORDS },
    response: { at: 3, words: 1, of: PROVED_WORDS },
  }

/** Returns the size of a decryption of `count` ciphertexts, with its factor proof. */
export function provedDecryptionBytes(count: number): number {
  return count * PROVED_WORDS * WORD_BYTES + FACTOR_PROOF_BYTES
}

/** Converts a decryption to the compact form of `bytes.ts`, which has challenges and no factor proof. */
export function compactDecryption(election: Decrypted, X: Point, decryption: StoredBytes): StoredBytes {
  return computed(extractFactors(decryption).length / WORD_BYTES, DECRYPTION_WORDS, (chunk) => {
    const records = chunkIn(decryption, chunk, PROVED_WORDS)
    const compact = new Uint8Array((records.length / PROVED_WORDS) * DECRYPTION_WORDS)
    setField(compact, FACTOR, fieldIn(records, PROVED_FIELDS.factor))
    setField(compact, CHALLENGE, scalarWords(deriveChallenges(election, X, records)))
    setField(compact, RESPONSE, fieldIn(records, PROVED_FIELDS.response))
    return compact
  })
}

/** Copies the factors out of a chunk of a decryption. The chunk must have whole records only. */
export function factorsOfChunk(chunk: Uint8Array): Uint8Array {
  assert(chunk.length % (PROVED_WORDS * WORD_BYTES) === 0, 'a piece of a decryption has whole records')
  return fieldIn(chunk, PROVED_FIELDS.factor)
}

/** Returns the factors of `count` ciphertexts from this form, from the compact form, or from a bare list. */
export function factorsIn(decryption: StoredBytes, count: number): StoredBytes {
  if (decryption.length === count * WORD_BYTES) return decryption
  if (decryption.length === provedDecryptionBytes(count)) return extractFactors(decryption)
  assert(decryption.length === count * DECRYPTION_WORDS * WORD_BYTES, 'a decryption fits its tally')
  return columnOf(decryption, FACTOR)
}

export function extractFactors(decryption: StoredBytes): StoredBytes {
  return columnOf(sliceOf(decryption, 0, decryption.length - FACTOR_PROOF_BYTES), PROVED_FIELDS.factor)
}

export function deriveChallenges(election: Decrypted, X: Point, records: Uint8Array): readonly bigint[] {
  const prefix = buildDecryptionPrefix(election, X)
  const formatField = (i: number, { at }: RecordField): string =>
    toHex(wordAt(records, i * PROVED_WORDS + at))
  return Array.from({ length: records.length / (PROVED_WORDS * WORD_BYTES) }, (_, i) =>
    hashToScalar(`${prefix}${formatField(i, PROVED_FIELDS.a)},${formatField(i, PROVED_FIELDS.b)}`),
  )
}
