/**
 * Parses Belenios' JSON of tallies, shuffles and decryptions to flat lists, as `texts.ts` writes it. Such a
 * text can have hundreds of megabytes, so it comes in chunks, and only one or two of them are held at a time.
 */
import { assert } from '../../base/assert.ts'
import { concat, concatAll } from '../../base/bytes.ts'
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { ciphertextShape } from '../formats/ballot-json.ts'
import {
  arrayShape,
  type JsonCursor,
  named,
  objectShape,
  type Shape,
  scanWhole,
  shapeOf,
} from '../formats/json.ts'
import { encodedPointShape, proofShape, scalarShape } from '../formats/json-values.ts'
import { rowShape } from '../formats/rows.ts'
import { tupleShape } from '../formats/tuples.ts'
import { MAX_QUESTIONS, MAX_ROLL_ENTRIES } from '../limits.ts'
import type { AnyQuestion } from '../question-types.ts'
import type { EncodedCiphertext, Proof } from '../types.ts'
import { AFTER, C, C_HAT, S_HAT, S_PRIME, SHUFFLE_WORDS, T_HAT } from './layout.ts'
import {
  chunkIn,
  computed,
  joined,
  type RecordField,
  type StoredBytes,
  scalarWords,
  setField,
  WORD_BYTES,
} from './record-list.ts'
import { countOf, type FlatTally, flatRow, hasValidPoints } from './rows.ts'
import { type WrittenProof, writtenProofShape } from './shuffle.ts'

type Questions = readonly AnyQuestion[]

/** A partial decryption, with a list of factors and a list of encoded proofs for each question. */
export interface ListedDecryption {
  readonly factors: readonly StoredBytes[]
  readonly proofs: readonly StoredBytes[]
}

/** A shuffle as its JSON lists it. The lengths of its lists have not been compared. */
export interface ListedShuffle {
  readonly ciphertexts: readonly StoredBytes[]
  readonly proofs: readonly ListedProof[]
}

type ListedProof = WrittenProof<StoredBytes, StoredBytes>

/** Parses a tally from canonical JSON and checks its points. */
export function parseLongTally(
  questions: Questions,
  json: Iterable<string>,
): Result<FlatTally, CodedError<'tally-malformed'>> {
  const rows = scanLong(tableShape(questions, CIPHERTEXTS), json, 'tally-malformed')
  const invalidRow = rows.ok ? rows.value.findIndex((row) => !hasValidPoints(row)) : -1
  return invalidRow < 0 ? rows : refuse('tally-malformed', `question ${invalidRow + 1} has an invalid point`)
}

/** Parses a partial decryption from canonical JSON. Checks neither its points nor its proofs. */
export function parseLongDecryption(
  questions: Questions,
  json: Iterable<string>,
): Result<ListedDecryption, CodedError<'decryption-malformed'>> {
  const shape = objectShape({
    factors: named('decryption_factors', tableShape(questions, POINTS)),
    proofs: named('decryption_proofs', tableShape(questions, PROOFS)),
  })
  return scanLong(shape, json, 'decryption-malformed')
}

/** Parses a shuffle from canonical JSON. Checks neither its points nor its proofs. */
export function parseLongShuffle(
  json: Iterable<string>,
): Result<ListedShuffle, CodedError<'shuffle-malformed'>> {
  const listShape = <T>(elements: Elements<T>): Shape<StoredBytes> =>
    flatShape(elements, (element) => arrayShape(element, MAX_ROLL_ENTRIES))
  const proof = writtenProofShape(listShape(POINTS), listShape(SCALARS))

  const shape = objectShape({
    ciphertexts: arrayShape(listShape(CIPHERTEXTS), MAX_QUESTIONS),
    proofs: arrayShape(proof, MAX_QUESTIONS),
  })
  return scanLong(shape, json, 'shuffle-malformed')
}

/** Returns the compact form of each row of a shuffle, if its lists are as long as the rows `before` it. */
export function compactRows(
  { ciphertexts, proofs }: ListedShuffle,
  before: readonly StoredBytes[],
): Result<readonly StoredBytes[], CodedError<'shuffle-malformed'>> {
  if (ciphertexts.length !== before.length || proofs.length !== before.length)
    return refuse(
      'shuffle-malformed',
      `${ciphertexts.length} rows and ${proofs.length} proofs for ${before.length} questions`,
    )

  const rows: StoredBytes[] = []
  for (const [i, after] of ciphertexts.entries()) {
    const row = compactRow(after, proofs[i]!, countOf(before[i]!))
    if (typeof row === 'string') return refuse('shuffle-malformed', `the shuffle of row ${i + 1}: ${row}`)
    rows.push(row)
  }
  return ok(rows)
}

