/** Reads and updates the requests that wait in an election's record. */
import { equalBytes } from '../../base/index.ts'
import { strikesAt } from '../paper/waiting-strikes.ts'
import { supportersOf } from '../record/course.ts'
import { seatOf } from '../record/registrars.ts'
import { isSameAct, requestId } from '../record/requests-ssz.ts'
import type { ElectionEntry } from '../state/election-state.ts'
import { requestsOf, withRequests } from '../state/update.ts'
import type { ElectionRecord, Request, RequestPart, Requests, WaitingRequest } from '../types.ts'
import { actError } from './acts.ts'

export function waitingRequest({ requests }: ElectionRecord, id: Uint8Array): WaitingRequest | undefined {
  return requests?.waiting.find((one) => equalBytes(one.id, id))
}

/** Whether a request was made or given up, and has not expired since. */
export function isSpent({ requests }: ElectionRecord, id: Uint8Array): boolean {
  return requests?.spent.some((one) => equalBytes(one.id, id)) ?? false
}

/**
 * Returns the requests that have not expired and whose act is possible in this election. One that names
 * several elections may have its signatures in another one.
 */
export function waitingRequestsOf(record: ElectionRecord, time: number): readonly WaitingRequest[] {
  return (record.requests?.waiting ?? []).filter(
    ({ act, expiresAt }) => time < expiresAt && actError(record, act, time) === undefined,
  )
}

/**
 * Returns how many more signatures a request needs in this election. Give the `vacant` seats if the rule
 * `vacantSeats` applies. If all seats are vacant, a succession lacks only the administrator's signature.
 */
export function missingSignatures(
  record: ElectionRecord,
  waiting: Pick<WaitingRequest, 'act' | 'signers' | 'retracted'>,
  vacant: readonly number[] = [],
): number {
  const { registrars, registrarThreshold } = record.draft
  const supporters = supportersOf(waiting)
  const usual = Math.max(0, registrarThreshold - supporters.length)
  const { act } = waiting
  if (act.kind !== 'succeed' || act.office !== 'registrar' || registrars.length === 1) return usual
  if (vacant.length === registrars.length) return 1
  const unsigned = registrars.filter((_, seat) => !vacant.includes(seat) && !supporters.includes(seat))
  // If all registrars must sign, all others are enough to replace one of them.
  const others = supporters.filter((seat) => seat !== seatOf(record, act.leaving))
  return Math.min(usual, unsigned.length, registrars.length - 1 - others.length)
}

/** Puts a request together from the records of its elections; undefined if one of them is missing. */
export function wholeRequest(records: readonly ElectionRecord[], id: Uint8Array): Request | undefined {
  const found = records.flatMap((record) => {
    const waiting = waitingRequest(record, id)
    return waiting === undefined ? [] : [{ uuid: record.draft.uuid, waiting }]
  })
  const first = found[0]?.waiting
  if (first?.elections !== found.length) return undefined
  const parts = sortedParts(found.map(({ uuid, waiting }) => ({ uuid, act: waiting.act })))
  return { parts, reason: first.reason, expiresAt: first.expiresAt }
}

function sortedParts(parts: readonly RequestPart[]): readonly RequestPart[] {
  return parts.toSorted((one, other) => (one.uuid < other.uuid ? -1 : 1))
}

/**
 * Returns the request that a registrar should sign for these acts: an equal one that waits, or else `wanted`
 * with its parts in order. A new request expires a little earlier if its id is used up. `records` are those
 * of the request's elections.
 */
