/**
 * Defines the types `ClerkTask` and `ElectionSnapshot`. The rules in this folder derive an election's tasks
 * from its snapshot.
 */

import { isRegistrarOf, type Member, type MemberWithCeremony } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { ValidatorDecisions } from '../../../office/acts/offer.ts'
import type { AwaitedPeople } from '../../../office/acts/standing.ts'
import type { VacantSeat } from '../../../office/acts/succession.ts'
import {
  awaits,
  requestsOf,
  type SignatureRequest,
  type SignatureRequestKind,
} from '../../../office/network/queries/requests.ts'
import type { GroupSelection } from '../../../office/network/queries/selection.ts'
import { isSameKey } from '../../store/keys.ts'
import type { MailsSent } from '../../store/mail.ts'
import type { PaperStatus } from '../paper/status.ts'
import type { SafekeepingStatus } from '../safekeeping/status.ts'
import type { SpareLetter } from '../spares.ts'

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
   * the enrolment servers' evidence files.
   */
  readonly exchangesWithVoters?: readonly string[] | undefined
  /** Whether the draft has had a trial run on the voters' page. */
  readonly isTried?: boolean
  /** The number of people on the list of voters, once the clerk has accepted one. */
  readonly voters?: number | undefined
  /** The hash of the roll in hexadecimal, once the voting codes are made. */
  readonly roll?: string | undefined
  /** Whether this desk has compared the accepted roll with its own list, and still has that register. */
  readonly hasKeptRegister?: boolean
  readonly safekeeping?: SafekeepingStatus | undefined
  /** The hashes of the other rolls for which this desk keeps codes. */
  readonly codeSets?: readonly string[]
  /** When voting begins according to this desk's draft. */
  readonly opensAt?: number | undefined
  /** Whether this desk has recounted the result. */
  readonly isRecounted?: boolean
  /** Whether all letters are printed. */
  readonly isPrinted: boolean
  /** Whether the public files are archived, and the private ones deleted. */
  readonly isPutAway?: boolean
  /** Whether the list of voters has no column of e-mail addresses. */
  readonly lacksMailAddresses?: boolean
  /** The sent e-mails; undefined if there are none. */
  readonly mails?: MailsSent | undefined
  readonly paper?: PaperStatus
  /** Whether people can also vote on paper; undefined if neither the election nor this desk says so. */
  readonly allowsPaper?: boolean | undefined
  /** The time of the latest declaration that the clerk has printed. */
  readonly printedDeclaration?: number | undefined
  /** For each election's uuid, the ids of the requests whose follow-up is done. */
  readonly followedUp?: Readonly<Record<string, readonly string[]>>
  /** The acts of a copy's originals whose spare letters are still the voters' codes. */
  readonly inherited?: readonly SignatureRequest[]
  /** The uuids of the corrected copies of which voters need not hear. */
  readonly unnoticed?: readonly string[]
  /** The changes of voters that a corrected paper lacks, by the id of their request on another paper. */
  readonly lagging?: readonly string[]
  /** The spare letters by request id. They are read only while one must be handed out. */
  readonly spareLetters?: ReadonlyMap<string, SpareLetter> | undefined
  /**
   * The day on which the list of people who have voted must be deleted, such as `2027-06-14`. Undefined if
   * there is no such list.
   */
  readonly attendance?: string | undefined
}

export interface ElectionSnapshot extends GroupSelection {
  /** The current time, in milliseconds since 1970. */
  readonly now: number
  /** The election's exchanges, if it has any. */
  readonly exchanges?: readonly MemberWithCeremony[]
  /** The elections that are released and declared together: a poll, a meeting, or else the members. */
  readonly joint?: GroupModel | undefined
  readonly decisions?: ValidatorDecisions | undefined
  /** The seats whose holders the validators have removed. */
  readonly vacancies?: readonly VacantSeat[] | undefined
  /** Whether the validators have removed this desk's registrar. */
  readonly isRemoved?: boolean | undefined
  readonly administratorName?: string | undefined
  readonly files: DeskFiles
  /** For a corrected copy: the registrar of this election who published the original's accepted roll. */
  readonly originalMaker?: Uint8Array | undefined
  /** The clerk's public keys as administrator and as registrar; undefined for a role that the clerk lacks. */
  readonly administrator?: Uint8Array | undefined
  readonly registrar?: Uint8Array | undefined
  /** Returns the name of a registrar. */
  readonly nameOf: (registrar: Uint8Array) => string
}

