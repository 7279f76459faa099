/** The tasks of an audit's threads, and the division of the ballots among them. */
import {
  BALLOTS_AT_ONCE,
  BALLOTS_WITH_HINTS,
  type BadCredential,
  type BallotsSeen,
  type BallotWork,
  ballotCount,
  type FilePlace,
} from '../../../core/election/audit/index.ts'
import type { SharedArchive, SharedFile } from './file-source.ts'

export interface AuditTask {
  readonly archive: SharedArchive
  readonly work: Omit<BallotWork, 'archive'>
  /** One number in shared memory: how many groups of ballots the threads have taken. */
  readonly taken: Int32Array
  /** A file of hints that make the audit faster. */
  readonly hints?: SharedFile | undefined
}

/** The hints of the ballots from..to-1. */
export interface MadeHints {
  readonly from: number
  readonly to: number
  readonly hints: Uint8Array
}

/** The roll of an archive, whose credentials all threads check together. */
export interface RollTask {
  readonly archive: SharedArchive
  readonly place: FilePlace
  /** The index of this thread, from 0, and the number of threads. */
  readonly share: number
  readonly of: number
}

/**
 * An order for a thread: optionally a share of the roll first, then the ballots. After those, the thread
 * ends.
 */
export type Order =
  | { readonly kind: 'roll'; readonly task: RollTask }
  | { readonly kind: 'ballots' | 'hints'; readonly task: AuditTask }

/** A thread's answer to an order. */
export interface Answer {
  readonly kind: Order['kind']
  readonly found: BadCredential | undefined | BallotsSeen | MadeHints
}

/** Takes the next ballots (from..to-1) that no thread has taken yet. Returns undefined if none are left. */
export function nextBallots({
  work,
  taken,
  hints,
}: Pick<AuditTask, 'work' | 'taken' | 'hints'>): readonly [from: number, to: number] | undefined {
  const ballots = ballotCount(work)
  const some = hints === undefined ? BALLOTS_AT_ONCE : BALLOTS_WITH_HINTS
  const from = Atomics.add(taken, 0, 1) * some
  return from < ballots ? [from, Math.min(from + some, ballots)] : undefined
}
