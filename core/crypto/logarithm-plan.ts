/**
 * Plans a baby-step giant-step search for discrete logarithms up to a bound. The baby steps 0..size are
 * stored in a table, and each giant step covers 2 * size + 1 candidates.
 */
import { assert } from '../base/assert.ts'
import { MAX_LOGARITHM, MAX_LOGARITHM_TABLE } from './limits.ts'

export interface LogarithmPlan {
  readonly bound: number
  /** The last baby step. The table contains [0]G to [size]G. */
  readonly size: number
  /**
   * Number of candidates that one giant step covers. Giant step i covers width * i to width * (i + 1) - 1,
   * and baby step 0 corresponds to the middle of this range.
   */
  readonly width: number
  readonly giants: number
}

/**
 * Finds the cheapest plan for `count` logarithms in 0..bound. The plan has as many baby steps as all searches
 * together have giant steps, but the baby steps are capped at MAX_LOGARITHM_TABLE.
 */
export function planLogarithms(bound: bigint, count: number): LogarithmPlan {
  assert(bound >= 0n && bound <= MAX_LOGARITHM, 'the bound of a logarithm is within its limit')
  const last = Number(bound)
  const size = Math.min(MAX_LOGARITHM_TABLE, last, Math.max(1, Math.ceil(Math.sqrt((count * last) / 2))))
  const width = 2 * size + 1
  return { bound: last, size, width, giants: Math.ceil((last + 1) / width) }
}
