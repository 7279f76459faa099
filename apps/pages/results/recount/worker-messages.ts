/** Defines the messages that the recount page and its workers exchange. */

import type { ExaminedBallots } from '../../../../core/election/audit/examine.ts'
import type { AuditReport } from '../../../../core/election/audit/report.ts'
import type { BallotWork } from '../../../../core/election/audit/work.ts'

/**
 * The data that workers need to examine ballots. Each worker gets its own copy, because the page cannot use
 * shared memory.
 */
export type RecountInput = Omit<BallotWork, 'archive'>

/** The optional files that can accompany an archive. */
export interface ExtraFiles {
  /** The `.hints` file that `psephos export` writes. It speeds up the recount. */
  readonly hints?: Blob | undefined
  /** The `.proofs` file, with the proofs of the trustees' decryption factors and of a budget's limits. */
  readonly proofs?: Blob | undefined
  readonly companion?: Blob | undefined
}

/**
 * A message from the page to a worker. The first worker receives an `open` message, and locates the ballots
 * in the archive. The other workers then receive a `help` message, with the archive and the ballots'
 * locations (`RecountInput`).
 */
export type RecountRequest =
  | ({ readonly kind: 'open'; readonly archive: Blob } & ExtraFiles)
  | {
      readonly kind: 'help'
      readonly archive: Blob
      readonly hints?: Blob | undefined
      readonly work: RecountInput
    }
  /** Examines the ballots from `from` up to but excluding `to`. */
  | { readonly kind: 'examine'; readonly from: number; readonly to: number }
  /** Passes a worker's findings about some ballots to the first worker. */
  | { readonly kind: 'take'; readonly seen: readonly ExaminedBallots[] }
  /**
   * Asks the first worker for the report. Sent once that worker has received the findings for all ballots.
   */
  | { readonly kind: 'report' }

/** A message from a worker to the page. */
export type WorkerMessage =
  /** The first worker has located the ballots, and is now running other checks. */
  | { readonly kind: 'work'; readonly work: RecountInput; readonly ballots: number }
  /** The worker is ready to examine ballots. */
  | { readonly kind: 'ready' }
  | { readonly kind: 'seen'; readonly seen: readonly ExaminedBallots[] }
  | { readonly kind: 'report'; readonly recounted: RecountResult }
  /** The worker could not carry out a `RecountRequest`, for example because the file was removed. */
  | { readonly kind: 'failed'; readonly reason: string }

/** The findings of a recount. */
export interface RecountResult {
  readonly report: AuditReport
  /**
   * The position (counted from 0) and the hexadecimal hash of the archive's last entry. Absent if the archive
   * has no entries.
   */
  readonly head?: { readonly height: number; readonly hash: string }
}
