/** The types of an audit's report. */
import type { ListsQuestion, NumbersQuestion } from '../question-types.ts'
import type { Counts, Question } from '../types.ts'

/**
 * The outcome of one check in an audit. If the check fails, `detail` says where in the archive the fault is.
 */
export interface AuditCheck {
  /** The check's number, such as `A07`. A number keeps its meaning in all releases. */
  readonly id: string
  readonly name: string
  readonly ok: boolean
  readonly detail?: string
}

/**
 * The `detail` text of a check that passes only because the archive is unfinished and has nothing to check
 * yet.
 */
export const NOT_YET = 'not there yet'

/**
 * Whether a passed check's `detail` only says that there is nothing to check yet. If a passed check has any
 * other `detail`, that text is a note for the reader.
 */
export function isNotYet(detail: string): boolean {
  return detail.startsWith(NOT_YET)
}

/**
 * Whether a check has passed only because it has nothing to check yet. A05 always checks the order of the
 * events so far; its `detail` only lists the events that are still to come.
 */
export function isPending({ id, ok, detail }: AuditCheck): boolean {
  return ok && id !== 'A05' && detail !== undefined && isNotYet(detail)
}

/** Whether an audit fails only because it lacks a file for the limits (A21). That says nothing against the election. */
export function isIncomplete({ ok, limitsNeed, checks }: AuditReport): boolean {
  return !ok && limitsNeed !== undefined && checks.every((check) => check.ok || check.id === 'A21')
}

/** A question with the votes that the archive claims, if the archive has a result. */
export type QuestionOutcome =
  /** The votes for each answer. If blank votes are allowed, the first number counts the blank votes. */
  | { readonly type: 'Homomorphic'; readonly question: Question; readonly votes?: readonly bigint[] }
  /** For each list, the list's votes, followed by the votes of its candidates. */
  | {
      readonly type: 'Lists'
      readonly question: ListsQuestion
      readonly votes?: readonly (readonly bigint[])[]
    }
  /**
   * The rankings or grades that each voter gave, in an order that reveals nothing about the voters. Invalid
   * votes are included, because validity depends on the counting method.
   */
  | {
      readonly type: 'NonHomomorphic'
      readonly question: NumbersQuestion
      readonly votes?: readonly (readonly number[])[]
    }

/** The report of `psephos audit`. The command adds the time that the audit took. */
export interface AuditReport {
  readonly ok: boolean
  /** The election's uuid; empty if the archive is too damaged to read it. */
  readonly election: string
  readonly name: string
  /**
   * The description as it is in the archive. Like `roll` and `countedWeight`, it is absent if it is
   * unreadable.
   */
  readonly description?: string
  readonly roll?: { readonly voters: number; readonly totalWeight: bigint; readonly isWeighted: boolean }
  readonly ballots: number
  readonly counted: number
  /** The total weight of the ballots that count. */
  readonly countedWeight?: bigint
  /** The vote counts that the archive claims for `questions`. Absent if the archive has no result. */
  readonly result?: Counts
  /** Only the homomorphic questions. `outcomes` has the questions of all types. */
  readonly questions: readonly Question[]
  /** Every question in order, of any type. */
  readonly outcomes: readonly QuestionOutcome[]
  /** The decrypted credentials, sorted like a roll. Present only for the archive of a tallied exchange. */
  readonly credentials?: readonly Uint8Array[]
  /**
   * The numbers of the trustees whose decryptions came without a factor proof. Absent if there are no such
   * trustees.
   */
  readonly unproven?: readonly number[]
  /**
   * Number of decrypted rankings and grades with an encoding that an honest device never produces. Present
   * only if a decryption lacks its factor proof. A16 fails if they could change the winners.
   */
  readonly irregular?: number
  /** The file for lack of which any limits of a budget were not checked. `ok` can be true if both are missing. */
  readonly limitsNeed?: 'companion' | 'proofs'
  /**
   * Every check in order. A failing check appears once for each location where it fails, up to
   * MAX_AUDIT_FAILURES times. One more entry then counts the remaining failures.
   */
  readonly checks: readonly AuditCheck[]
}
