/** Defines the SSZ encoding of a record's `review`. */
import * as ssz from '../../base/ssz/index.ts'
import { SIGNATURE_BYTES } from '../../crypto/signatures.ts'
import { FACTOR_PROOF_BYTES } from '../../election/limits.ts'
import {
  MAX_TRANSACTION_BYTES,
  MAX_TRUSTEES,
  MAX_VALIDATORS,
  MAX_VOTES_PIECES,
  MAX_WORK_PIECES,
} from '../limits.ts'
import { hashesUpTo, optionalRecord, recordsUpTo } from '../schemas.ts'
import type { Review, ReviewedWork, WorkOutcome } from '../types/mixing.ts'
import { COUNTS } from './paper-details.ts'

export const OUTCOME: ssz.SszSchema<WorkOutcome> = ssz.container({
  hash: ssz.BYTES32,
  length: ssz.UINT64,
  counts: COUNTS,
  pieces: hashesUpTo(MAX_VOTES_PIECES),
})

/** Each kind is encoded as its index, so never reorder this list. */
const KINDS: readonly ReviewedWork['kind'][] = ['tally', 'shuffle', 'decryption', 'result']

export const WORK: ssz.SszSchema<ReviewedWork> = ssz.constant<ReviewedWork>({
  kind: ssz.oneOf('kind of work', KINDS),
  owner: ssz.UINT16,
  step: ssz.UINT32,
  pieces: hashesUpTo(MAX_WORK_PIECES),
  missing: ssz.listOf(ssz.UINT16, MAX_WORK_PIECES),
  announced: optionalRecord<NonNullable<ReviewedWork['announced']>>({
    hash: ssz.BYTES32,
    signature: ssz.fixedBytes(SIGNATURE_BYTES),
    factorProof: ssz.optional(ssz.fixedBytes(FACTOR_PROOF_BYTES)),
  }),
  outcome: ssz.optional(OUTCOME),
})

export const REVIEW: ssz.SszSchema<Review> = ssz.container<Omit<Review, 'votes'>>({
  arriving: ssz.listOf(WORK, MAX_TRUSTEES),
  waiting: ssz.listOf(WORK, MAX_TRUSTEES),
  accepted: ssz.listOf(WORK, 2 * MAX_TRUSTEES + 2),
  findings: recordsUpTo(MAX_VALIDATORS, {
    validator: ssz.BYTES32,
    subject: ssz.BYTES32,
    outcome: ssz.BYTES32,
  }),
  attempts: recordsUpTo(MAX_TRUSTEES, { owner: ssz.UINT16, times: ssz.UINT16, pausedUntil: ssz.UINT64 }),
})

export const workCodec: ssz.SszCodec<ReviewedWork> = ssz.codecOf(WORK, MAX_TRANSACTION_BYTES)
export const outcomeCodec: ssz.SszCodec<WorkOutcome> = ssz.codecOf(OUTCOME, MAX_TRANSACTION_BYTES)
