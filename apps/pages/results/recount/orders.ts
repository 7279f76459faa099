/** The messages between a page that recounts an archive and its workers. */
import type { AuditReport, BallotsSeen, BallotWork } from '../../../../core/election/audit/index.ts'

/**
 * The data that workers need to examine ballots. It is copied to each worker, because pages have no shared
 * memory.
 */
export type Work = Omit<BallotWork, 'archive'>

/**
 * From the page to a worker. The first worker opens the archive (`open`). The others get the archive with the
 * first worker's `Work` (`help`).
 */
export type Order =
  | { readonly kind: 'open'; readonly archive: Blob; readonly hints?: Blob | undefined }
  | { readonly kind: 'help'; readonly archive: Blob; readonly hints?: Blob | undefined; readonly work: Work }
  /** Examines the ballots from..to-1. */
  | { readonly kind: 'examine'; readonly from: number; readonly to: number }
  /** To the first worker: the findings of another worker. */
  | { readonly kind: 'take'; readonly seen: readonly BallotsSeen[] }
  /** Asks the first worker for the report, once it has the findings about all ballots. */
  | { readonly kind: 'report'; readonly proofs?: Blob | undefined }

/** From a worker to the page. */
export type News =
  /** The first worker knows where the ballots are, and goes on with other checks. */
  | { readonly kind: 'work'; readonly work: Work; readonly ballots: number }
  /** The worker can examine ballots. */
  | { readonly kind: 'ready' }
  | { readonly kind: 'seen'; readonly seen: readonly BallotsSeen[] }
  | { readonly kind: 'report'; readonly recounted: Recounted }
  /** The worker could not follow an order, for example because the file is not there any more. */
  | { readonly kind: 'failed'; readonly reason: string }

/** The findings of a recount. */
export interface Recounted {
  readonly report: AuditReport
  /**
   * The last entry of the archive: its number, from 0, and its hash in hexadecimal. Undefined if there is
   * none.
   */
  readonly head?: { readonly height: number; readonly hash: string }
}
