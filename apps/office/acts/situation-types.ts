/** The types of an officer's situation. `psephos/office` exports them, so they are plain data. */

import type { Wait } from '../../../client/group/member.ts'
import type { ElectionStatus } from '../../../core/ledger/record/status.ts'
/** An act that the officer can plan now. Times are in ISO 8601. */
export interface PossibleAct {
  readonly isPossible: true
  /** The uuids of the elections that the act is for. */
  readonly elections: readonly string[]
  /** The first and the last time of a new closing, and one that a plan takes. */
  readonly closing?: { readonly from: string; readonly to: string; readonly suggested: string }
  /** The names of the candidates who can withdraw. */
  readonly candidates?: readonly string[]
}

/** The refusal that the act's plan would meet. */
export interface RefusedAct {
  readonly isPossible: false
  readonly code: string
  readonly message: string
  readonly values: Readonly<Record<string, unknown>>
}

/** How a vote stands for one officer. Later releases may add acts. */
export interface Situation {
  /** The status of the election that is furthest behind. */
  readonly status: ElectionStatus
  /** What that election waits for. Missing once nothing more must happen. */
  readonly waitsFor?: Wait
  readonly acts: Readonly<Record<string, PossibleAct | RefusedAct>>
}
