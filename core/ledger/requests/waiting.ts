/** Reads and updates the requests that wait in an election's record. */
import { equalBytes } from '../../base/bytes.ts'
import { mergeLapsedStrikeCounts } from '../paper/waiting-strikes.ts'
import { supportersOf } from '../record/course.ts'
import { registrarSeatOf } from '../record/registrars.ts'
import type { ElectionEntry } from '../state/election-state.ts'
import { registrarRequestsOrEmpty, withRegistrarRequests } from '../state/update.ts'
import type { ElectionRecord, Request, RequestPart, Requests, WaitingRequest } from '../types.ts'
import { findRegistrarActError } from './acts.ts'

export function findWaitingRequest({ requests }: ElectionRecord, id: Uint8Array): WaitingRequest | undefined {
  return requests?.waiting.find((waiting) => equalBytes(waiting.id, id))
}

/** Whether a request was made or given up, and has not expired since. */
export function isRequestSpent({ requests }: ElectionRecord, id: Uint8Array): boolean {
  return requests?.spent.some((spent) => equalBytes(spent.id, id)) ?? false
}

/**
 * Returns the requests that have not expired and whose act is possible in this election. One that names
 * several elections may have its signatures in another one.
 */
export function waitingRequestsOf(record: ElectionRecord, time: number): readonly WaitingRequest[] {
  return (record.requests?.waiting ?? []).filter(
    ({ act, expiresAt, reason }) =>
      time < expiresAt && findRegistrarActError(record, act, time, reason) === undefined,
  )
}

/**
 * Returns how many more signatures a request needs in this election. Give the `vacant` seats if the rule
 * `vacantSeats` applies. If all seats are vacant, a succession lacks only the administrator's signature.
 */
export function countMissingSignatures(
  record: ElectionRecord,
  waiting: Pick<WaitingRequest, 'act' | 'signers' | 'retracted'>,
  vacant: readonly number[] = [],
): number {
  const { registrars, registrarThreshold } = record.draft
  const supporters = supportersOf(waiting)
  const belowThreshold = Math.max(0, registrarThreshold - supporters.length)

  const { act } = waiting
  if (act.kind !== 'succeed' || act.office !== 'registrar' || registrars.length === 1) return belowThreshold
  if (vacant.length === registrars.length) return 1

  const yetToSign = registrars.filter((_, seat) => !vacant.includes(seat) && !supporters.includes(seat))
  // If all registrars must sign, all others are enough to replace one of them.
  const others = supporters.filter((seat) => seat !== registrarSeatOf(record, act.leaving))
  return Math.min(belowThreshold, yetToSign.length, registrars.length - 1 - others.length)
}

/** Puts a request together from the records of its elections; undefined if one of them is missing. */
export function wholeRequest(records: readonly ElectionRecord[], id: Uint8Array): Request | undefined {
  const found = records.flatMap((record) => {
    const waiting = findWaitingRequest(record, id)
    return waiting === undefined ? [] : [{ uuid: record.draft.uuid, waiting }]
  })
  const first = found[0]?.waiting
  if (first?.elections !== found.length) return undefined

  const parts = sortPartsByUuid(found.map(({ uuid, waiting }) => ({ uuid, act: waiting.act })))
  return { parts, reason: first.reason, expiresAt: first.expiresAt }
}

export function sortPartsByUuid(parts: readonly RequestPart[]): readonly RequestPart[] {
  return parts.toSorted((a, b) => (a.uuid < b.uuid ? -1 : 1))
}

export function retractSeatSignature(waiting: WaitingRequest, seat: number): WaitingRequest {
  return supportersOf(waiting).includes(seat)
    ? { ...waiting, retracted: [...waiting.retracted, seat] }
    : waiting
}

/**
 * Voids the signatures of seats whose keys are removed. The requests stay even without signatures, because
 * other registrars may be about to sign them.
 */
export function voidSignaturesOfSeats<E extends ElectionEntry>(election: E, seats: readonly number[]): E {
  return withRegistrarRequests(election, ({ waiting }) => ({
    waiting: waiting.map((request) => seats.reduce(retractSeatSignature, request)),
  }))
}

/** Takes a seat out of all waiting requests, so that its successor can sign them. */
export function dropSeatSignatures<E extends ElectionEntry>(election: E, seat: number): E {
  const isOtherSeat = (other: number): boolean => other !== seat
  return withRegistrarRequests(election, ({ waiting }) => ({
    waiting: waiting.map((request) => ({
      ...request,
      signers: request.signers.filter(isOtherSeat),
      retracted: request.retracted.filter(isOtherSeat),
    })),
  }))
}

/**
 * Changes the waiting requests. One for this election alone is given up when it loses its last signature, so
 * that a record holds at most one set of paper totals for each registrar.
 */
export function editRequests<E extends ElectionEntry>(
  election: E,
  update: (before: Requests['waiting']) => Requests['waiting'],
): E {
  return withRegistrarRequests(election, (before) => {
    const updated = update(before.waiting)
    const dropped = updated.filter((request) => request.elections === 1 && supportersOf(request).length === 0)
    const spent = [...before.spent, ...dropped.map(({ id, expiresAt }) => ({ id, expiresAt }))]
    return { waiting: updated.filter((request) => !dropped.includes(request)), spent }
  })
}

/**
 * Drops the requests that have expired, and lets strikes lapse. Returns the same object if nothing changes.
 */
export function dropExpiredRequests<E extends ElectionEntry>(election: E, time: number): E {
  if (election.record.requests === undefined) return election

  const before = registrarRequestsOrEmpty(election.record)
  const waiting = before.waiting.filter(({ expiresAt }) => time < expiresAt)
  const spent = before.spent.filter(({ expiresAt }) => time < expiresAt)
  const strikes = mergeLapsedStrikeCounts(before.strikes, time)

  const isUnchanged =
    waiting.length + spent.length === before.waiting.length + before.spent.length &&
    strikes === before.strikes
  return isUnchanged ? election : withRegistrarRequests(election, () => ({ waiting, spent, strikes }))
}
