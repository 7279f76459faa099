/**
 * Defines the types `Task` and `Situation`. The rules in this folder derive an election's tasks from its
 * situation.
 */

import type { ElectionWithCeremony } from '../../../../client/index.ts'
import { equalBytes } from '../../../../core/base/index.ts'

/** A summary of the files that this desk keeps for an election. */
export interface DeskFiles {
  /** Whether the election was drafted at this desk. */
  readonly hasDraft: boolean
  /** Whether the draft has no mistakes. */
  readonly isDraftComplete: boolean
  /**
   * Whether the draft is for several electorates. Once the election is published, each electorate has its own
   * list of voters and its own tasks.
   */
  readonly isForGroups?: boolean
  /** Whether voters log in, instead of getting voting codes from this desk. */
  readonly logsIn?: boolean
  /**
   * The uuids of the exchanges that have voters. Undefined until enrolment is over and the clerk has imported
   * the enrolment desks' evidence files.
   */
  readonly exchangesWithVoters?: readonly string[] | undefined
  /** Whether the draft has had a trial run on the voters' page. */
  readonly isTried?: boolean
  /**
   * The number of people on the list of voters that the clerk has accepted. Undefined if there is no such
   * list yet.
   */
  readonly voters?: number | undefined
  /** The hash of the roll in hexadecimal, once the voting codes are made. */
  readonly roll?: string | undefined
  /** When voting begins according to this desk's draft. */
  readonly opensAt?: number | undefined
  /** Whether this desk has recounted the result. */
  readonly isRecounted?: boolean
  /** Whether all letters are printed. */
  readonly isPrinted: boolean
  /** Whether the public files are archived, and the private ones deleted. */
  readonly isPutAway?: boolean
  /** The sent e-mails; undefined if there are none. */
  readonly mails?: MailsSent | undefined
  /**
   * Counts of the people who are ticked off at this desk as having voted on paper. `waiting` have yet to be
   * struck off, and `sent` have been struck off by this registrar. `isChecked` is set once the clerk has
   * checked whether any of them voted twice.
   */
  readonly paper?: { readonly waiting: number; readonly sent: number; readonly isChecked: boolean }
  /**
   * The day on which the list of people who have voted must be deleted, such as `2027-06-14`. Undefined if
   * there is no such list.
   */
  readonly attendance?: string | undefined
}

export interface MailsSent {
  /**
   * Whether the `notice` or the `codes` mailing is finished, meaning that each of its e-mails was sent or has
   * failed.
   */
  readonly isAnnounced: boolean
  /** Whether all voters got their codes by e-mail, so that no letter is needed. */
  readonly hasReplacedLetters: boolean
  readonly isReminded: boolean
  /**
   * The number of voters whose e-mail was refused or has bounced, and who have not been reached in another
   * way.
   */
  readonly unreached: number
}

export interface Situation {
  /** The current time, in milliseconds since 1970. */
  readonly now: number
  /**
   * The certified record; undefined if the election is not published, or if the network has not answered yet.
   */
  readonly election?: ElectionWithCeremony | undefined
  /** The certified records of the election's exchanges, if it has any. */
  readonly exchanges?: readonly ElectionWithCeremony[]
  /** The certified records of the ballot papers, if `election` stands for several. */
  readonly papers?: readonly ElectionWithCeremony[] | undefined
  readonly files: DeskFiles
  /** For a corrected copy: the registrar of this election who published the original's accepted roll. */
  readonly originalMaker?: Uint8Array | undefined
  /** The clerk's public keys as administrator and as registrar; undefined for a role that the clerk lacks. */
  readonly administrator?: Uint8Array | undefined
  readonly registrar?: Uint8Array | undefined
  /** Returns the name of a registrar. */
  readonly nameOf: (registrar: Uint8Array) => string
}

export type TaskId =
  | 'draft'
  | 'trial'
  | 'publish'
  | 'voters'
  | 'codes'
  | 'compare'
  | 'signatures'
  | 'key'
  | 'return-key'
  | 'enrolment'
  | 'exchange'
  | 'exchanged'
  | 'letters'
  | 'mail'
  | 'remind'
  | 'unreached'
  | 'requests'
  | 'hold'
  | 'voting'
  | 'calls'
  | 'meeting'
  | 'paper'
  | 'totals'
  | 'result'
  | 'put-away'
  | 'attendance'

/** Why a task cannot start yet. */
export type Obstacle =
  | 'draft-incomplete'
  | 'not-administrator'
  | 'not-published'
  | 'no-voters'
  | 'no-codes'
  | 'not-enrolled'
  | 'not-exchanged'
  | 'exchange-abandoned'
  | 'roll-not-accepted'
  | 'other-roll'
  | 'other-desk'
  | 'not-ready'
  | 'no-return-key'
  | 'not-closed'
  | 'held'
  | 'abandoned'
  | 'no-result'

export interface Task {
  readonly id: TaskId
  readonly part: 'before' | 'during' | 'after'
  /** `passed`: this desk has not done the task, and no longer needs to. */
  readonly state: 'todo' | 'done' | 'passed' | 'blocked' | 'awaited'
  readonly obstacle?: Obstacle
  /** Whether the election can go on without this task. */
  readonly isOptional?: boolean
  /**
   * The people that the task is waiting for (`names`), how many of them must act (`needed`), and their
   * deadline (`until`). `names` is empty if the task is only waiting for the time `until` to arrive.
   */
  readonly awaited?: {
    readonly names: readonly string[]
    readonly needed: number
    /**
     * How many of the people are mandatory. They come first in `names`, must all act, and are included in
     * `needed`.
     */
    readonly mandatory?: number
    readonly until: number
  }
}

/** Returns a task, or undefined if it does not concern this desk. */
export type Rule = (situation: Situation) => Omit<Task, 'part'> | undefined

export const blocked = (id: TaskId, obstacle: Obstacle): Omit<Task, 'part'> => ({
  id,
  state: 'blocked',
  obstacle,
})
export const done = (id: TaskId): Omit<Task, 'part'> => ({ id, state: 'done' })
export const passed = (id: TaskId): Omit<Task, 'part'> => ({ id, state: 'passed' })
export const todo = (id: TaskId): Omit<Task, 'part'> => ({ id, state: 'todo' })

/**
 * Whether the clerk is one of the election's registrars. If the election is not published yet, it is enough
 * that the clerk has a registrar key.
 */
export function isRegistrar({ election, registrar }: Situation): boolean {
  if (registrar === undefined) return false
  return election?.record.draft.registrars.some((one) => equalBytes(one, registrar)) ?? true
}
