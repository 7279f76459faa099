/** Defines the form in which a device sends and keeps a ballot. */

import type { BallotReplacement } from '../../core/election/ballots/replacement.ts'
import type { AnyBallot } from '../../core/election/question-types.ts'

/**
 * A signed ballot. `accelerator` is extra data that lets nodes verify the ballot faster. It is present only
 * if the election has no questions with lists, rankings or grades.
 */
export interface SignedBallot {
  readonly ballot: AnyBallot
  readonly accelerator?: Uint8Array
  /** Present if the ballot names one that it replaces (`replacement.ts`). */
  readonly replacement?: BallotReplacement
  /** Present if a budget of the election limits its ballots (`budget-answers.ts`). */
  readonly limitProof?: Uint8Array
}
