/**
 * The model of one election: what screens may know of it, derived once from its certified record. A member has
 * a `status`, so the questions of `core/ledger/record/status.ts` apply to it.
 */

import type { Provisions } from '../../core/election/rules/provisions.ts'
import { companionOf, shownDraft } from '../../core/ledger/record/companion.ts'
import {
  closingOf,
  eligibleOf,
  openingOf,
  provisionsOf,
  votersOnPaper,
} from '../../core/ledger/record/course.ts'
import { isDisposed } from '../../core/ledger/record/disposal.ts'
import { administratorOf, registrarsOf } from '../../core/ledger/record/registrars.ts'
import { type ElectionStatus, statusOf } from '../../core/ledger/record/status.ts'
import type { ElectionDraft, ElectionRecord } from '../../core/ledger/types.ts'
import type { CertifiedElection } from '../types.ts'
/** The facts of one election. Times are in milliseconds since 1970. */
export interface Member {
  /** The source of the facts, for plans and audits. Desk and commands do not read it. */
  readonly record: ElectionRecord
  readonly uuid: string
  /** The whole name. That of an electorate begins with its poll's. */
  readonly title: string
  /** The questions as voters see them, with a budget's projects. */
  readonly questions: ElectionDraft['questions']
  readonly status: ElectionStatus
  /** The draft's provisions. */
  readonly terms: Provisions
  readonly timeZone: string | undefined
  /** It means nothing while `awaitsOpening` is set. */
  readonly opensAt: number
  readonly awaitsOpening: boolean
  readonly closesAt: number
  /** The present holders of the offices, and how many registrars must sign. */
  readonly administrator: Uint8Array
  readonly registrars: readonly Uint8Array[]
  readonly registrarThreshold: number
  /** The accepted roll. */
  readonly roll: ElectionRecord['roll']
  /** The number of people who may vote; 0 until the roll is accepted. */
  readonly voters: number
  /** The number of ballots on the board, and of voters who have one that counts. */
  readonly ballots: number
  readonly voted: number
  /** The number of voters who are struck off, because they vote on paper. */
  readonly votersOnPaper: number
  /** The uuids of the election that this one corrects, and of the copy that has taken its place. */
  readonly corrects: string | undefined
  readonly successor: string | undefined
  readonly declaredAt: number | undefined
  readonly isDisposed: boolean
}

/** A member with its ceremony, and the block at which it was read. */
export type CertifiedMember = CertifiedElection & Member

const members = new WeakMap<object, Member>()

/** Adds the facts of its election to a read, or to anything else that holds a record. */
export function memberOf<T extends Pick<Member, 'record'>>(holder: T): T & Member {
  const member = members.get(holder) ?? { ...holder, ...deriveFacts(holder.record) }
  members.set(holder, member).set(member, member)
  return member as T & Member
}

function deriveFacts(record: ElectionRecord): Member {
  const { uuid, name, questions, registrarThreshold } = shownDraft(record)
  const { timeZone, corrects } = companionOf(record)
  const { roll, ballots, voted, course, ending } = record
  return {
    record,
    uuid,
    title: name,
    questions,
    status: statusOf(record),
    terms: provisionsOf(record),
    timeZone,
    opensAt: openingOf(record),
    awaitsOpening: course?.awaitsOpening === true,
    closesAt: closingOf(record),
    administrator: administratorOf(record),
    registrars: registrarsOf(record),
    registrarThreshold,
    roll,
    voters: eligibleOf(record)?.voters ?? 0,
    ballots,
    voted,
    votersOnPaper: votersOnPaper(record),
    corrects,
    successor: course?.successor,
    declaredAt: ending?.declaration?.time,
    isDisposed: isDisposed(record),
  }
}
