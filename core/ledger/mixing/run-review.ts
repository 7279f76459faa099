/** Does the slow work of a review (`review-job.ts`), which a validator runs on a thread. */

import { assert, fromHex, sha256HexOf, toBigEndian, toHex, unwrap } from '../../base/index.ts'
import { type AnyElection, decodeTally, FACTOR_PROOF_BYTES } from '../../election/index.ts'
import * as belenios from '../../election/internal.ts'
import { outcomeCodec } from '../record/review-ssz.ts'
import { buildBeleniosTrustees, computeVerificationKey } from '../record/trustees.ts'
import { transactionId } from '../transactions/transaction-ssz.ts'
import type { ReviewedWork, WorkOutcome } from '../types.ts'
import { mixingPieces } from './review.ts'
import { LENGTH_BYTES, type Reviewed, type ReviewJob } from './review-job.ts'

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

/** Runs a job. The answer is the outcome and the outputs, each after its length; empty for invalid work. */
export function runCountReviewJob(election: AnyElection, job: ReviewJob): Uint8Array {
  const { outcome, output } = runTallyingWork(election, job)
  const parts = outcome === undefined ? [] : [outcomeCodec.encode(outcome), ...output]
  const withLengths = parts.flatMap((part) => [toBigEndian(BigInt(part.length), LENGTH_BYTES), part])
  return belenios.wholeOf(belenios.joined(withLengths))
}
