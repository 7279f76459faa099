/** The types of `psephos/office` for drafts. They follow from the schema of draft files. */

import type { Situation } from '../acts/situation-types.ts'
import type { ElectionFile, PapersFile, PollFile } from '../importing/drafts/file-types.ts'
import type { Plan, Registrar, RequestPlan, VoterRecord } from './api.ts'

/**
 * The fields of a draft file. A time can also be a `Date`, or milliseconds since 1970 as in an `Election`.
 * Write `satisfies DraftFields` after a draft, and the compiler finds misspelt and missing fields.
 */
export type DraftFields = WithTimes<ElectionFile | PollFile | PapersFile>

type WithTimes<Fields> = {
  readonly [Name in keyof Fields]: Name extends 'opensAt' | 'closesAt' | 'earliestClosing' | 'latestClosing'
    ? string | number | Date
    : Name extends 'exchange' | 'reserve'
      ? WithTimes<Fields[Name]>
      : Fields[Name]
}

/** An administrator's open key and connection. The methods fail with an `OfficeError`. */
export interface Administrator {
  /**
   * Plans to publish an election, a poll or several ballot papers, like `psephos election draft`. `draft` has
   * the fields of a draft file. Times such as `+1h` count from this call. With `voters`, the plan also checks
   * their weights and ballot papers. Paths of pictures count from `directory`, by default the working
   * directory.
   *
   * The same draft is published only once, and its times count from the call that first published it. Other
   * content under the same `uuid` fails with `election-exists`. A draft without `uuid` and dates stands for a new
   * election once the earlier one is being counted, or has ended.
   */
  planDraft(
    draft: DraftFields | object,
    options?: { readonly voters?: readonly VoterRecord[]; readonly directory?: string },
  ): Promise<Plan & { readonly id: string }>
  /**
   * Plans to publish a meeting, like `psephos meeting draft`. Each call plans a further meeting. `elections` has
   * the uuid of its roster, for `makeCodes` and the roll. The other methods take `id`.
   */
  planMeeting(
    meeting: object,
    options?: { readonly directory?: string },
  ): Promise<Plan & { readonly id: string }>
  /**
   * Plans the next motion, like `psephos meeting word` with its options. `sign` returns the motion's number. Each
   * plan words a further motion, which replaces those that no registrar has signed.
   */
  planWording(
    id: string,
    wording: {
      readonly question: string
      readonly description?: string
      readonly answers?: readonly string[]
      readonly majority?: string
      readonly quorum?: string
      readonly seats?: number
      readonly cannotWin?: readonly string[]
    },
  ): Promise<Plan<number>>
  /** Plans to withdraw a draft whose roll is not accepted yet, like `psephos election withdraw`. */
  planWithdrawal(id: string, options: { readonly reason: string }): Promise<RequestPlan>
  /** Like that of a registrar, but as the election's administrator. */
  planSuccessor: Registrar['planSuccessor']
  /** Like that of a registrar, but as the election's administrator. */
  planHold: Registrar['planHold']
  /** Says how a vote stands, and what this key can do now or why not, like `psephos election show --officer`. */
  situation(id: string): Promise<Situation>
  /** Disconnects from all peers. */
  close(): Promise<void>
  /** Closes at the end of the block of an `await using`. */
  [Symbol.asyncDispose](): Promise<void>
}
