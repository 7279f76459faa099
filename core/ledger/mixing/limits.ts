/** The limits of a count that validators review outside of blocks (review.ts). */
import { assert } from '../../base/index.ts'
import { MAX_MIXING_PART_BYTES, MAX_NUMBERS, MAX_RECORD_BYTES } from '../limits.ts'

/** Maximum number of ciphertexts whose proofs a block verifies, from protocol version 4 on. */
export const MAX_BLOCK_MIXED = 2048
/** Maximum product of voters and ranking or grading questions: four such questions on the largest roll. */
export const MAX_REVIEWED: number = 2 ** 22
/** Maximum product of voters, such questions and trustees, because the record lists each trustee's pieces. */
export const MAX_REVIEWED_BY_ALL: number = 2 ** 28
/** Maximum number of pieces of one shuffle or decryption. */
export const MAX_WORK_PIECES = 4096
/** Maximum number of pieces of the decrypted votes. */
export const MAX_VOTES_PIECES = 512
/** How long a trustee may take for each ciphertext beyond `MAX_MIXED`. */
export const FURTHER_MIXING_MS = 4
/** Maximum number of a trustee's announcements without a pause between them. It allows for two restarts. */
export const FREE_ATTEMPTS = 3

assert(225 * MAX_REVIEWED <= MAX_WORK_PIECES * MAX_MIXING_PART_BYTES, 'every shuffle fits its pieces')
assert(MAX_NUMBERS * MAX_REVIEWED <= MAX_VOTES_PIECES * MAX_MIXING_PART_BYTES, 'all votes fit their pieces')
assert(MAX_MIXING_PART_BYTES % 128 === 0, 'a piece of a decryption has whole records')
assert(32 * MAX_WORK_PIECES <= MAX_MIXING_PART_BYTES, 'one part announces all pieces')
assert(
  (34 * (224 + 128) * MAX_REVIEWED_BY_ALL) / MAX_MIXING_PART_BYTES < MAX_RECORD_BYTES / 2,
  'the ids of all pieces fit a record',
)