export function requestToSign(
  records: readonly ElectionRecord[],
  wanted: Request,
  registrar: Uint8Array,
  time: number,
): Request {
  const parts = sortedParts(wanted.parts)
  const isUsedUp = (request: Request): boolean =>
    records.some((record) => {
      const id = requestId(request)
      return isSpent(record, id) || waitingRequest(record, id)?.retracted.includes(seatOf(record, registrar))
    })
  const lead = records.find(({ draft }) => draft.uuid === parts[0]?.uuid)
  const alike = (lead?.requests?.waiting ?? []).flatMap(({ id, act, reason, expiresAt }) => {
    const request = { parts, reason, expiresAt }
    const isAlike = time < expiresAt && reason === wanted.reason && isSameAct(act, parts[0]!.act)
    return isAlike && equalBytes(requestId(request), id) && !isUsedUp(request)
      ? [{ request, rank: rankOf(records, id, registrar) }]
      : []
  })
  const [best] = alike.sort((one, other) => other.rank - one.rank)
  if (best !== undefined) return best.request
  let request = { ...wanted, parts }
  while (isUsedUp(request)) request = { ...request, expiresAt: request.expiresAt - 1 }
  return request
}

/**
 * Ranks equal requests, of which several can wait after a retraction. Those that the registrar can join come
 * first, by their signatures. Then comes one that it has signed, and last one without any signature.
 */
function rankOf(records: readonly ElectionRecord[], id: Uint8Array, registrar: Uint8Array): number {
  const signatures = records.flatMap((record) => {
    const waiting = waitingRequest(record, id)
    return (waiting ? supportersOf(waiting) : []).map((seat) => ({
      isOwn: seat === seatOf(record, registrar),
    }))
  })
  return signatures.some(({ isOwn }) => isOwn) ? 1 : 2 * signatures.length
}

export function retractedBy(waiting: WaitingRequest, seat: number): WaitingRequest {
  return supportersOf(waiting).includes(seat)
    ? { ...waiting, retracted: [...waiting.retracted, seat] }
    : waiting
}

/**
 * Voids the signatures of seats whose keys are removed. The requests stay even without signatures, because
 * other registrars may be about to sign them.
 */
export function withVoidSeats<E extends ElectionEntry>(election: E, seats: readonly number[]): E {
  return withRequests(election, ({ waiting }) => ({
    waiting: waiting.map((one) => seats.reduce(retractedBy, one)),
  }))
}

/** Takes a seat out of all waiting requests, so that its successor can sign them. */
export function withoutSeat<E extends ElectionEntry>(election: E, seat: number): E {
  const without = (seats: readonly number[]): readonly number[] => seats.filter((one) => one !== seat)
  return withRequests(election, ({ waiting }) => ({
    waiting: waiting.map((one) => ({
      ...one,
      signers: without(one.signers),
      retracted: without(one.retracted),
    })),
  }))
}

/**
 * Changes the waiting requests. One for this election alone is given up when it loses its last signature, so
 * that a record holds at most one set of paper totals for each registrar.
 */
export function withWaiting<E extends ElectionEntry>(
  election: E,
  update: (before: Requests['waiting']) => Requests['waiting'],
): E {
  return withRequests(election, (before) => {
    const all = update(before.waiting)
    const dropped = all.filter((one) => one.elections === 1 && supportersOf(one).length === 0)
    const spent = [...before.spent, ...dropped.map(({ id, expiresAt }) => ({ id, expiresAt }))]
    return { waiting: all.filter((one) => !dropped.includes(one)), spent }
  })
}

/**
 * Drops the requests that have expired, and lets strikes lapse. Returns the same object if nothing changes.
 */
export function withoutExpired<E extends ElectionEntry>(election: E, time: number): E {
  if (election.record.requests === undefined) return election
  const before = requestsOf(election.record)
  const waiting = before.waiting.filter(({ expiresAt }) => time < expiresAt)
  const spent = before.spent.filter(({ expiresAt }) => time < expiresAt)
  const strikes = strikesAt(before.strikes, time)
  const isSame =
    waiting.length + spent.length === before.waiting.length + before.spent.length &&
    strikes === before.strikes
  return isSame ? election : withRequests(election, () => ({ waiting, spent, strikes }))
}
