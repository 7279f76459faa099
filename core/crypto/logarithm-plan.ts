/**
 * Plans the search for logarithms up to a bound. Baby steps 0..size are in a table, and each giant step
 * covers 2 size + 1 candidates.
 */
import { assert } from '../base/index.ts'
import { MAX_LOGARITHM, MAX_LOGARITHM_TABLE } from './limits.ts'

export interface LogarithmPlan {
  readonly bound: number
  /** The last baby step. The table contains [0]G to [size]G. */
  readonly size: number
  /**
   * Candidates of one giant step. Giant step i covers width * i to width * (i + 1) - 1; baby step 0 is in the
   * middle of these.
   */
  readonly width: number
  readonly giants: number
}

/**
 * Finds the plan with the least work for `count` logarithms in 0..bound: as many baby steps as giant steps in
 * total, up to the table's limit.
 */
export function planLogarithms(bound: bigint, count: number): LogarithmPlan {
  assert(bound >= 0n && bound <= MAX_LOGARITHM, 'the bound of a logarithm is within its limit')
  const last = Number(bound)
  const size = Math.min(MAX_LOGARITHM_TABLE, last, Math.max(1, Math.ceil(Math.sqrt((count * last) / 2))))
  const width = 2 * size + 1
  return { bound: last, size, width, giants: Math.ceil((last + 1) / width) }
}
