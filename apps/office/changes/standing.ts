/** Says from an election's certified record how a request for a change stands. */
import type { CertifiedGenesis } from '../../../client/index.ts'
import { sha256Hex, toHex, utf8 } from '../../../core/base/index.ts'
import {
  type ChangeRequest,
  closingOf,
  type ElectionRecord,
  isBeforeCount,
  isSameRequest,
  madeChanges,
  openRequests,
  supportersOf,
} from '../../../core/ledger/index.ts'
import { nameOf } from '../names.ts'

/** A request in one election. */
export interface RequestedChange {
  readonly record: ElectionRecord
  readonly request: ChangeRequest
}

export interface ChangeStatus extends RequestedChange {
  /** A request has *lapsed* if it has expired, has no signature, or has become impossible. */
  readonly state: 'made' | 'waiting' | 'lapsed'
  /** The registrars whose signatures hold, by their index in the draft. */
  readonly signers: readonly number[]
  /** Number of signatures that the request lacks. */
  readonly missing: number
}

/** Length of a request's id. With 160 bits, no registrar can make two requests with the same id. */
const ID_DIGITS = 40

/** Returns the id by which people name a request. An equal request has the same id in every election. */
export function requestId({ change, reason, expiresAt }: ChangeRequest): string {
  const fields = Object.entries(change).map(
    ([key, value]) => `${key}=${value instanceof Uint8Array ? toHex(value) : value}`,
  )
  return sha256Hex(utf8(JSON.stringify([fields.sort(), reason, expiresAt]))).slice(0, ID_DIGITS)
}

export function outcomeOf({ record, request }: RequestedChange, now: number = Date.now()): ChangeStatus {
  const made = madeChanges(record).find((one) => isSameRequest(one.request, request))
  if (made !== undefined) return { record, request, state: 'made', signers: made.signers, missing: 0 }
  const open = openRequests(record, now).find((one) => isSameRequest(one.request, request))
  const pending = record.changes?.pending.find((one) => isSameRequest(one.request, request))
  const signers = pending === undefined || now >= request.expiresAt ? [] : supportersOf(pending)
  const missing = record.draft.registrarThreshold - signers.length
  return { record, request, state: open === undefined ? 'lapsed' : 'waiting', signers, missing }
}

/** Returns the time from which a waiting request can no longer be signed. */
export function lapsesAt({ record, request: { expiresAt, change } }: RequestedChange): number {
  const end = record.course?.heldUntil ?? closingOf(record)
  return Math.min(expiresAt, end, change.kind === 'move' ? change.to : Infinity)
}

/** Returns the requests of these elections that can still be signed. */
export function waitingRequests(
  records: readonly ElectionRecord[],
  now: number = Date.now(),
): readonly ChangeStatus[] {
  return records.flatMap((record) =>
    openRequests(record, now).map(({ request }) => outcomeOf({ record, request }, now)),
  )
}

/** Returns the signed requests for a closing that are impossible now. More ballots can make one possible. */
export function dormantRequests(records: readonly ElectionRecord[]): readonly ChangeStatus[] {
  return records
    .filter(isBeforeCount)
    .flatMap((record) => (record.changes?.pending ?? []).map(({ request }) => outcomeOf({ record, request })))
    .filter(
      ({ state, signers, request }) =>
        state === 'lapsed' && signers.length > 0 && ['move', 'close'].includes(request.change.kind),
    )
}

/** Returns the registrars that have signed a waiting request and retracted. They cannot sign it again. */
export function retractorsOf({ record, request }: RequestedChange): readonly number[] {
  return record.changes?.pending.find((one) => isSameRequest(one.request, request))?.retracted ?? []
}

/** Returns the registrars that can still sign a request. */
export function awaitedBy(outcome: ChangeStatus): readonly number[] {
  if (outcome.state !== 'waiting') return []
  const done = [...outcome.signers, ...retractorsOf(outcome)]
  return [...outcome.record.draft.registrars.keys()].filter((index) => !done.includes(index))
}

export function registrarNames(
  { draft }: Pick<ElectionRecord, 'draft'>,
  indexes: readonly number[],
  genesis: Pick<CertifiedGenesis, 'nameOf'>,
): readonly string[] {
  return indexes.map((index) => nameOf(genesis, 'registrar', draft.registrars[index]!))
}
