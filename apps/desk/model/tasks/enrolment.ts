/**
 * The tasks of an election whose voters log in. If the election has exchanges, the registrars first sign each
 * exchange's roll. The election's own roll is then derived from the results of the exchanges.
 */

import type { Member, MemberWithCeremony } from '../../../../client/group/member.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { compact, countWhere } from '../../../../core/base/lists.ts'
import { exchangeIn, isReserveOf } from '../../../../core/election/exchange/exchange.ts'
import {
  hasCountBegun,
  hasEndedWithoutResult,
  hasResult,
  isDraft,
} from '../../../../core/ledger/record/status.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import { checkRollPublication, takesRoll } from '../../../office/acts/roll/checks.ts'
import { awaitedForResult } from '../../../office/acts/standing.ts'
import { requestsOfKind } from '../../../office/network/queries/requests.ts'
import { liveAmong } from '../members.ts'
import { namesMaker } from '../voters/maker.ts'
import { hasDigits } from './return-codes.ts'
import {
  awaiting,
  blocked,
  type ClerkTask,
  done,
  type ElectionSnapshot,
  isRegistrar,
  signing,
  type TaskRule,
  type TaskStatus,
  todo,
} from './task.ts'

/** Whether voters log in instead of getting voting codes. */
export function logsIn({ files, exchanges = [] }: ElectionSnapshot): boolean {
  return files.logsIn === true || exchanges.length > 0
}

/**
 * Whether it is still unknown to this registrar's desk if the voters log in. The desk can only find out from
 * a draft that it made itself, from an exchange, or from the evidence files that the clerk imports from the
 * enrolment servers.
 */
export function mayLogIn(snapshot: ElectionSnapshot): boolean {
  const { slowest, files } = snapshot
  if (slowest?.series && (snapshot.single || slowest.terms.spares)) return false
  if (hasDigits(snapshot) || namesMaker(snapshot)) return false
  return mayPublishRoll(snapshot) && !files.hasDraft && files.roll === undefined
}

/** Whether this clerk can publish a roll of voting codes. */
export function mayPublishRoll(snapshot: ElectionSnapshot): boolean {
  if (snapshot.slowest === undefined || logsIn(snapshot)) return false
  return offerOf(() => checkRollPublication({ selected: snapshot.members }, snapshot)).ok
}

/**
 * Returns the exchange in use for each group of voters. This is the group's first exchange, or the reserve
 * exchange if the first one was abandoned. Leaves out any group in which enrolment was possible but no voter
 * enrolled.
 */
export function heldExchanges({
  exchanges = [],
  files: { exchangesWithVoters },
}: ElectionSnapshot): readonly MemberWithCeremony[] {
  const hasVoters = ({ roll, uuid }: Member): boolean =>
    roll !== undefined || exchangesWithVoters?.includes(uuid) !== false
  const hasKey = ({ ceremony }: MemberWithCeremony): boolean => ceremony.step === 'done'

  return exchanges.flatMap((first) => {
    const stated = exchangeIn(first.questions)
    if (stated === undefined || stated.isReserve) return []
    const reserve = exchanges.find((candidate) => {
      const terms = exchangeIn(candidate.questions)
      return terms !== undefined && isReserveOf(terms, stated)
    })

    const group = compact([first, reserve])
    if (group.some(hasKey) && !group.some(hasVoters)) return []
    // Also use the reserve if only the reserve has voters. This happens if a group's only voter enrols for
    // the reserve but not for the first exchange.
    const isLost = hasEndedWithoutResult(first) || (!hasVoters(first) && group.some(hasVoters))
    return isLost ? (reserve ?? first) : first
  })
}

/**
 * Returns the exchanges that are in use and not abandoned. An abandoned exchange must not stop the election.
 * If it did, a dishonest enrolment server could stop the election with the help of a single voter who is
 * alone in a group. The clerk is warned about abandoned exchanges before signing.
 */
export function livingExchanges(snapshot: ElectionSnapshot): readonly MemberWithCeremony[] {
  return liveAmong(heldExchanges(snapshot))
}

