/**
 * Computes what a validator states in a finding (review.ts). `reviewInput` and `reviewJob` gather the input,
 * `run-review.ts` does the slow work on another thread, and `reviewedBy` reads its answer.
 */

import { assert } from '../../base/assert.ts'
import { bigEndian } from '../../base/bytes.ts'
import { present } from '../../base/present.ts'
import { unwrap } from '../../base/result.ts'
import { FACTOR_PROOF_BYTES } from '../../election/limits.ts'
import { factorsOfChunk } from '../../election/mixnet/decryption-form.ts'
import { shuffledRows } from '../../election/mixnet/layout.ts'
import { type StoredBytes, wholeOf } from '../../election/mixnet/record-list.ts'
import { MAX_MIXING_PART_BYTES } from '../limits.ts'
import { outcomeCodec } from '../record/review-ssz.ts'
import { requireElectionLists, type State } from '../state/state.ts'
import type { Ceremony, ElectionRecord, ReviewedWork, WorkOutcome } from '../types.ts'
import { collectRollOrderedCiphertexts, type FlatRows } from './mixnet.ts'

/** Returns the content of the final `mixingPiece` with this id. */
export type LoadPiece = (id: Uint8Array) => Promise<Uint8Array>

export interface ReviewJob {
  readonly kind: 'review'
  /** The election's JSON. */
  readonly election: string
  readonly record: Pick<ElectionRecord, 'draft' | 'decryptions' | 'votedWeight'>
  readonly ceremony: Ceremony
  /** The encoded sums of the questions that are not mixed. */
  readonly tally: Uint8Array
  readonly work: ReviewedWork
  /** The ciphertexts before the work. */
  readonly rows: FlatRows
  /** The joined parts of {@link reviewInput}. */
  readonly input: StoredBytes
}

export interface Reviewed<Bytes = Uint8Array> {
  /** Absent if the work is invalid. */
  readonly outcome?: WorkOutcome
  /** The rows after the tally or a shuffle, or the result's votes as the only element. */
  readonly output: readonly Bytes[]
}

/** Joins the pieces of a work in a new buffer. A decryption ends with its factor proof. */
export async function loadWork({ pieces, announced }: ReviewedWork, load: LoadPiece): Promise<Uint8Array> {
  const whole = new Uint8Array(pieces.length * MAX_MIXING_PART_BYTES + FACTOR_PROOF_BYTES)
  let length = 0
  const append = (bytes: Uint8Array): void => {
    whole.set(bytes, length)
    length += bytes.length
  }

  for (const id of pieces) append(await load(id))
  if (announced?.factorProof !== undefined) append(announced.factorProof)
  return whole.subarray(0, length)
}

/**
 * Yields the input of a work's review in parts: the shuffle or decryption, or the factors of each decryption
 * for the result.
 */
export async function* reviewInput(
  { review }: ElectionRecord,
  work: ReviewedWork,
  load: LoadPiece,
): AsyncGenerator<Uint8Array> {
  if (work.kind === 'result') {
    for (const { kind, pieces } of review!.accepted)
      if (kind === 'decryption') for (const id of pieces) yield factorsOfChunk(await load(id))
    return
  }

  for (const id of work.pieces) yield await load(id)
  if (work.announced?.factorProof !== undefined) yield work.announced.factorProof
}

/** Creates the job that verifies a work. `rows` is the output of the tally or shuffle before it. */
export function reviewJob(
  state: State,
  uuid: string,
  work: ReviewedWork,
  rows: FlatRows,
  input: StoredBytes,
): ReviewJob {
  const found = requireElectionLists(state, uuid)
  assert(found?.election !== undefined, 'an election under review was opened')

  const { draft, decryptions, votedWeight, tally } = found.record
  assert(tally !== undefined, 'an election under review has a tally')
  return {
    kind: 'review',
    election: found.election.json,
    record: { draft, decryptions, votedWeight },
    ceremony: found.ceremony,
    tally,
    work,
    rows: work.kind === 'tally' ? collectRollOrderedCiphertexts(found) : rows,
    input,
  }
}

/** Copies the ciphertexts out of a valid shuffle in compact form. */
export function rowsAfter(shuffle: Uint8Array, rows: number): FlatRows {
  return shuffledRows(shuffle, rows).map(wholeOf)
}

export const LENGTH_BYTES = 4

/** Splits the answer of {@link runCountReviewJob} without copying. */
export function reviewedBy(answer: Uint8Array): Reviewed {
  const parts: Uint8Array[] = []
  for (let rest = answer; rest.length > 0;) {
    const end = LENGTH_BYTES + Number(bigEndian(rest.subarray(0, LENGTH_BYTES)))
    parts.push(rest.subarray(LENGTH_BYTES, end))
    rest = rest.subarray(end)
  }

  const [outcome, ...output] = parts
  return { ...present({ outcome: outcome && unwrap(outcomeCodec.decode(outcome.slice())) }), output }
}
