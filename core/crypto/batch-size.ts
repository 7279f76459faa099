/** Measures a batch of proofs (`batch.ts`). */
import type { BatchPlan } from './batch.ts'

/**
 * Counts the points that a batch must store for a group with this many records. The count includes the
 * generator and the key.
 */
export function batchPoints({ points, sums }: BatchPlan, records: number): number {
  return 2 + records * (points + 2 * sums.length)
}
