/** Does the slow work of a review (`review-job.ts`), which a validator runs on a thread. */

import { assert } from '../../base/assert.ts'
import { fromHex, toBigEndian, toHex } from '../../base/bytes.ts'
import { unwrap } from '../../base/result.ts'
import { sha256HexOf } from '../../base/sha256.ts'
import { FACTOR_PROOF_BYTES } from '../../election/limits.ts'
import { compactDecryption } from '../../election/mixnet/decryption-form.ts'
import { shuffledRows } from '../../election/mixnet/layout.ts'
import { computeFlatResult } from '../../election/mixnet/plaintexts.ts'
import { findDecryptionError } from '../../election/mixnet/proved-decryption.ts'
import {
  allChunksIn,
  equalParts,
  joined,
  type StoredBytes,
  sliceOf,
  wholeOf,
} from '../../election/mixnet/record-list.ts'
import { type FlatTally, flatTally, sortRow } from '../../election/mixnet/rows.ts'
import { decryptionText, resultText, shuffleText, tallyText } from '../../election/mixnet/texts.ts'
import { findShuffleError } from '../../election/mixnet/verify-shuffle.ts'
import type { AnyElection } from '../../election/question-types.ts'
import { decodeTally } from '../../election/tally/encrypted-tally.ts'
import { outcomeCodec } from '../record/review-ssz.ts'
import { buildBeleniosTrustees, computeVerificationKey } from '../record/trustees.ts'
import { transactionId } from '../transactions/transaction-ssz.ts'
import type { ReviewedWork, WorkOutcome } from '../types.ts'
import { mixingPieces } from './review.ts'
import { LENGTH_BYTES, type Reviewed, type ReviewJob } from './review-job.ts'

const INVALID: Reviewed = { output: [] }

function runTallyingWork(election: AnyElection, job: ReviewJob): Reviewed<StoredBytes> {
  const { record, ceremony, work, input } = job
  const { questions } = election
  const rows = work.kind === 'tally' ? job.rows.map(sortRow) : job.rows
  const tally = flatTally(questions, unwrap(decodeTally(questions, job.tally)), rows)
  if (work.kind === 'tally') return { outcome: hashWorkOutcome(tallyText(questions, tally)), output: rows }
  if (work.kind === 'result') return computeResult(election, job, tally)
  if (!matchesAnnouncedHash(work, input)) return INVALID

  if (work.kind === 'shuffle') {
    if (findShuffleError(election, rows, input) !== undefined) return INVALID
    return {
      outcome: hashWorkOutcome(shuffleText(input, rows.length)),
      output: shuffledRows(input, rows.length),
    }
  }

  const key = computeVerificationKey(record.draft, ceremony, work.owner)
  if (findDecryptionError(election, tally, key, input) !== undefined) return INVALID
  const compact = compactDecryption(election, key, input)
  return { outcome: hashWorkOutcome(decryptionText(questions, tally, compact)), output: [] }
}

function computeResult(
  { questions }: AnyElection,
  { record, ceremony, work, input }: ReviewJob,
  tally: FlatTally,
): Reviewed<StoredBytes> {
  const factors = equalParts(input, record.decryptions.length)
  const owned = record.decryptions.map(({ owner }, i) => ({ owner, decryption: factors[i]! }))
  const trustees = buildBeleniosTrustees(record.draft, ceremony)
  const result = computeFlatResult(questions, trustees, tally, owned, record.votedWeight)
  if (!result.ok) return INVALID

  const { counts, votes } = result.value
  const pieces = mixingPieces(record.draft.uuid, work, votes).map(transactionId)
  const outcome = { ...hashWorkOutcome(resultText(questions, result.value)), counts, pieces }
  return { outcome, output: [votes] }
}

/** The announced hash of a decryption does not cover its factor proof. */
function matchesAnnouncedHash({ kind, announced }: ReviewedWork, input: StoredBytes): boolean {
  assert(announced !== undefined, "a trustee's work is announced")
  const hashed = kind === 'shuffle' ? input : sliceOf(input, 0, input.length - FACTOR_PROOF_BYTES)
  return sha256HexOf(allChunksIn(hashed)) === toHex(announced.hash)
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
  return wholeOf(joined(withLengths))
}
