/** The types of an audit's report. */
import type { ListsQuestion, NumbersQuestion } from '../question-types.ts'
import type { Counts, Question } from '../types.ts'

/** One check of an audit. If the check fails, `detail` says where in the archive. */
export interface AuditCheck {
  /** The check's number, such as `A07`. A number keeps its meaning in all releases. */
  readonly id: string
  readonly name: string
  readonly ok: boolean
  readonly detail?: string
}

/** The detail of a check that passes because a growing archive does not have the checked part yet. */
export const NOT_YET = 'not there yet'

/**
 * Whether the detail of a passed check only says that the archive does not have the checked part yet. Any
 * other detail of a passed check is a note for the reader.
 */
export function isNotYet(detail: string): boolean {
  return detail.startsWith(NOT_YET)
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
   * The numbers that each voter gave, in an order that says nothing about the voters. Only the counting
   * method knows which ballots are valid.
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
  readonly ballots: number
  readonly counted: number
  /** The votes for `questions` that the archive claims; absent if the archive has no result. */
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
   * only if a decryption lacks its factor proof.
   */
  readonly irregular?: number
  /**
   * Every check in order. A failing check appears once for each place where it fails, up to MAX_AUDIT_PLACES
   * times. One more entry then counts the remaining failures.
   */
  readonly checks: readonly AuditCheck[]
}
