/**
 * Computes what a validator states in a finding (review.ts). `reviewInput` and `reviewJob` gather the input,
 * `runCountReviewJob` does the slow work on another thread, and `reviewedBy` reads its answer.
 */
import {
  assert,
  bigEndian,
  fromHex,
  present,
  sha256HexOf,
  toBigEndian,
  toHex,
  unwrap,
} from '../../base/index.ts'
import { type AnyElection, decodeTally, FACTOR_PROOF_BYTES } from '../../election/index.ts'
import * as belenios from '../../election/internal.ts'
import { MAX_MIXING_PART_BYTES } from '../limits.ts'
import { outcomeCodec } from '../record/review-ssz.ts'
import { buildBeleniosTrustees, computeVerificationKey } from '../record/trustees.ts'
import { requireElectionLists, type State } from '../state/state.ts'
import { transactionId } from '../transactions/transaction-ssz.ts'
import type { Ceremony, ElectionRecord, ReviewedWork, WorkOutcome } from '../types.ts'
import { collectRollOrderedCiphertexts, type FlatRows } from './mixnet.ts'
import { mixingPieces } from './review.ts'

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
  readonly input: belenios.StoredBytes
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
      if (kind === 'decryption') for (const id of pieces) yield belenios.factorsOfChunk(await load(id))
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
  input: belenios.StoredBytes,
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

const INVALID: Reviewed = { output: [] }

function runTallyingWork(election: AnyElection, job: ReviewJob): Reviewed<belenios.StoredBytes> {
  const { record, ceremony, work, input } = job
  const { questions } = election
  const rows = work.kind === 'tally' ? job.rows.map(belenios.sortRow) : job.rows
  const tally = belenios.flatTally(questions, unwrap(decodeTally(questions, job.tally)), rows)
  if (work.kind === 'tally')
    return { outcome: hashWorkOutcome(belenios.tallyText(questions, tally)), output: rows }
  if (work.kind === 'result') return computeResult(election, job, tally)
  if (!matchesAnnouncedHash(work, input)) return INVALID

  if (work.kind === 'shuffle') {
    if (belenios.findShuffleError(election, rows, input) !== undefined) return INVALID
    return {
      outcome: hashWorkOutcome(belenios.shuffleText(input, rows.length)),
      output: belenios.shuffledRows(input, rows.length),
    }
  }

  const key = computeVerificationKey(record.draft, ceremony, work.owner)
  if (belenios.findDecryptionError(election, tally, key, input) !== undefined) return INVALID
  const compact = belenios.compactDecryption(election, key, input)
  return { outcome: hashWorkOutcome(belenios.decryptionText(questions, tally, compact)), output: [] }
}

function computeResult(
  { questions }: AnyElection,
  { record, ceremony, work, input }: ReviewJob,
  tally: belenios.FlatTally,
): Reviewed<belenios.StoredBytes> {
  const factors = belenios.equalParts(input, record.decryptions.length)
  const owned = record.decryptions.map(({ owner }, i) => ({ owner, decryption: factors[i]! }))
  const trustees = buildBeleniosTrustees(record.draft, ceremony)
  const result = belenios.computeFlatResult(questions, trustees, tally, owned, record.votedWeight)
  if (!result.ok) return INVALID

  const { counts, votes } = result.value
  const pieces = mixingPieces(record.draft.uuid, work, votes).map(transactionId)
  const outcome = { ...hashWorkOutcome(belenios.resultText(questions, result.value)), counts, pieces }
  return { outcome, output: [votes] }
}

/** The announced hash of a decryption does not cover its factor proof. */
function matchesAnnouncedHash({ kind, announced }: ReviewedWork, input: belenios.StoredBytes): boolean {
  assert(announced !== undefined, "a trustee's work is announced")
  const hashed = kind === 'shuffle' ? input : belenios.sliceOf(input, 0, input.length - FACTOR_PROOF_BYTES)
  return sha256HexOf(belenios.allChunksIn(hashed)) === toHex(announced.hash)
}

/** Copies the ciphertexts out of a valid shuffle in compact form. */
export function rowsAfter(shuffle: Uint8Array, rows: number): FlatRows {
  return belenios.shuffledRows(shuffle, rows).map(belenios.wholeOf)
}

function hashWorkOutcome(text: Iterable<Uint8Array>): WorkOutcome {
  let length = 0
  function* measureChunks(): Iterable<Uint8Array> {
    for (const part of text) {
      length += part.length
      yield part
    }
  }

  const hash = fromHex(sha256HexOf(measureChunks()))!
  return { hash, length, counts: [], pieces: [] }
}

const LENGTH_BYTES = 4

/** Runs a job. The answer is the outcome and the outputs, each after its length; empty for invalid work. */
export function runCountReviewJob(election: AnyElection, job: ReviewJob): Uint8Array {
  const { outcome, output } = runTallyingWork(election, job)
  const parts = outcome === undefined ? [] : [outcomeCodec.encode(outcome), ...output]
  const withLengths = parts.flatMap((part) => [toBigEndian(BigInt(part.length), LENGTH_BYTES), part])
  return belenios.wholeOf(belenios.joined(withLengths))
}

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
