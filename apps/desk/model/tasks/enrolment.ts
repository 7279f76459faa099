/**
 * The tasks of an election whose voters log in. If the election has exchanges, the registrars first sign each
 * exchange's roll. The election's own roll is then derived from the results of the exchanges.
 */

import type { ElectionWithCeremony } from '../../../../client/index.ts'
import { toHex } from '../../../../core/base/index.ts'
import { exchangeIn, isReserveOf } from '../../../../core/election/internal.ts'
import {
  companionOf,
  type ElectionRecord,
  hasCountBegun,
  hasResult,
  isDraft,
  isVoid,
} from '../../../../core/ledger/index.ts'
import { requestsOf } from '../../../office/reading/chain/requests.ts'
import { recordsOf } from '../members.ts'
import { namesMaker } from '../voters/maker.ts'
import { awaitedForResult } from './after.ts'
import { hasDigits } from './return-codes.ts'
import {
  blocked,
  done,
  isRegistrar,
  type TaskRule,
  type ElectionSnapshot,
  signing,
  type ClerkTask,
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
export function mayLogIn(situation: ElectionSnapshot): boolean {
  const { slowest, files } = situation
  if (slowest !== undefined && companionOf(slowest.record).series !== undefined) return false
  if (hasDigits(situation) || namesMaker(situation)) return false
  return mayPublishRoll(situation) && !files.hasDraft && files.roll === undefined
}

/** Whether this clerk is a registrar of an election that still needs a roll of voting codes. */
export function mayPublishRoll(situation: ElectionSnapshot): boolean {
  const isOpen = isDraft(situation.slowest?.record) && situation.acceptedRoll === undefined
  return isOpen && isRegistrar(situation) && !logsIn(situation)
}

/**
 * Returns the exchange in use for each group of voters. This is the group's first exchange, or the reserve
 * exchange if the first one was abandoned. Leaves out any group in which enrolment was possible but no voter
 * enrolled.
 */
export function heldExchanges({
  exchanges = [],
  files: { exchangesWithVoters },
}: ElectionSnapshot): readonly ElectionWithCeremony[] {
  const statedBy = ({ record }: ElectionWithCeremony) => exchangeIn(record.draft.questions)
  const hasVoters = ({ record }: ElectionWithCeremony): boolean =>
    record.roll !== undefined || exchangesWithVoters?.includes(record.draft.uuid) !== false
  const hasKey = ({ ceremony }: ElectionWithCeremony): boolean => ceremony.step === 'done'
  return exchanges.flatMap((first) => {
    const stated = statedBy(first)
    if (stated === undefined || stated.isReserve) return []
    const reserve = exchanges.find((other) => {
      const its = statedBy(other)
      return its !== undefined && isReserveOf(its, stated)
    })
    const group = reserve === undefined ? [first] : [first, reserve]
    if (group.some(hasKey) && !group.some(hasVoters)) return []
    // Also use the reserve if only the reserve has voters. This happens if a group's only voter enrols for
    // the reserve but not for the first exchange.
    const isLost = isVoid(first.record) || (!hasVoters(first) && group.some(hasVoters))
    return isLost ? [reserve ?? first] : [first]
  })
}

/**
 * Returns the exchanges that are in use and not abandoned. An abandoned exchange must not stop the election.
 * If it did, a dishonest enrolment server could stop the election with the help of a single voter who is
 * alone in a group. The clerk is warned about abandoned exchanges before signing.
 */
export function livingExchanges(situation: ElectionSnapshot): readonly ElectionWithCeremony[] {
  return heldExchanges(situation).filter(({ record }) => !isVoid(record))
}

/**
 * Returns the records whose rolls are built from the enrolment servers' evidence files. These are the records
 * of the exchanges in use. If there are no exchanges, returns the record of the election itself.
 */
export function enrolledIn(situation: ElectionSnapshot): readonly ElectionRecord[] {
  const held = heldExchanges(situation).map(({ record }) => record)
  return held.length > 0 ? held : recordsOf(situation)
}

/**
 * Maps the uuid of each record from {@link enrolledIn} to the hash of its accepted roll, in hexadecimal.
 * Skips records without an accepted roll.
 */
export function acceptedRolls(situation: ElectionSnapshot): ReadonlyMap<string, string> {
  return new Map(
    enrolledIn(situation).flatMap(({ draft, roll }) =>
      roll === undefined ? [] : [[draft.uuid, toHex(roll.hash)]],
    ),
  )
}

/** Returns the task of signing the rolls of `elections`. */
function signRolls(
  id: ClerkTask['id'],
  situation: ElectionSnapshot,
  elections: readonly ElectionWithCeremony[],
): TaskStatus {
  const open = elections.map(({ record }) => record).filter(({ roll }) => roll === undefined)
  const requests = requestsOf(open, situation.now).filter(({ kind }) => kind === 'roll')
  return open.some(isVoid) ? todo(id) : signing(id, requests, situation)
}

/** The task of signing the rolls that list the voters who have logged in and enrolled. */
const enrolment: TaskRule = (situation) => {
  if (!logsIn(situation) || !isRegistrar(situation)) return undefined
  const { slowest, files } = situation
  if (slowest === undefined) return blocked('enrolment', 'not-published')
  if (files.voters === undefined) return blocked('enrolment', 'no-voters')
  // If registrars have signed different rolls, the clerks must compare their files.
  const isSplit = ({ roll, rolls }: ElectionRecord): boolean =>
    roll === undefined && rolls.filter(({ signers }) => signers.length > 0).length > 1
  if (enrolledIn(situation).some(isSplit)) return todo('enrolment')
  const held = heldExchanges(situation)
  const living = livingExchanges(situation)
  if (held.length === 0) return signRolls('enrolment', situation, situation.members)
  return signRolls('enrolment', situation, living.length === 0 ? held : living)
}

/** The task of waiting while the enrolment servers and the trustees carry out the exchange. */
const exchange: TaskRule = (situation) => {
  if (heldExchanges(situation).length === 0) return undefined
  const living = livingExchanges(situation)
  if (living.length === 0) return blocked('exchange', 'exchange-abandoned')
  if (living.some(({ record }) => isDraft(record))) return blocked('exchange', 'not-enrolled')
  const waiting = living.find(({ record }) => !hasResult(record))
  if (waiting === undefined) return done('exchange')
  const { draft } = waiting.record
  const isOver = hasCountBegun(waiting.record)
  const awaited = isOver ? awaitedForResult(waiting) : { names: [], needed: 0, until: draft.closesAt }
  return { id: 'exchange', state: 'awaited', awaited }
}

/** The task of signing the roll that results from the exchanges. All registrars compute the same roll. */
const exchanged: TaskRule = (situation) => {
  const held = heldExchanges(situation)
  if (held.length === 0 || !isRegistrar(situation)) return undefined
  if (situation.acceptedRoll !== undefined) return done('exchanged')
  const living = livingExchanges(situation)
  if (living.length === 0 || living.some(({ record }) => !hasResult(record)))
    return blocked('exchanged', 'not-exchanged')
  return signRolls('exchanged', situation, situation.members)
}

export const ENROLMENT: readonly TaskRule[] = [enrolment, exchange, exchanged]

/** Restricts a rule to elections whose voters get voting codes. */
export function onlyWithCodes(rule: TaskRule): TaskRule {
  return (situation) => (logsIn(situation) ? undefined : rule(situation))
}
