/**
 * Does a trustee's slow work in a mixnet: shuffling, decrypting, and verifying other trustees' shuffles.
 * Nodes run these jobs on worker threads.
 */
import { assert } from '../../base/assert.ts'
import { bigEndian, concat } from '../../base/bytes.ts'
import type { Random } from '../../crypto/random.ts'
import { parseAnyElection } from '../../election/formats/election-json.ts'
import { encodeLongDecryption, encodeShuffle } from '../../election/mixnet/bytes.ts'
import { makeShuffle } from '../../election/mixnet/create-shuffle.ts'
import { makeDecryption } from '../../election/mixnet/proved-decryption.ts'
import { flatTally } from '../../election/mixnet/rows.ts'
import { parseShuffle } from '../../election/mixnet/shuffle.ts'
import { findShuffleError } from '../../election/mixnet/verify-shuffle.ts'
import { proveFactors } from '../../election/proofs/factor-proof.ts'
import type { AnyElection } from '../../election/question-types.ts'
import { decodeTally } from '../../election/tally/encrypted-tally.ts'
import { createPartialDecryption } from '../../election/tally/partial-decryption.ts'
import { createTicketDecryption, createTicketShuffle } from '../tickets/ticket-proofs.ts'
import type { MixedRows } from './mixing-work.ts'
import { type FlatRows, flatRows, insertMixedRows, isShuffleOf, splitRowsIntoCiphertexts } from './mixnet.ts'
import type { ReviewJob } from './review-job.ts'
import { runCountReviewJob } from './run-review.ts'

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

  switch (job.kind) {
    case 'review':
      return runCountReviewJob(election.value, job)
    case 'shuffle':
      return makeShuffle(election.value, rows, random)
    case 'check':
      return verifyAndCompactShuffle(election.value, rows, job.shuffle) ?? new Uint8Array(0)
    case 'ticket-shuffle':
      return createTicketShuffle(election.value, rows[0] ?? new Uint8Array(0), random)
    case 'ticket-decryption':
      return createTicketDecryption(election.value, rows[0] ?? new Uint8Array(0), takeAndWipeKey(job), random)
    default:
      return partiallyDecryptMixedTally(election.value, rows, job, random)
  }
}

type DecryptionJob = Extract<MixJob, { kind: 'decryption' | 'proved-decryption' | 'reviewed-decryption' }>

function partiallyDecryptMixedTally(
  election: AnyElection,
  rows: FlatRows,
  job: DecryptionJob,
  random: Random,
): Uint8Array {
  const { questions } = election
  const sums = decodeTally(questions, job.tally)
  assert(sums.ok, 'a finalised tally is well-formed')

  const key = takeAndWipeKey(job)
  if (job.kind === 'reviewed-decryption')
    return makeDecryption(election, flatTally(questions, sums.value, rows), key, random)

  const tally = insertMixedRows(questions, sums.value, splitRowsIntoCiphertexts(rows))
  const decryption = createPartialDecryption(election, tally, key, random)
  const encoded = encodeLongDecryption(decryption)
  if (job.kind === 'decryption') return encoded
  return concat(encoded, proveFactors(election, tally, decryption.factors, key, random))
}

/** Verifies a shuffle of `rows`, and returns it in compact form; undefined if it is invalid. */
function verifyAndCompactShuffle(
  election: AnyElection,
  rows: FlatRows,
  given: string | Uint8Array,
): Uint8Array | undefined {
  if (typeof given !== 'string')
    return findShuffleError(election, rows, given) === undefined ? given : undefined

  const shuffle = parseShuffle(given)
  if (!shuffle.ok) return undefined

  const { ciphertexts, proofs } = shuffle.value
  const isValid =
    ciphertexts.length === rows.length &&
    proofs.length === rows.length &&
    isShuffleOf(election, splitRowsIntoCiphertexts(rows), shuffle.value)
  return isValid ? encodeShuffle(shuffle.value) : undefined
}

/** Converts a job's private key to a scalar, and overwrites the key's bytes with zeros. */
function takeAndWipeKey({ key }: { readonly key: Uint8Array }): bigint {
  const scalar = bigEndian(key)
  key.fill(0)
  return scalar
}
