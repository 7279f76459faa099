/** Recomputes the result of one election on this device. Verifies every partial decryption in its record. */

import { sumOf } from '../../core/base/collections.ts'
import { loadArithmetic } from '../../core/crypto/points.ts'
import type { Counts } from '../../core/election/types.ts'
import { recount } from '../../core/ledger/count/recount.ts'
import { hasEndedWithoutResult, statusOf } from '../../core/ledger/record/status.ts'
import { PsephosError } from '../error.ts'
import { PLAIN_PROOFS_MAX, PLAIN_WEIGHT_MAX } from '../limits.ts'
import type { CertifiedElection } from '../types.ts'
import { type ChainReader, readElection } from './certified-reads.ts'

/**
 * Reads a result. Fails with `not-tallied` if there is none yet, and with `result-wrong` if it does not
 * follow from the decryptions.
 */
export async function readResult(
  reader: ChainReader,
  uuid: string,
): Promise<CertifiedElection & { readonly result: Counts }> {
  const read = await readElection(reader, uuid)
  await loadKernelFor([read])
  const result = resultOf(read)
  if (result !== undefined) return { ...read, result }
  throw notTallied(read)
}

/** Loads a page's arithmetic kernel, if these elections have enough proofs to be worth its download. */
export async function loadKernelFor(reads: readonly CertifiedElection[]): Promise<void> {
  const proofs = reads.map(
    ({ record: { decryptions, result = [] } }) => decryptions.length * result.flat().length,
  )
  const isHeavy = reads.some(({ record }) => record.votedWeight > PLAIN_WEIGHT_MAX)
  if (isHeavy || sumOf(proofs) > PLAIN_PROOFS_MAX) await loadArithmetic()
}

/** Returns the error for an election without a result. */
export function notTallied({ record, height }: CertifiedElection): PsephosError {
  const lack = hasEndedWithoutResult(record) ? 'will have no result' : 'has no result yet'
  const text = `election ${record.draft.uuid} ${lack}: its status is ${statusOf(record)} at height ${height}`
  const copy = record.course?.successor
  const advice = copy === undefined ? '' : `. Its corrected copy is ${copy}`
  return new PsephosError('not-tallied', text + advice)
}

/** Recomputes the result of an election; undefined if it has none yet. */
export function resultOf({ record, ceremony, height }: CertifiedElection): Counts | undefined {
  const counts = recount(record, ceremony)
  if (counts.ok) return counts.value
  if (counts.error.code === 'no-result') return undefined
  throw new PsephosError(
    'result-wrong',
    `a quorum certified a wrong result of ${record.draft.uuid} at height ${height}: ${counts.error.detail}`,
  )
}
