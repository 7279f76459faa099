/**
 * The tasks with which registrars end an election, fill a vacant seat, and dispose of its data. The table of offers
 * says whether an act is possible. The requests say who must still sign it, and by when.
 */

import type { Member } from '../../../../client/group/member.ts'
import {
  awaitsCount,
  hasCountBegun,
  hasEndedWithoutResult,
  hasResult,
  isBeforeClosing,
  isDraft,
} from '../../../../core/ledger/record/status.ts'
import { isDeclarable } from '../../../office/acts/declaration/declaration.ts'
import { mayHold } from '../../../office/acts/disposal/hold.ts'
import type { Offer } from '../../../office/acts/offer.ts'
import { findOffer, type OfferedAct, type Scopes } from '../../../office/acts/offers.ts'
import { awaitsTotals, hasTooFewBallots } from '../../../office/acts/release/release.ts'
import { selectAll } from '../../../office/acts/requests/subjects.ts'
import type { VacantSeat } from '../../../office/acts/succession.ts'
import { declaredAt } from '../ending.ts'
import { liveAmong } from '../members.ts'
import { needsOwnSignature } from '../paper/status.ts'
import {
  blocked,
  done,
  doneIf,
  type ElectionSnapshot,
  isRegistrar,
  jointMembers,
  optional,
  passed,
  requestsIn,
  signing,
  type TaskRule,
  todo,
} from './task.ts'

/** Returns what the table offers this clerk. A clerk without a seat sees what the registrars can do. */
function offerIn<A extends OfferedAct>(snapshot: ElectionSnapshot, act: A): Offer<Scopes[A]> | undefined {
  const { joint, slowest, now } = snapshot
  const registrar = isRegistrar(snapshot) ? snapshot.registrar : slowest?.registrars[0]
  // The page of a meeting acts for all its motions.
  return joint && findOffer(act, joint.roster ? selectAll(joint) : joint, { registrar, now })
}

/** Returns the elections of the group that need a declaration, or have one. */
function toDeclare(snapshot: ElectionSnapshot): readonly Member[] {
  return jointMembers(snapshot).filter(isDeclarable)
}

/** Whether a result of these elections, or one that is still to come, lacks its declaration. */
export function lacksDeclaration(snapshot: ElectionSnapshot): boolean {
  return toDeclare(snapshot).some(({ status }) => status !== 'declared')
}

/** The task exists from the start if the draft asks for a release, and otherwise only while the count waits. */
export const release: TaskRule = (snapshot) => {
  // The decision about too few ballots includes the release.
  if (offerIn(snapshot, 'count-others')?.ok) return undefined

  const requests = requestsIn(snapshot, 'release').filter(
    ({ waiting }) => waiting || offerIn(snapshot, 'release')?.ok,
  )
  const isUnreleased = snapshot.members.some((member) => awaitsCount(member) && !member.releasedAt)
  const lacksPaper = isUnreleased && jointMembers(snapshot).some(awaitsTotals)
  if (requests.length > 0 || lacksPaper) {
    if (needsOwnSignature(snapshot.files.paper)) return blocked('release', 'not-struck')
    // The request has the deadline of an election that does not wait for its totals.
    return lacksPaper
      ? { ...blocked('release', 'no-totals'), request: requests[0] }
      : signing('release', requests, snapshot)
  }

  const live = liveAmong(snapshot.members)
  if (!live.some(({ terms, releasedAt }) => terms.release || releasedAt)) return undefined
  if (live.every(({ releasedAt }) => releasedAt)) return done('release')
  if (live.every(hasCountBegun)) return passed('release')
  if (live.some(hasTooFewBallots)) return blocked('release', 'too-few')
  return blocked('release', live.some(isBeforeClosing) ? 'not-closed' : 'others-vote')
}

export const declare: TaskRule = (snapshot) => {
  const id = snapshot.slowest?.isVotedOn === false ? 'declare-all' : 'declare'
  const members = toDeclare(snapshot)
  if (members.length === 0) return undefined
  if (!lacksDeclaration(snapshot)) return done(id)

  const requests = requestsIn(snapshot, 'declare')
  const asked = requests.filter(({ waiting }) => waiting)
  if (asked.length > 0) return signing(id, asked, snapshot)

  const offer = requests[0] && offerIn(snapshot, 'declare')
  if (offer?.ok)
    return signing(offer.value.contests.some(({ ties }) => ties.length > 0) ? 'lot' : id, requests, snapshot)
  // The task's page leads to the sealed ballots that must be opened first.
  if (offer?.error.code === 'difference-open') return signing(id, requests, snapshot)
  const lacksPaper = members.some((member) => hasResult(member) && member.lacksPaperTotals)
  return blocked(id, lacksPaper ? 'no-totals' : 'no-result')
}

export const print: TaskRule = (snapshot) => {
  const members = toDeclare(snapshot)
  if (members.length === 0 || (!snapshot.files.hasDraft && !isRegistrar(snapshot))) return undefined
  const time = declaredAt(members)
  if (time === 0) return blocked('declaration', 'not-declared')
  return doneIf('declaration', (snapshot.files.printedDeclaration ?? 0) >= time)
}

/** Whether work waits for a seat. Only a later motion or a copy needs an administrator or a new trustee. */
function isNeeded({ office, members }: VacantSeat): boolean {
  return liveAmong(members).some(
    (member) => office === 'registrar' || !member.isVotedOn || (isDraft(member) && office !== 'trustee'),
  )
}

export const successor: TaskRule = (snapshot) => {
  const { joint, vacancies = [], isRemoved, registrar } = snapshot
  const asker = { ...snapshot, registrar: isRemoved ? undefined : registrar }
  const offer = joint && vacancies[0] && findOffer('successor', joint, asker)
  if (offer?.ok && offer.value.office === 'administrator') return todo('successor')

  const requests = requestsIn(snapshot, 'succeed')
  if (requests.length > 0) return signing('successor', requests, snapshot)
  if (!offer) return undefined
  if (!offer.ok) {
    // The other refusals say that the seat is for other officers to fill.
    const isOwnSeat = offer.error.code === 'change-invalid' && offer.error.remedy === undefined
    return isOwnSeat ? blocked('successor', 'no-successor') : undefined
  }

  // A copy must name the present officers of its original.
  const isDue =
    vacancies.some((seat) => seat.successors.length > 0 && isNeeded(seat)) ||
    snapshot.members.every((member) => hasEndedWithoutResult(member) && member.isVotedOn)
  return optional(todo('successor'), !isDue)
}

/** Returns the offices in which this desk's keys can hold the vote. */
export function listHolderOffices(snapshot: ElectionSnapshot): readonly ('registrar' | 'administrator')[] {
  return (['registrar', 'administrator'] as const).filter((office) => {
    const key = office === 'registrar' && snapshot.isRemoved ? undefined : snapshot[office]
    return key !== undefined && jointMembers(snapshot).some((member) => mayHold(member, office, key))
  })
}

/** A scheduled disposal stays in sight of every officer, because each of them can stop it. */
export const disposal: TaskRule = (snapshot) => {
  const members = jointMembers(snapshot)
  if (listHolderOffices(snapshot).length === 0) return undefined
  if (members.some(({ isDisposed }) => isDisposed)) return done('disposal')
  if (members.some(({ isDisposalScheduled }) => isDisposalScheduled)) return todo('disposal-due')
  const requests = requestsIn(snapshot, 'dispose')
  return requests.length > 0 ? signing('disposal', requests, snapshot) : undefined
}
