/**
 * Stores the ciphertexts of ranking and grading questions (`NonHomomorphic` in Belenios). These ciphertexts
 * are not added up. The ledger keeps them until the election closes, and then the trustees shuffle them
 * (mixing.ts). The election's record has only their hashes, because the ciphertexts can take megabytes.
 */
import { assert } from '../../base/assert.ts'
import { concatAll } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'
import { anyTallyJson } from '../../election/formats/tally-json.ts'
import { CIPHERTEXT_BYTES } from '../../election/mixnet/record-list.ts'
import { flatRow, sortRow, splitRow } from '../../election/mixnet/rows.ts'
import type { Shuffle } from '../../election/mixnet/shuffle.ts'
import { findQuestionShuffleError } from '../../election/mixnet/verify-shuffle.ts'
import { replaceNumbersRows } from '../../election/numbers/tally.ts'
import {
  type AnyBallot,
  type AnyElection,
  type AnyQuestion,
  isNumbers,
  isNumbersAnswer,
} from '../../election/question-types.ts'
import type { EncryptedTally } from '../../election/types.ts'
import { MAX_MIXED, MAX_REVIEWED, MAX_REVIEWED_BY_ALL } from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { countMixnetQuestions } from '../record/preconditions.ts'
import { allTrustees } from '../record/trustees.ts'
import { iterateVoterCiphertexts, withVoterCiphertexts } from '../state/cast-numbers.ts'
import { type ElectionState, isVoterLeftOut, type Mixnet } from '../state/election-state.ts'
import { type ChangeLog, encodeCiphertextsDbKey, packVoterCiphertexts } from '../state/image.ts'
import { withListValues } from '../trees/list-tree.ts'
import type { ElectionRecord } from '../types.ts'

/** A row for each ranking or grading question, with alpha and beta of each ciphertext. */
export type FlatRows = readonly Uint8Array[]

export function flatRows(rows: Mixnet['rows'] | FlatRows): FlatRows {
  return rows.map((row) => (row instanceof Uint8Array ? row : flatRow(row)))
}

/** Reverses {@link flatRows}. */
export function splitRowsIntoCiphertexts(rows: FlatRows): Mixnet['rows'] {
  return rows.map(splitRow)
}

/** Returns the largest roll of an election with rankings or grades. All its voters can vote. */
export function maxMixedVoters(record: Pick<ElectionRecord, 'draft' | 'safeguards'>): number {
  const { draft } = record
  const reviewed = Math.min(MAX_REVIEWED, MAX_REVIEWED_BY_ALL / allTrustees(draft).length)
  return Math.floor((applies('largeCounts', record) ? reviewed : MAX_MIXED) / countMixnetQuestions(draft))
}

/**
 * Stores the encrypted rankings and grades from a block's ballots, before these join the board.
 * They replace those from the voter's previous ballot.
 */
export function storeVoterMixnetCiphertexts(
  election: ElectionState,
  cast: readonly { readonly rollIndex: number; readonly ballot: AnyBallot }[],
  log: ChangeLog,
): ElectionState {
  if (election.record.mixing === undefined) return election

  const added: (readonly [number, Uint8Array])[] = []
  for (const { rollIndex, ballot } of cast) {
    const bytes = concatAll(
      ballot.answers.flatMap((answer) =>
        isNumbersAnswer(answer) ? [answer.choices.alpha, answer.choices.beta] : [],
      ),
    )
    added.push([rollIndex, bytes])
  }

  log.put(encodeCiphertextsDbKey(election.index, election.ballots.length), packVoterCiphertexts(added))
  const sorted = added.toSorted(([a], [b]) => a - b)
  const hashes = { indexes: sorted.map(([index]) => index), values: sorted.map(([, bytes]) => sha256(bytes)) }
  const numbers = withVoterCiphertexts(election.numbers, added)
  return { ...election, numbers, numbersHashes: withListValues(election.numbersHashes, hashes) }
}

/**
 * Returns the encrypted rankings and grades of all ballots that count: a row for each question, sorted as
 * Belenios requires.
 */
export function collectSortedCiphertexts(election: ElectionState): Mixnet['rows'] {
  return splitRowsIntoCiphertexts(collectRollOrderedCiphertexts(election).map(sortRow))
}

/** Returns the ciphertexts of {@link collectSortedCiphertexts} in the order of the roll. */
export function collectRollOrderedCiphertexts(election: ElectionState): FlatRows {
  const { draft, voted } = election.record
  const rows = Array.from(
    { length: countMixnetQuestions(draft) },
    () => new Uint8Array(voted * CIPHERTEXT_BYTES),
  )
  let count = 0
  for (const [rollIndex, bytes] of iterateVoterCiphertexts(election.numbers)) {
    if (isVoterLeftOut(election, rollIndex)) continue
    assert(count < voted, 'only ballots that count have numbers')
    for (const [i, row] of rows.entries())
      row.set(bytes.subarray(i * CIPHERTEXT_BYTES, (i + 1) * CIPHERTEXT_BYTES), count * CIPHERTEXT_BYTES)
    count += 1
  }
  assert(count === voted, 'every ballot that counts has its numbers')
  return rows
}

/**
 * Inserts `rows` into the tally, one for each ranking or grading question. The `tally` argument has empty
 * rows for these questions.
 */
export function insertMixedRows(
  questions: readonly AnyQuestion[],
  tally: EncryptedTally,
  rows: Mixnet['rows'],
): EncryptedTally {
  let next = 0
  const rowsByQuestion = questions.map((question) => (isNumbers(question) ? rows[next++]! : []))
  const mixed = replaceNumbersRows(tally, questions, rowsByQuestion)
  assert(mixed !== undefined, 'the ciphertexts of verified ballots and shuffles are valid')
  return mixed
}

/** Returns the tally's JSON as it is when the election closes, before any shuffle. */
export function formatUnshuffledTally(election: ElectionState): string {
  const { record, tally, mixnet } = election
  assert(tally !== undefined, 'an open election has a tally')
  const { questions } = record.draft
  const isMixed = record.mixing !== undefined
  return anyTallyJson(
    questions,
    isMixed ? insertMixedRows(questions, tally, mixnet?.rows ?? collectSortedCiphertexts(election)) : tally,
  )
}

/**
 * Returns the ciphertexts of the last shuffle, or the ballots' own ciphertexts if there is no shuffle yet.
 */
export function lastShuffledCiphertextsOf({ rows, shuffles }: Mixnet): Mixnet['rows'] {
  return shuffles.at(-1)?.ciphertexts ?? rows
}

/** Verifies the proofs of a shuffle that has as many rows as `before`. */
export function isShuffleOf(
  election: AnyElection,
  before: Mixnet['rows'],
  { ciphertexts, proofs }: Shuffle,
): boolean {
  return before.every(
    (row, i) => findQuestionShuffleError(election, row, ciphertexts[i]!, proofs[i]!) === undefined,
  )
}
