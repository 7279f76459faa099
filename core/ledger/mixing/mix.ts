/**
 * Does a trustee's slow work in a mixnet: shuffling, decrypting, and verifying other trustees' shuffles.
 * Nodes run these jobs on worker threads.
 */
import { assert, bigEndian, concat } from '../../base/index.ts'
import type { Random } from '../../crypto/index.ts'
import { createPartialDecryption, decodeTally, parseAnyElection, proveFactors } from '../../election/index.ts'
import {
  encodeLongDecryption,
  encodeShuffle,
  flatTally,
  makeDecryption,
  makeShuffle,
  parseShuffle,
  questionShuffleError,
  shuffleError,
} from '../../election/internal.ts'
import { createTicketDecryption, createTicketShuffle } from '../tickets/ticket-proofs.ts'
import type { MixedRows } from './mixing-work.ts'
import { type FlatRows, flatRows, mixedTally, splitRows } from './mixnet.ts'
import { type ReviewJob, runReview } from './review-job.ts'

/**
 * A job for {@link mix}. `election` is the election's JSON. `rows` are the ciphertexts after the latest
 * shuffle, or the original ciphertexts before the first shuffle.
 */
export type MixJob = { readonly election: string; readonly rows: MixedRows | FlatRows } & (
  | { readonly kind: 'shuffle' }
  /**
   * Makes a partial decryption. `tally` has the sums for the questions that are not mixed. `key` is the
   * trustee's private key, big-endian, and is wiped afterwards.
   */
  | { readonly kind: 'decryption'; readonly tally: Uint8Array; readonly key: Uint8Array }
  /**
   * Makes a partial decryption and appends a proof for its decryption factors. Protocol version 4 requires
   * this proof.
   */
  | { readonly kind: 'proved-decryption'; readonly tally: Uint8Array; readonly key: Uint8Array }
  /** Like `proved-decryption`, in the longer form that validators verify in batches (review.ts). */
  | { readonly kind: 'reviewed-decryption'; readonly tally: Uint8Array; readonly key: Uint8Array }
  | ReviewJob
  /** Verifies a shuffle, given as JSON or in compact form. */
  | { readonly kind: 'check'; readonly shuffle: string | Uint8Array }
  /**
   * Shuffles or decrypts a batch of tickets (ticket-batches.ts). `rows` has one row: the batch's ciphertexts.
   */
  | { readonly kind: 'ticket-shuffle' }
  | { readonly kind: 'ticket-decryption'; readonly key: Uint8Array }
)

/**
 * Runs a job, and returns the shuffle or decryption in compact form. A `check` job returns an empty array if
 * the shuffle is invalid.
 */
export function mix(job: MixJob, random: Random): Uint8Array {
  const rows = flatRows(job.rows)
  const election = parseAnyElection(job.election)
  assert(election.ok, 'an election that was opened is well-formed')
  if (job.kind === 'review') return runReview(election.value, job)
  if (job.kind === 'shuffle') return makeShuffle(election.value, rows, random)
  if (job.kind === 'ticket-shuffle')
    return createTicketShuffle(election.value, rows[0] ?? new Uint8Array(0), random)
  if (job.kind === 'ticket-decryption')
    return createTicketDecryption(election.value, rows[0] ?? new Uint8Array(0), takenKey(job), random)
  if (job.kind !== 'check') {
    const { questions } = election.value
    const sums = decodeTally(questions, job.tally)
    assert(sums.ok, 'a finalised tally is well-formed')
    const key = takenKey(job)
    if (job.kind === 'reviewed-decryption')
      return makeDecryption(election.value, flatTally(questions, sums.value, rows), key, random)
    const tally = mixedTally(questions, sums.value, splitRows(rows))
    const decryption = createPartialDecryption(election.value, tally, key, random)
    const whole = encodeLongDecryption(decryption)
    if (job.kind === 'decryption') return whole
    return concat(whole, proveFactors(election.value, tally, decryption.factors, key, random))
  }
  if (typeof job.shuffle !== 'string')
    return shuffleError(election.value, rows, job.shuffle) === undefined ? job.shuffle : new Uint8Array(0)
  const shuffle = parseShuffle(job.shuffle)
  const isRight =
    shuffle.ok &&
    shuffle.value.ciphertexts.length === rows.length &&
    shuffle.value.proofs.length === rows.length &&
    splitRows(rows).every((row, i) => {
      const { ciphertexts, proofs } = shuffle.value
      return questionShuffleError(election.value, row, ciphertexts[i]!, proofs[i]!) === undefined
    })
  return isRight ? encodeShuffle(shuffle.value) : new Uint8Array(0)
}

/** Converts a job's private key to a scalar, and overwrites the key's bytes with zeros. */
function takenKey({ key }: { readonly key: Uint8Array }): bigint {
  const scalar = bigEndian(key)
  key.fill(0)
  return scalar
}