export type TaskId = keyof Texts['elections']['tasks']

/** Why a task cannot start yet. */
export type TaskObstacle = keyof Texts['elections']['obstacles']

export interface ClerkTask {
  readonly id: TaskId
  readonly part: 'before' | 'during' | 'after'
  /** `passed`: this desk has not done the task, and no longer needs to. */
  readonly state: 'todo' | 'done' | 'passed' | 'blocked' | 'awaited'
  /** The act that this task signs or follows up. */
  readonly request?: SignatureRequest | undefined
  readonly obstacle?: TaskObstacle
  /** Whether the election can go on without this task. */
  readonly isOptional?: boolean
  /**
   * The people that the task is waiting for (`names`), how many of them must act (`needed`), and their
   * deadline (`until`). `names` is empty if the task is only waiting for the time `until` to arrive.
   */
  readonly awaited?: AwaitedPeople & { readonly until: number }
}

/** A task before it is sorted into a part of the list. */
export type TaskStatus = Omit<ClerkTask, 'part'>

/** Returns a task, or undefined if it does not concern this desk. */
export type TaskRule = (snapshot: ElectionSnapshot) => TaskStatus | undefined

export const blocked = (id: TaskId, obstacle: TaskObstacle): TaskStatus => ({
  id,
  state: 'blocked',
  obstacle,
})
export const done = (id: TaskId): TaskStatus => ({ id, state: 'done' })
export const passed = (id: TaskId): TaskStatus => ({ id, state: 'passed' })
export const todo = (id: TaskId): TaskStatus => ({ id, state: 'todo' })

export const doneIf = (id: TaskId, isDone: boolean | undefined): TaskStatus => (isDone ? done(id) : todo(id))
export const optional = (task: TaskStatus, isOptional = true): TaskStatus => ({ ...task, isOptional })

/** Returns a task that waits for `needed` of these people, or else only for the time `until`. */
export function awaiting(id: TaskId, names: readonly string[], needed: number, until = 0): TaskStatus {
  return { id, state: 'awaited', awaited: { names, needed, until } }
}

/** Whether `key` is the public key of this desk's registrar. */
export function isOwnKey({ registrar }: ElectionSnapshot, key: Uint8Array | undefined): boolean {
  return isSameKey(key, registrar)
}

/** Whether this desk's registrar is among `keys`. */
export function hasOwnKey(snapshot: ElectionSnapshot, keys: readonly Uint8Array[] = []): boolean {
  return keys.some((key) => isOwnKey(snapshot, key))
}

/**
 * Whether the clerk is one of the election's registrars. If the election is not published yet, it is enough
 * that the clerk has a registrar key.
 */
export function isRegistrar({ slowest, registrar }: ElectionSnapshot): boolean {
  return slowest ? isRegistrarOf(slowest, registrar) : registrar !== undefined
}

/** Returns the elections that are released and declared together, as this desk has last read them. */
export function jointMembers({
  joint,
  members,
}: GroupSelection & Pick<ElectionSnapshot, 'joint'>): readonly Member[] {
  return joint?.members ?? members
}

/** Returns all requests, or those of one kind that lack signatures. */
export function requestsIn(
  snapshot: ElectionSnapshot,
  kind?: SignatureRequestKind,
): readonly SignatureRequest[] {
  const { joint, members, now } = snapshot
  const motions = joint?.roster ? joint.votes : []
  const requests = requestsOf([...motions, ...members], now, jointMembers(snapshot))
  return [...requests, ...(snapshot.files.inherited ?? [])].filter(
    (request) => kind === undefined || (request.kind === kind && request.missing > 0),
  )
}

/** Returns the task of signing `requests`. Once this clerk has signed them all, it waits for the others. */
export function signing(
  id: TaskId,
  requests: readonly SignatureRequest[],
  snapshot: ElectionSnapshot,
): TaskStatus {
  const request = requests.find((one) => !snapshot.isRemoved && awaits(one, snapshot.registrar))
  if (request) return { ...todo(id), request }
  return requests[0] === undefined ? done(id) : waiting(id, requests[0], snapshot)
}

/** Returns the task of waiting for the other registrars to sign. */
export function waiting(id: TaskId, request: SignatureRequest, snapshot: ElectionSnapshot): TaskStatus {
  const names = request.awaited.filter((key) => !isOwnKey(snapshot, key)).map(snapshot.nameOf)
  return { ...awaiting(id, names, Math.min(names.length, request.missing), request.deadline), request }
}
