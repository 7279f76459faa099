/** Finds the fields in the compact forms of shuffles and decryptions (`bytes.ts`), without decoding them. */
import {
  columnOf,
  equalParts,
  type RecordField,
  type StoredBytes,
  sliceOf,
  WORD_BYTES,
} from './record-list.ts'

/** Number of words at the start of a shuffle's row: five commitments, then four responses. */
export const HEAD_WORDS = 9
export const HEAD_POINTS = 5

/** Number of words for each ciphertext of a shuffle, and their fields. */
export const SHUFFLE_WORDS = 7
export const AFTER: RecordField = shuffleField(0, 2)
export const AFTER_ALPHA: RecordField = shuffleField(0)
export const AFTER_BETA: RecordField = shuffleField(1)
export const C: RecordField = shuffleField(2)
export const C_HAT: RecordField = shuffleField(3)
export const T_HAT: RecordField = shuffleField(4)
export const S_HAT: RecordField = shuffleField(5)
export const S_PRIME: RecordField = shuffleField(6)

/* @__NO_SIDE_EFFECTS__ */
function shuffleField(at: number, words = 1): RecordField {
  return { at, words, of: SHUFFLE_WORDS }
}

/** Number of words for each ciphertext of a decryption, and their fields. */
export const DECRYPTION_WORDS = 3
export const FACTOR: RecordField = { at: 0, words: 1, of: DECRYPTION_WORDS }
export const CHALLENGE: RecordField = { at: 1, words: 1, of: DECRYPTION_WORDS }
export const RESPONSE: RecordField = { at: 2, words: 1, of: DECRYPTION_WORDS }

/** The shuffle of one question. */
export interface ShuffleRow {
  readonly head: Uint8Array
  readonly records: StoredBytes
}

/** Splits a shuffle into its `count` rows, which have equal lengths. */
export function splitShuffle(shuffle: StoredBytes, count: number): readonly ShuffleRow[] {
  const headBytes = HEAD_WORDS * WORD_BYTES
  return equalParts(shuffle, count).map((row) => ({
    head: row.subarray(0, headBytes),
    records: sliceOf(row, headBytes, row.length - headBytes),
  }))
}

/** Returns the flat rows of ciphertexts after a shuffle of `count` rows. */
export function shuffledRows(shuffle: StoredBytes, count: number): readonly StoredBytes[] {
  return splitShuffle(shuffle, count).map(({ records }) => columnOf(records, AFTER))
}
