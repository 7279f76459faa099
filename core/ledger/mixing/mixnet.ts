/**
 * Stores the ciphertexts of ranking and grading questions (`NonHomomorphic` in Belenios). These ciphertexts
 * are not added up. The ledger keeps them until the election closes, and then the trustees shuffle them
 * (mixing.ts). The election's record has only their hashes, because the ciphertexts can take megabytes.
 */
import { assert, concatAll } from '../../base/index.ts'
import { POINT_BYTES, sha256 } from '../../crypto/index.ts'
import {
  type AnyBallot,
  type AnyQuestion,
  type EncryptedTally,
  isNumbers,
  isNumbersAnswer,
} from '../../election/index.ts'
import { anyTallyJson, sortedRow, withNumbers } from '../../election/internal.ts'
import { type ElectionState, isStruckOff, type Mixnet } from '../state/election-state.ts'
import { type ChangeLog, numbersKey } from '../state/image.ts'
import { withValues } from '../state/list-tree.ts'
import type { ElectionDraft } from '../types.ts'

const CIPHERTEXT_BYTES: number = 2 * POINT_BYTES

/** Counts the ranking and grading questions. */
export function mixedQuestions({ questions }: Pick<ElectionDraft, 'questions'>): number {
  return questions.filter(isNumbers).length
}

/**
 * Stores the encrypted rankings and grades from a block's ballots, keyed by each voter's index on the roll.
 * They replace those from the voter's previous ballot.
 */
export function withBallotNumbers(
  election: ElectionState,
  cast: ReadonlyMap<number, { readonly ballot: AnyBallot }>,
  log: ChangeLog,
): ElectionState {
  if (election.record.mixing === undefined) return election
  // Copy the map only once per block. Copying it for each ballot would take half a minute for 10,000 ballots.
  const numbers = new Map(election.numbers)
  const hashes: (readonly [number, Uint8Array])[] = []
  for (const [place, { ballot }] of cast) {
    const bytes = concatAll(
      ballot.answers.flatMap((answer) =>
        isNumbersAnswer(answer) ? [answer.choices.alpha, answer.choices.beta] : [],
      ),
    )
    log.put(numbersKey(election.index, place), bytes)
    numbers.set(place, bytes)
    hashes.push([place, sha256(bytes)])
  }
  hashes.sort(([a], [b]) => a - b)
  return { ...election, numbers, numbersHashes: withValues(election.numbersHashes, hashes) }
}

/**
 * Returns the encrypted rankings and grades of all ballots that count: a row for each question, sorted as
 * Belenios requires.
 */
export function castRows(election: ElectionState): Mixnet['rows'] {
  const { numbers, record } = election
  const cast = [...numbers].flatMap(([place, bytes]) => (isStruckOff(election, place) ? [] : [bytes]))
  assert(cast.length === record.voted, 'every ballot that counts has its numbers')
  return Array.from({ length: mixedQuestions(record.draft) }, (_, row) => {
    const ciphertexts = cast.map((bytes) => {
      const ciphertext = bytes.subarray(row * CIPHERTEXT_BYTES, (row + 1) * CIPHERTEXT_BYTES)
      return { alpha: ciphertext.subarray(0, POINT_BYTES), beta: ciphertext.subarray(POINT_BYTES) }
    })
    return sortedRow(ciphertexts)
  })
}

/**
 * Inserts `rows` into the tally, one for each ranking or grading question. The `tally` argument has empty
 * rows for these questions.
 */
export function mixedTally(
  questions: readonly AnyQuestion[],
  tally: EncryptedTally,
  rows: Mixnet['rows'],
): EncryptedTally {
  let next = 0
  const all = questions.map((question) => (isNumbers(question) ? rows[next++]! : []))
  const mixed = withNumbers(tally, questions, all)
  assert(mixed !== undefined, 'the ciphertexts of verified ballots and shuffles are valid')
  return mixed
}

/** Returns the tally's JSON as it is when the election closes, before any shuffle. */
export function castTallyJson(election: ElectionState): string {
  const { record, tally, mixnet } = election
  assert(tally !== undefined, 'an open election has a tally')
  const { questions } = record.draft
  const isMixed = record.mixing !== undefined
  return anyTallyJson(
    questions,
    isMixed ? mixedTally(questions, tally, mixnet?.rows ?? castRows(election)) : tally,
  )
}

/**
 * Returns the ciphertexts of the last shuffle, or the ballots' own ciphertexts if there is no shuffle yet.
 */
export function presentRows({ rows, shuffles }: Mixnet): Mixnet['rows'] {
  return shuffles.at(-1)?.ciphertexts ?? rows
}
