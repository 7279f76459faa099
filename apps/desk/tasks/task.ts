/** The types of tasks, and of the situation from which the rules in this folder derive them. */

import type { ElectionWithCeremony } from '../../../client/index.ts'
import { equalBytes } from '../../../core/base/index.ts'
import type { Phase } from '../../../core/ledger/index.ts'

/** A summary of this desk's files of an election. */
export interface DeskFiles {
  /** Whether the election was drafted at this desk. */
  readonly hasDraft: boolean
  /** Whether the draft has no mistakes. */
  readonly isDraftComplete: boolean
  /** Whether several groups vote, each with a list and tasks of its own once the election is published. */
  readonly isForGroups?: boolean
  /** Whether voters log in, instead of getting voting codes from this desk. */
  readonly logsIn?: boolean
  /**
   * The uuids of the exchanges that have voters. Known once enrolment is over and the clerk has imported the
   * evidence.
   */
  readonly exchangesWithVoters?: readonly string[] | undefined
  /** Whether the draft has had a trial run on the voters' page. */
  readonly isTried?: boolean
  /** The number of voters on the accepted list; undefined without a list. */
  readonly voters?: number | undefined
  /** The hash of the roll in hexadecimal, once the voting codes are made. */
  readonly roll?: string | undefined
  /** Whether all letters are printed. */
  readonly isPrinted: boolean
  /** Whether the public files are archived, and the private ones deleted. */
  readonly isPutAway?: boolean
  /** The sent e-mails; undefined if there are none. */
  readonly mails?: MailsSent | undefined
  /**
   * The voters on paper at this desk: how many wait to be struck off, and how many this registrar has struck
   * off. `isChecked` is set once the clerk has looked for double votes.
   */
  readonly paper?: { readonly waiting: number; readonly sent: number; readonly isChecked: boolean }
  /**
   * The day on which the list of who has voted must be destroyed, such as `2027-06-14`; undefined without a
   * list.
   */
  readonly attendance?: string | undefined
}

export interface MailsSent {
  /** Whether the mailing of the notice or of the codes is finished: each e-mail was sent or has failed. */
  readonly isAnnounced: boolean
  /** Whether all voters got their codes by e-mail, so that no letter is needed. */
  readonly hasReplacedLetters: boolean
  readonly isReminded: boolean
  /** The number of voters whose e-mail was refused or returned, and who were not reached in another way. */
  readonly unreached: number
}

export interface Situation {
  /** Milliseconds since 1970. */
  readonly now: number
  /**
   * The certified record; undefined if the election is not published, or if the network has not answered yet.
   */
  readonly election?: ElectionWithCeremony | undefined
  /** The exchanges of the election, as certified; none if the network has none. */
  readonly exchanges?: readonly ElectionWithCeremony[]
  readonly files: DeskFiles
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
  | 'enrolment'
  | 'exchange'
  | 'exchanged'
  | 'letters'
  | 'mail'
  | 'remind'
  | 'unreached'
  | 'voting'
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
  | 'not-closed'
  | 'no-result'

export interface Task {
  readonly id: TaskId
  readonly part: 'before' | 'during' | 'after'
  readonly state: 'todo' | 'done' | 'blocked' | 'awaited'
  readonly obstacle?: Obstacle
  /** Whether the election can go on without this task. */
  readonly isOptional?: boolean
  /**
   * The people that the task waits for, how many of them must act, and their deadline. `names` is empty if
   * the task only waits until the time `until`.
   */
  readonly awaited?: {
    readonly names: readonly string[]
    readonly needed: number
    /**
     * The number of people at the start of `names` who must all act. These people are included in `needed`.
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
export const todo = (id: TaskId): Omit<Task, 'part'> => ({ id, state: 'todo' })

/**
 * Whether the clerk is one of the election's registrars. For an unpublished election, any registrar's key
 * counts.
 */
export function isRegistrar({ election, registrar }: Situation): boolean {
  if (registrar === undefined) return false
  return election?.record.draft.registrars.some((one) => equalBytes(one, registrar)) ?? true
}

/** The phases after the voting. */
export const CLOSED: readonly Phase[] = ['sorting', 'decrypting', 'tallied']
