/**
 * Writes Belenios' JSON of flat tallies, shuffles, decryptions and results in chunks of UTF-8. The bytes are
 * those of `shuffle.ts` and `formats/tally-json.ts`. Each text can be read any number of times.
 */
import { bigEndian, toHex, utf8 } from '../../base/index.ts'
import { naturalShape } from '../formats/json-values.ts'
import { byList } from '../formats/rows.ts'
import { MAX_TOTAL_WEIGHT } from '../limits.ts'
import { type AnyQuestion, isLists, isNumbers } from '../question-types.ts'
import {
  C,
  C_HAT,
  CHALLENGE,
  DECRYPTION_WORDS,
  FACTOR,
  RESPONSE,
  rowsIn,
  S_HAT,
  S_PRIME,
  SHUFFLE_WORDS,
  type ShuffleRow,
  T_HAT,
} from './layout.ts'
import type { FlatResult } from './plaintexts.ts'
import { CIPHERTEXT_BYTES, chunksOf, type StoredBytes, WORD_BYTES, wordAt } from './record-list.ts'
import { type FlatTally, inRowsOf } from './rows.ts'

type Questions = readonly AnyQuestion[]
/** A text, a function that computes it when it is needed, or a sequence of texts. */
type Text = string | (() => string) | readonly Text[]
type Write = (record: Uint8Array) => string

/** Number of elements in one chunk of text, which then has at most 100 kB. */
const WRITTEN_AT_ONCE = 512

const point =
  (at: number): Write =>
  (record) =>
    `"${toHex(wordAt(record, at))}"`
const scalar =
  (at: number): Write =>
  (record) =>
    `"${bigEndian(wordAt(record, at))}"`
const ciphertext: Write = (record) => `{"alpha":${point(0)(record)},"beta":${point(1)(record)}}`
const proof: Write = (record) =>
  `{"challenge":${scalar(CHALLENGE.at)(record)},"response":${scalar(RESPONSE.at)(record)}}`

export function tallyText(questions: Questions, tally: FlatTally): Iterable<Uint8Array> {
  return bytesOf(table(questions, tally, CIPHERTEXT_BYTES, ciphertext))
}

/** Writes a shuffle of `count` rows from its compact form. */
export function shuffleText(shuffle: StoredBytes, count: number): Iterable<Uint8Array> {
  const rows = rowsIn(shuffle, count)
  const ciphertexts = rows.map(({ records }) => list(records, SHUFFLE_WORDS * WORD_BYTES, ciphertext))
  return bytesOf(['{"ciphertexts":', array(ciphertexts), ',"proofs":', array(rows.map(shuffleProof)), '}'])
}

function shuffleProof({ head, records }: ShuffleRow): Text {
  const all = (write: Write): Text => list(records, SHUFFLE_WORDS * WORD_BYTES, write)
  const t = (at: number): Text => point(at)(head)
  const s = [5, 6, 7, 8].map((at) => scalar(at)(head))
  return array([
    array([t(0), t(1), t(2), array([t(3), t(4)]), all(point(T_HAT.at))]),
    array([...s, all(scalar(S_HAT.at)), all(scalar(S_PRIME.at))]),
    all(point(C.at)),
    all(point(C_HAT.at)),
  ])
}

/** Writes a decryption from the compact form of `bytes.ts`. Only the lengths of the tally's rows are used. */
export function decryptionText(
  questions: Questions,
  tally: FlatTally,
  compact: StoredBytes,
): Iterable<Uint8Array> {
  const rows = inRowsOf(tally, compact, DECRYPTION_WORDS)
  const all = (write: Write): Text => table(questions, rows, DECRYPTION_WORDS * WORD_BYTES, write)
  return bytesOf(['{"decryption_factors":', all(point(FACTOR.at)), ',"decryption_proofs":', all(proof), '}'])
}

export function resultText(questions: Questions, { counts, votes }: FlatResult): Iterable<Uint8Array> {
  const ballots =
    votes.length / questions.filter(isNumbers).reduce((sum, { answers }) => sum + answers.length, 0)
  const natural = naturalShape(MAX_TOTAL_WEIGHT)
  let end = 0
  const rows = questions.map((question, i) => {
    if (!isNumbers(question))
      return shortRow(
        question,
        counts[i]!.map((count) => natural.write(count)),
      )
    const { length } = question.answers
    end += ballots * length
    return list(votes.subarray(end - ballots * length, end), length, (vote) => `[${vote.join()}]`)
  })
  return bytesOf(['{"result":', array(rows), '}'])
}

function table(questions: Questions, rows: readonly StoredBytes[], size: number, write: Write): Text {
  return array(
    questions.map((question, i) => {
      const row = rows[i]!
      return isNumbers(question)
        ? list(row, size, write)
        : shortRow(question, elements(row.subarray(0, row.length), size, write))
    }),
  )
}

function shortRow(question: AnyQuestion, row: readonly string[]): Text {
  return array(isLists(question) ? byList(question.answers, row).map(array) : row)
}

/** Writes an array with an element for each record of `size` bytes. */
function list(records: StoredBytes, size: number, write: Write): Text {
  const chunks = chunksOf(records.length / size, WRITTEN_AT_ONCE)
  return array(
    chunks.map(
      ([from, to]) =>
        () =>
          elements(records.subarray(from * size, to * size), size, write).join(),
    ),
  )
}

function elements(records: Uint8Array, size: number, write: Write): readonly string[] {
  return Array.from({ length: records.length / size }, (_, i) =>
    write(records.subarray(i * size, (i + 1) * size)),
  )
}

function array(parts: readonly Text[]): Text {
  return ['[', parts.map((part, i) => (i === 0 ? part : [',', part])), ']']
}

function bytesOf(whole: Text): Iterable<Uint8Array> {
  function* pieces(text: Text): Generator<Uint8Array> {
    if (typeof text === 'object') for (const part of text) yield* pieces(part)
    else yield utf8(typeof text === 'string' ? text : text())
  }
  return { [Symbol.iterator]: () => pieces(whole) }
}