function compactRow(after: StoredBytes, proof: ListedProof, count: number): StoredBytes | string {
  const [[t1, t2, t3, t4, tHats], [s1, s2, s3, s4, sHats, sPrimes], c, cHats] = proof
  const columns: readonly (readonly [RecordField, StoredBytes])[] = [
    [AFTER, after],
    [C, c],
    [C_HAT, cHats],
    [T_HAT, tHats],
    [S_HAT, sHats],
    [S_PRIME, sPrimes],
  ]

  if (countOf(after) !== count) return `${countOf(after)} ciphertexts for ${count}`
  if (columns.some(([{ words }, { length }]) => length !== count * words * WORD_BYTES))
    return `the proof is not one for ${count} ciphertexts`

  const records = computed(count, SHUFFLE_WORDS, (chunk) => {
    const chunkRecords = new Uint8Array((chunk[1] - chunk[0]) * SHUFFLE_WORDS * WORD_BYTES)
    for (const [field, list] of columns) setField(chunkRecords, field, chunkIn(list, chunk, field.words))
    return chunkRecords
  })
  return joined([concat(t1, t2, t3, ...t4, scalarWords([s1, s2, s3, s4])), records])
}

/** The JSON of a list's element, and the conversion of some elements to words. */
type Elements<T> = readonly [Shape<T>, (values: readonly T[]) => Uint8Array]

const POINTS: Elements<Uint8Array> = [encodedPointShape, concatAll]
const SCALARS: Elements<bigint> = [scalarShape, scalarWords]
const CIPHERTEXTS: Elements<EncodedCiphertext> = [ciphertextShape, flatRow]
const PROOFS: Elements<Proof> = [
  proofShape,
  (proofs) => scalarWords(proofs.flatMap(({ challenge, response }) => [challenge, response])),
]

/** Number of parsed elements that are converted to words together. */
const CONVERTED_AT_ONCE = 1024
/** Minimum number of characters ahead of the cursor at a list or element. The next one is much nearer. */
const AHEAD = 4096

/** A cursor whose `text` is a window of the whole text. */
interface LongCursor extends JsonCursor {
  text: string
  readonly rest: Iterator<string>
}

function scanLong<T, C extends string>(
  shape: Shape<T>,
  json: Iterable<string>,
  code: C,
): Result<T, CodedError<C>> {
  return scanWhole(shape, fillWindow({ text: '', at: 0, rest: json[Symbol.iterator]() }), code)
}

/** Moves the window on, until it has AHEAD characters left or holds the end of the text. */
function fillWindow(cursor: LongCursor): LongCursor {
  while (cursor.text.length - cursor.at < AHEAD) {
    const next = cursor.rest.next()
    if (next.done) break
    cursor.text = [cursor.text.slice(cursor.at), next.value].join('')
    cursor.at = 0
  }
  return cursor
}

function tableShape<T>(questions: Questions, elements: Elements<T>): Shape<readonly StoredBytes[]> {
  return tupleShape<readonly StoredBytes[]>(
    questions.map((question) => flatShape(elements, (element) => rowShape(question, element))),
  )
}

/** Builds a shape that reads a list as `listOf` describes it, but keeps only its words. It cannot write. */
function flatShape<T>(
  [shape, toWords]: Elements<T>,
  listOf: (element: Shape<number>) => Shape<readonly number[]>,
): Shape<StoredBytes> {
  const write = (): never => {
    assert(false, 'texts.ts writes flat lists')
  }

  return shapeOf({
    write,
    scan: (cursor) => {
      const [parts, values]: [Uint8Array[], T[]] = [[], []]
      const scan = (): number | undefined => {
        if (values.length === CONVERTED_AT_ONCE) parts.push(toWords(values.splice(0)))
        const value = shape.scan(fillWindow(cursor as LongCursor))
        return value === undefined ? undefined : values.push(value)
      }
      return (
        listOf(shapeOf({ scan, write })).scan(fillWindow(cursor as LongCursor)) &&
        joined([...parts, toWords(values)])
      )
    },
  })
}
