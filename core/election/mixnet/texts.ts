/**
 * Writes Belenios' JSON of flat tallies, shuffles, decryptions and results in chunks of UTF-8. The bytes are
 * those of `shuffle.ts` and `formats/tally-json.ts`. Each text can be read any number of times.
 */
import { bigEndian, toHex, utf8 } from '../../base/bytes.ts'
import { splitBytes, sumOf } from '../../base/collections.ts'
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
  S_HAT,
  S_PRIME,
  SHUFFLE_WORDS,
  type ShuffleRow,
  splitShuffle,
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

const writePoint =
  (at: number): Write =>
  (record) =>
    `"${toHex(wordAt(record, at))}"`
const writeScalar =
  (at: number): Write =>
  (record) =>
    `"${bigEndian(wordAt(record, at))}"`
const writeCiphertext: Write = (record) =>
  `{"alpha":${writePoint(0)(record)},"beta":${writePoint(1)(record)}}`
const writeProof: Write = (record) =>
  `{"challenge":${writeScalar(CHALLENGE.at)(record)},"response":${writeScalar(RESPONSE.at)(record)}}`

export function tallyText(questions: Questions, tally: FlatTally): Iterable<Uint8Array> {
  return encodeText(writeTable(questions, tally, CIPHERTEXT_BYTES, writeCiphertext))
}

/** Writes a shuffle of `count` rows from its compact form. */
export function shuffleText(shuffle: StoredBytes, count: number): Iterable<Uint8Array> {
  const rows = splitShuffle(shuffle, count)
  const ciphertexts = rows.map(({ records }) =>
    writeList(records, SHUFFLE_WORDS * WORD_BYTES, writeCiphertext),
  )
  return encodeText([
    '{"ciphertexts":',
    writeArray(ciphertexts),
    ',"proofs":',
    writeArray(rows.map(writeShuffleProof)),
    '}',
  ])
}

function writeShuffleProof({ head, records }: ShuffleRow): Text {
  const writeColumn = (write: Write): Text => writeList(records, SHUFFLE_WORDS * WORD_BYTES, write)
  const t = (at: number): Text => writePoint(at)(head)
  const s = [5, 6, 7, 8].map((at) => writeScalar(at)(head))
  return writeArray([
    writeArray([t(0), t(1), t(2), writeArray([t(3), t(4)]), writeColumn(writePoint(T_HAT.at))]),
    writeArray([...s, writeColumn(writeScalar(S_HAT.at)), writeColumn(writeScalar(S_PRIME.at))]),
    writeColumn(writePoint(C.at)),
    writeColumn(writePoint(C_HAT.at)),
  ])
}

/** Writes a decryption from the compact form of `bytes.ts`. Only the lengths of the tally's rows are used. */
export function decryptionText(
  questions: Questions,
  tally: FlatTally,
  compact: StoredBytes,
): Iterable<Uint8Array> {
  const rows = inRowsOf(tally, compact, DECRYPTION_WORDS)
  const writeColumn = (write: Write): Text =>
    writeTable(questions, rows, DECRYPTION_WORDS * WORD_BYTES, write)
  return encodeText([
    '{"decryption_factors":',
    writeColumn(writePoint(FACTOR.at)),
    ',"decryption_proofs":',
    writeColumn(writeProof),
    '}',
  ])
}

export function resultText(questions: Questions, { counts, votes }: FlatResult): Iterable<Uint8Array> {
  const ballots = votes.length / sumOf(questions.filter(isNumbers), ({ answers }) => answers.length)
  const natural = naturalShape(MAX_TOTAL_WEIGHT)

  let end = 0
  const rows = questions.map((question, i) => {
    if (!isNumbers(question))
      return writeShortRow(
        question,
        counts[i]!.map((count) => natural.write(count)),
      )
    const { length } = question.answers
    end += ballots * length
    return writeList(votes.subarray(end - ballots * length, end), length, (vote) => `[${vote.join()}]`)
  })

  return encodeText(['{"result":', writeArray(rows), '}'])
}

function writeTable(questions: Questions, rows: readonly StoredBytes[], size: number, write: Write): Text {
  return writeArray(
    questions.map((question, i) => {
      const row = rows[i]!
      return isNumbers(question)
        ? writeList(row, size, write)
        : writeShortRow(question, writeElements(row.subarray(0, row.length), size, write))
    }),
  )
}

function writeShortRow(question: AnyQuestion, row: readonly string[]): Text {
  return writeArray(isLists(question) ? byList(question.answers, row).map(writeArray) : row)
}

/** Writes an array with an element for each record of `size` bytes. */
function writeList(records: StoredBytes, size: number, write: Write): Text {
  const chunks = chunksOf(records.length / size, WRITTEN_AT_ONCE)
  return writeArray(
    chunks.map(
      ([from, to]) =>
        () =>
          writeElements(records.subarray(from * size, to * size), size, write).join(),
    ),
  )
}

function writeElements(records: Uint8Array, size: number, write: Write): readonly string[] {
  return splitBytes(records, size).map(write)
}

function writeArray(parts: readonly Text[]): Text {
  return ['[', parts.map((part, i) => (i === 0 ? part : [',', part])), ']']
}

function encodeText(whole: Text): Iterable<Uint8Array> {
  function* encodePieces(text: Text): Generator<Uint8Array> {
    if (typeof text === 'object') for (const part of text) yield* encodePieces(part)
    else yield utf8(typeof text === 'string' ? text : text())
  }
  return { [Symbol.iterator]: () => encodePieces(whole) }
}