/** Returns the elections whose rolls follow from the enrolment servers' evidence: the exchanges in use, if any. */
export function enrolledIn(snapshot: ElectionSnapshot): readonly Member[] {
  const { members } = snapshot
  const held = heldExchanges(snapshot)
  if (held.length > 0) return held
  if (members.length === 1) return members
  // Leave out withdrawn ballot papers, and corrected ones, whose voters enrol anew.
  return members.filter((paper) => paper.corrects === undefined && (paper.roll ?? takesRoll(paper)))
}

/**
 * Maps the uuid of each election from {@link enrolledIn} to the hash of its accepted roll, in hexadecimal.
 * Skips those without an accepted roll.
 */
export function acceptedRolls(snapshot: ElectionSnapshot): ReadonlyMap<string, string> {
  return new Map(
    enrolledIn(snapshot).flatMap(({ uuid, roll }) => (roll === undefined ? [] : [[uuid, toHex(roll.hash)]])),
  )
}

/** Returns a function that names a registrar by its key in hexadecimal, as evidence files have it. */
export function namerOf({ nameOf }: ElectionSnapshot): (key: string) => string {
  return (key) => nameOf(fromHex(key)!)
}

/** Returns the task of signing the rolls of `elections`. */
function signRolls(
  id: ClerkTask['id'],
  snapshot: ElectionSnapshot,
  elections: readonly Member[],
): TaskStatus {
  const open = elections.filter(({ roll }) => roll === undefined)
  const requests = requestsOfKind('roll', open, snapshot.now)
  return open.some(hasEndedWithoutResult) ? todo(id) : signing(id, requests, snapshot)
}

/** The task of signing the rolls that list the voters who have logged in and enrolled. */
const enrolment: TaskRule = (snapshot) => {
  if (!logsIn(snapshot) || !isRegistrar(snapshot)) return undefined
  if (snapshot.slowest === undefined) return blocked('enrolment', 'not-published')
  if (snapshot.files.voters === undefined) return blocked('enrolment', 'no-voters')

  // If registrars have signed different rolls, the clerks must compare their files.
  const isSplit = ({ roll, pendingRolls }: Member): boolean =>
    roll === undefined && countWhere(pendingRolls, ({ signers }) => signers.length > 0) > 1
  if (enrolledIn(snapshot).some(isSplit)) return todo('enrolment')

  const living = livingExchanges(snapshot)
  return signRolls('enrolment', snapshot, living.length > 0 ? living : enrolledIn(snapshot))
}

/** The task of waiting while the enrolment servers and the trustees carry out the exchange. */
const exchange: TaskRule = (snapshot) => {
  if (heldExchanges(snapshot).length === 0) return undefined
  const living = livingExchanges(snapshot)
  if (living.length === 0) return blocked('exchange', 'exchange-abandoned')
  if (living.some(isDraft)) return blocked('exchange', 'not-enrolled')

  const waiting = living.find((one) => !hasResult(one))
  if (waiting === undefined) return done('exchange')
  if (!hasCountBegun(waiting)) return awaiting('exchange', [], 0, waiting.planned.closesAt)
  return { id: 'exchange', state: 'awaited', awaited: { ...awaitedForResult(waiting), until: 0 } }
}

/** The task of signing the roll that results from the exchanges. All registrars compute the same roll. */
const exchanged: TaskRule = (snapshot) => {
  if (heldExchanges(snapshot).length === 0 || !isRegistrar(snapshot)) return undefined
  if (snapshot.acceptedRoll !== undefined) return done('exchanged')
  const living = livingExchanges(snapshot)
  if (living.length === 0 || !living.every(hasResult)) return blocked('exchanged', 'not-exchanged')
  return signRolls('exchanged', snapshot, snapshot.members)
}

export const ENROLMENT: readonly TaskRule[] = [enrolment, exchange, exchanged]

/** Restricts a rule to elections whose voters get voting codes. */
export function onlyWithCodes(rule: TaskRule): TaskRule {
  return (snapshot) => (logsIn(snapshot) ? undefined : rule(snapshot))
}
