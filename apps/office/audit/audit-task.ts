/** Defines the tasks of an audit's threads, divides the ballots among the threads, and examines them. */

import { createExaminer, type ExaminedBallots } from '../../../core/election/audit/examine.ts'
import type { FileLocation } from '../../../core/election/audit/files.ts'
import type { BadCredential } from '../../../core/election/audit/roll.ts'
import {
  BALLOTS_AT_ONCE,
  BALLOTS_WITH_HINTS,
  type BallotWork,
  ballotCount,
} from '../../../core/election/audit/work.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { fileSource, type SharedArchive, type SharedFile, sourceOfShared } from './file-source.ts'

export interface AuditTask {
  readonly archive: SharedArchive
  readonly work: Omit<BallotWork, 'archive'>
  /**
   * A counter in shared memory. It holds the number of ballot batches that the threads have claimed so far.
   */
  readonly taken: Int32Array
  /** A file of hints that make the audit faster. */
  readonly hints?: SharedFile | undefined
}

/** The hints for the ballots with the indexes `from` to `to - 1`. */
export interface MadeHints {
  readonly from: number
  readonly to: number
  readonly hints: Uint8Array
}

/** The task of checking the credentials on an archive's roll. Each thread checks a part of the roll. */
export interface RollTask {
  readonly archive: SharedArchive
  readonly place: FileLocation
  /** The index of this thread, from 0, and the number of threads. */
  readonly share: number
  readonly of: number
}

/**
 * A message to a worker thread. A thread might first get a part of the roll to check. Its last task is always
 * to process ballots, and then it exits.
 */
export type AuditRequest =
  | { readonly kind: 'roll'; readonly task: RollTask }
  | { readonly kind: 'ballots' | 'hints'; readonly task: AuditTask }

/** A thread's answer to an order. */
export interface AuditResponse {
  readonly kind: AuditRequest['kind']
  readonly found: BadCredential | undefined | ExaminedBallots | MadeHints
}

/** Claims one batch of ballots after another, from index `from` to `to - 1`, until none is left. */
export function* claimBallots({
  work,
  taken,
  hints,
}: Pick<AuditTask, 'work' | 'taken' | 'hints'>): Generator<readonly [from: number, to: number]> {
  const ballots = ballotCount(work)
  const batchSize = hints === undefined ? BALLOTS_AT_ONCE : BALLOTS_WITH_HINTS
  for (;;) {
    const from = Atomics.add(taken, 0, 1) * batchSize
    if (from >= ballots) return
    yield [from, Math.min(from + batchSize, ballots)]
  }
}

/**
 * Maximum number of bytes read at once from a file of hints. This covers one batch of ballots, if the
 * election has only a few answers.
 */
const HINTS_PIECE_BYTES: number = 256 * 1024

export function createTaskExaminer({
  archive,
  work,
  hints,
}: Omit<AuditTask, 'taken'>): (from: number, to: number) => ExaminedBallots {
  const source = hints && fileSource(hints.path, hints.file, hints.length, HINTS_PIECE_BYTES)
  return createExaminer(
    { ...work, archive: sourceOfShared(archive) },
    undefined,
    source && { source, random: systemRandom },
  )
}
