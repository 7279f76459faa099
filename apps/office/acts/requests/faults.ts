/** Words the reasons for which an election cannot take an act: those of the ledger, and those that only plans have. */

import { isRegistrarOf, type Member, memberFor } from '../../../../client/group/member.ts'
import { findObstacle } from '../../../../core/ledger/requests/acts.ts'
import type { PlanChange } from '../../../../core/ledger/types/changes.ts'
import type { WholeAct } from '../../../../core/ledger/types/requests.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { TEXTS, type Texts } from '../../../locales/compiled/office.ts'
import { say, type TranslatableMessage, textOf } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Remedy } from '../../base/diagnostics/remedy.ts'
import { briefTime, canShowTimesIn, machineTimeZone } from '../../base/format/local-time.ts'
import { oneLine } from '../../base/format/text.ts'
import type { MemberOrRecord } from '../../network/queries/records.ts'

/** An act that a registrar wants in one election. */
export interface ProposedChange<A extends WholeAct = PlanChange> {
  readonly record: ElectionRecord
  readonly change: A
}

/** A reason as data. Each `ActFault` of the ledger is one, so the compiler finds any that lacks its message. */
export interface Fault {
  readonly code: keyof Texts['fault']
  readonly values?: object | undefined
}

/** An election in which an act is impossible. `why` is the fault in English. */
export interface Obstacle {
  readonly record: ElectionRecord
  readonly fault: Fault
  readonly why: string
}

export interface SortedWishes<W> {
  readonly possible: readonly W[]
  readonly leftOut: readonly (W & Obstacle)[]
}

/** Returns the message of a fault. Its values have the fault's code as `rule`, and any `time` in this zone. */
export function sayFault({ code, values: given = {} }: Fault, timeZone = ''): TranslatableMessage {
  const { time, detail } = given as { readonly time?: number; readonly detail?: string }
  const findZone = (): string => (canShowTimesIn(timeZone) ? timeZone : machineTimeZone())
  const values = time === undefined ? given : { ...given, time: briefTime(time, findZone()) }
  const entry = say.fault[code] as (values?: object) => TranslatableMessage
  const word =
    typeof TEXTS.fault[code] === 'string' ? (say.fault[code] as TranslatableMessage) : entry(values)
  // Only English has the ledger's `detail`. Other desks show it among the folded details of the error.
  return Object.assign((texts: Texts) => (texts === TEXTS && detail) || word(texts), {
    values: { rule: code, ...values },
  })
}

/** Refuses an act in one election. `frame` is the message that joins its name and the fault. */
export function rejectionError(
  record: ElectionRecord,
  fault: Fault,
  remedy?: Remedy,
  frame: typeof say.request.refused = say.request.refused,
): Refusal {
  const words = sayFault(fault, memberFor(record).timeZone)
  const message = frame({ election: electionName(record), fault: words })
  return new Refusal('change-invalid', message, remedy, { ...words.values, fault: textOf(words) })
}

/** Adds English details to a refusal. The terminal prints them, and the desk has them under its folded details. */
export function withEnglishDetails(refusal: Refusal, details: readonly string[], separator = ' '): Refusal {
  return Object.assign(refusal, { message: [refusal.message, ...details].join(separator) })
}

/** Splits wishes into the possible ones and the others. Only a release depends on the request's `reason`. */
export function sortWishes<W extends ProposedChange<WholeAct>>(
  wishes: readonly W[],
  now: number,
  reason?: string,
): SortedWishes<W> {
  const possible: W[] = []
  const leftOut: (W & Obstacle)[] = []
  for (const wish of wishes) {
    const fault = findObstacle(wish.record, wish.change, now, reason)
    if (fault) leftOut.push({ ...wish, fault, why: fault.detail })
    else possible.push(wish)
  }
  return { possible, leftOut }
}

/** Fails with the first of these obstacles, if there is one. */
export function requireNoObstacle([first]: readonly Obstacle[]): void {
  if (first) throw rejectionError(first.record, first.fault)
}

/** Fails unless this key is that of a registrar in one of these elections. */
export function requireSeat(
  elections: readonly { readonly record: ElectionRecord }[],
  registrar: Uint8Array | undefined,
): void {
  if (!elections.some(({ record }) => isRegistrarOf(memberFor(record), registrar)))
    throw new Refusal('unknown-registrar', say.request.notYours)
}

/** Names an election. The uuid comes first, so no name can pose as it. */
export function electionName(election: MemberOrRecord): string {
  const { uuid, title } = asMember(election)
  return `${uuid} "${oneLine(title)}"`
}

/** Lets a rule serve screens, which hold members, and plans, which hold records. */
export function asMember(election: MemberOrRecord): Member {
  return 'record' in election ? election : memberFor(election)
}
