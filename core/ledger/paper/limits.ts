/** The limits of the details of paper totals. Like those in `../limits.ts`, they are protocol constants. */
import { assert } from '../../base/index.ts'
import * as limits from '../limits.ts'

/** Size of a pile's count. Each answer of the pile's question adds one byte. */
export const PILE_COUNT_BYTES = 4
/**
 * Maximum size of the piles in one statement, over all questions. This allows 16,384 different rankings of 11
 * answers, or 7,228 of 30. An election's record keeps one statement of each registrar, and the agreed one.
 */
export const MAX_PAPER_PILE_BYTES = 245_760

assert(
  MAX_PAPER_PILE_BYTES + 8 * limits.MAX_CHOICES + 32 * limits.MAX_QUESTIONS + 512 <
    limits.MAX_TRANSACTION_BYTES,
  'every statement of paper totals fits a transaction',
)
