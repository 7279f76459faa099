/** Chooses the requests that a registrar signs for an act, in one election or in several at once. */

import { equalBytes, utf8 } from '../../../../core/base/bytes.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { sortBy, sortByText } from '../../../../core/base/lists.ts'
import { isPlainLine } from '../../../../core/election/rules/provisions.ts'
import { MAX_CHANGE_REASON_BYTES } from '../../../../core/ledger/limits.ts'
import { madeChanges } from '../../../../core/ledger/record/course.ts'
import { administratorOf, registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import {
  isSameRegistrarAct,
  needsPublicReason,
  requestId,
} from '../../../../core/ledger/record/requests-ssz.ts'
import { isRequestSpent } from '../../../../core/ledger/requests/waiting.ts'
import type { ElectionRecord, WholeAct } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { chooseExpiry } from '../../network/queries/later-decisions.ts'
import { recordsIn } from '../../network/queries/records.ts'
import {
  type AnyRequested,
  type AnyStatus,
  awaitedBy,
  groupByRequest,
  hasSigned,
  isSameRequested,
  pendingIn,
  type RequestedChange,
  retractorsOf,
  waitingActs,
} from '../../network/queries/request-status.ts'
import { requireCurrentFor } from '../../network/require-version.ts'
import type { SigningKey } from '../../network/session.ts'
import type { Asker } from '../offer.ts'
import {
  electionName,
  type ProposedChange,
  rejectionError,
  requireNoObstacle,
  requireSeat,
  sortWishes,
} from './faults.ts'

export type RequestSigner = Pick<SigningKey, 'publicKey'>

/**
 * Returns the request to sign for each wish: a waiting one with the same act and reason, or else a new one.
 * Without `reason`, it takes the reason of a waiting request, which the caller must show to the signer.
 */
export function planRequests<A extends WholeAct>(
  wishes: readonly ProposedChange<A>[],
  reason: string | undefined,
  signer: RequestSigner,
  now: number = Date.now(),
): readonly RequestedChange<A>[] {
  const stated = reason === undefined ? undefined : checkedReason(reason)
  const records = recordsIn(wishes)
  requireCurrentFor(wishes[0]?.change.kind, records)
  if (wishes.length === 0) return []

  const { record, change } = wishes[0]!
  requireSeat(wishes, signer.publicKey)
  requireNoObstacle(sortWishes(wishes, now).leftOut)

  const joined = findWaitingRequest(wishes, stated, signer, now)
  if (joined) return joined

  if (stated === undefined && needsPublicReason(change))
    throw new Refusal('usage', say.changeError.noneWaits({ election: electionName(record) }), 'give-reason')
  return newRequest(wishes, stated ?? '', chooseExpiry(records, change.kind, now))
}

/** Returns the waiting request for exactly these wishes that lacks the fewest signatures after the signer's. */
function findWaitingRequest<A extends WholeAct>(
  wishes: readonly ProposedChange<A>[],
  reason: string | undefined,
  signer: RequestSigner,
  now: number,
): readonly RequestedChange<A>[] | undefined {
  const alike = wishes.flatMap(({ record, change }) =>
    waitingActs([record], now)
      .filter(
        (status) =>
          isSameRegistrarAct(status.request.change, change) &&
          (reason ?? status.request.reason) === status.request.reason &&
          !retractorsOf(status).includes(registrarIndex(record, signer)) &&
          awaitedBy(status).length >= status.missing &&
          status.whole!.elections === wishes.length,
      )
      .map((status) => ({ ...status, request: { ...status.request, change } })),
  )

  const countMissing = (parts: readonly AnyStatus[]): number =>
    sumOf(parts, (part) => {
      const canSign = registrarIndex(part.record, signer) >= 0 && !hasSigned(part, signer)
      return Math.max(0, part.missing - Number(canSign))
    })
  return sortBy(groupByRequest(alike), countMissing).find((parts) => parts.length === wishes.length)
}

/** Makes one request for these wishes. It expires a little after `earliest` if an equal one was used before. */
export function newRequest<A extends WholeAct>(
  wishes: readonly ProposedChange<A>[],
  reason: string,
  earliest: number,
): readonly RequestedChange<A>[] {
  const parts = partsOf(wishes)
  for (let expiresAt = earliest; ; expiresAt++) {
    const id = requestId({ parts, reason, expiresAt })
    const whole = { id, elections: parts.length }
    const asked = wishes.map(({ record, change }) => ({
      record,
      request: { change, reason, expiresAt },
      whole,
    }))
    const isUsed = asked.some(
      ({ record, request }) =>
        isRequestSpent(record, id) ||
        [...madeChanges(record), ...pendingIn(record)].some((earlier) =>
          isSameRequested(earlier.request, request),
        ),
    )
    if (!isUsed) return asked
  }
}

/** Fails unless this administrator can still withdraw a draft alone. */
export function requireWithdrawable(record: ElectionRecord, { administrator, now }: Asker): void {
  if (administrator === undefined || !equalBytes(administratorOf(record), administrator))
    throw new Refusal(
      'unknown-administrator',
      say.changeError.otherAdministrator({ election: electionName(record) }),
    )
  requireNoObstacle(sortWishes([{ record, change: { kind: 'cancel' } }], now).leftOut)
  if (record.roll !== undefined) throw rejectionError(record, { code: 'hasRoll' }, 'cancel-instead')
}

/** Returns a reason without blanks around it. Fails if the ledger would refuse it. */
export function checkedReason(typed: string): string {
  const reason = typed.trim()
  const refusal = reasonError(reason)
  if (refusal) throw refusal
  return reason
}

/** Says why the ledger would refuse a reason; undefined if it would take it. */
export function reasonError(reason: string): Refusal | undefined {
  if (!isPlainLine(reason)) return new Refusal('usage', say.changeError.noReason)
  const sizes = { bytes: utf8(reason).length, max: MAX_CHANGE_REASON_BYTES }
  return sizes.bytes > sizes.max ? new Refusal('usage', say.changeError.longReason(sizes)) : undefined
}

/** Returns the seat that a registrar holds in an election; -1 if the key holds none. */
export function registrarIndex(record: ElectionRecord, { publicKey }: RequestSigner): number {
  return registrarSeatOf(record, publicKey)
}

/** Returns the parts of a request, as the ledger takes them. */
export function partsOf(wishes: readonly ProposedChange<WholeAct>[]): { uuid: string; act: WholeAct }[] {
  return sortByText(
    wishes.map(({ record, change }) => ({ uuid: record.draft.uuid, act: change })),
    ({ uuid }) => uuid,
  )
}

export function toWish({ record, request }: AnyRequested): ProposedChange<WholeAct> {
  return { record, change: request.change }
}

/** Whether a registrar can sign a waiting request in this election, or has a signature to take back. */
export function canAnswer(
  status: AnyStatus,
  does: 'sign' | 'retract',
  registrar: Uint8Array | undefined,
): boolean {
  const seats = does === 'sign' ? awaitedBy(status) : status.signers
  return registrar !== undefined && seats.includes(registrarSeatOf(status.record, registrar))
}
