/** Chooses the request that a test's registrar signs. */
import { equalBytes } from '../../../core/base/bytes.ts'
import { supportersOf } from '../../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { isSameRegistrarAct, requestId, withoutEvidence } from '../../../core/ledger/record/requests-ssz.ts'
import { findWaitingRequest, isRequestSpent, sortPartsByUuid } from '../../../core/ledger/requests/waiting.ts'
import type { ElectionRecord, Request } from '../../../core/ledger/types.ts'
import { hideIfNeeded } from './hidden-totals.ts'

/**
 * Returns the request that a registrar should sign for these acts: an equal one that waits, or else `wanted`
 * with its parts in order. A new request expires a little earlier if its id is used up. `records` are those
 * of the request's elections.
 */
export function findOrCreateRequestToSign(
  records: readonly ElectionRecord[],
  wanted: Request,
  registrar: Uint8Array,
  time: number,
): Request {
  const parts = sortPartsByUuid(wanted.parts).map(({ uuid, act }) => ({
    uuid,
    act: hideIfNeeded(
      records.find(({ draft }) => draft.uuid === uuid),
      act,
      time,
    ),
  }))
  const isUsedUp = (request: Request): boolean =>
    records.some((record) => {
      const id = requestId(request)
      return (
        isRequestSpent(record, id) ||
        findWaitingRequest(record, id)?.retracted.includes(registrarSeatOf(record, registrar))
      )
    })

  const firstRecord = records.find(({ draft }) => draft.uuid === parts[0]?.uuid)
  const equalRequests = (firstRecord?.requests?.waiting ?? []).flatMap(({ id, act, reason, expiresAt }) => {
    const request = { parts, reason, expiresAt }
    const isAlike =
      time < expiresAt && reason === wanted.reason && isSameRegistrarAct(act, withoutEvidence(parts[0]!.act))
    return isAlike && equalBytes(requestId(request), id) && !isUsedUp(request)
      ? [{ request, rank: rankRequestForSigning(records, id, registrar) }]
      : []
  })
  const [best] = equalRequests.sort((a, b) => b.rank - a.rank)
  if (best !== undefined) return best.request

  let request = { ...wanted, parts }
  while (isUsedUp(request)) request = { ...request, expiresAt: request.expiresAt - 1 }
  return request
}

/**
 * Ranks equal requests, of which several can wait after a retraction. Those that the registrar can join come
 * first, by their signatures. Then comes one that it has signed, and last one without any signature.
 */
function rankRequestForSigning(
  records: readonly ElectionRecord[],
  id: Uint8Array,
  registrar: Uint8Array,
): number {
  const signatures = records.flatMap((record) => {
    const waiting = findWaitingRequest(record, id)
    return (waiting ? supportersOf(waiting) : []).map((seat) => ({
      isOwn: seat === registrarSeatOf(record, registrar),
    }))
  })
  return signatures.some(({ isOwn }) => isOwn) ? 1 : 2 * signatures.length
}
