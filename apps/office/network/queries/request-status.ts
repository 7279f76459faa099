/**
 * Says from an election's certified record how a request stands. Changes of plans have requests from protocol
 * version 4 on, and all other acts of several registrars from version 5 on.
 */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { groupBy } from '../../../../core/base/collections.ts'
import { itemsAt } from '../../../../core/base/lists.ts'
import { sha256Hex } from '../../../../core/base/sha256.ts'
import { agreedTotals, areSameTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { isPlanChange } from '../../../../core/ledger/record/changes-ssz.ts'
import {
  closingOf,
  madeChanges,
  maxCountWaitMs,
  supportersOf,
} from '../../../../core/ledger/record/course.ts'
import {
  anyRegistrarSeatOf,
  registrarSeatOf,
  registrarsOf,
  successionsOf,
} from '../../../../core/ledger/record/registrars.ts'
import { isSameRegistrarAct, withoutEvidence } from '../../../../core/ledger/record/requests-ssz.ts'
import { isDisclosureReason, isOnlineCountAccepted } from '../../../../core/ledger/record/secrecy.ts'
import { hasResult, isBeforeCount, statusOf, type WithStatus } from '../../../../core/ledger/record/status.ts'
import { findObstacle } from '../../../../core/ledger/requests/acts.ts'
import { releaseFigures } from '../../../../core/ledger/requests/figures.ts'
import { countMissingSignatures } from '../../../../core/ledger/requests/waiting.ts'
import type {
  ChangeRequest,
  ElectionRecord,
  MadeAct,
  PlanChange,
  WaitingRequest,
  WholeAct,
} from '../../../../core/ledger/types.ts'
import { namesOf } from '../party-names.ts'
import { type Decision, findLaterDecisions } from './later-decisions.ts'
import { type MemberOrRecord, toRecord } from './records.ts'
import { hasSealedBallots } from './sealed-totals.ts'

/** A request in one election. */
export interface RequestedChange<A extends WholeAct = PlanChange> {
  readonly record: ElectionRecord
  readonly request: Omit<ChangeRequest, 'change'> & { readonly change: A }
  /** The request of protocol version 5 of which this is a part: its id in the ledger, and its size. */
  readonly whole?: Pick<WaitingRequest, 'id' | 'elections'> | undefined
  /** The seats without which a succession is made. Only its plan knows them. */
  readonly vacant?: readonly number[] | undefined
}

export interface ChangeStatus<A extends WholeAct = PlanChange> extends RequestedChange<A> {
  readonly member: Member
  /** A request has *lapsed* if it has expired, has no signature, has become impossible, or is outdated. */
  readonly state: 'made' | 'waiting' | 'lapsed'
  /** The seats of the registrars whose signatures hold. */
  readonly signers: readonly number[]
  /** Number of signatures that the request lacks in this election. It may lack some in others. */
  readonly missing: number
  /** Set if the request is outdated: the ledger would take a signature, but these decisions came later. */
  readonly outdatedBy?: readonly Decision[]
}

/** A request for any act, and its status. */
export type AnyRequested = RequestedChange<WholeAct>
export type AnyStatus = ChangeStatus<WholeAct>

/** Length of a request's id. With 160 bits, no registrar can make two requests with the same id. */
export const ID_DIGITS = 40

/** Returns the id by which people name a change. It is the same in every election, and stays once it is made. */
export function requestId({ change, reason, expiresAt }: ChangeRequest): string {
  const fields = Object.entries(change).map(
    ([key, value]) => `${key}=${value instanceof Uint8Array ? toHex(value) : value}`,
  )
  return sha256Hex(JSON.stringify([fields.sort(), reason, expiresAt])).slice(0, ID_DIGITS)
}

/** Returns the id by which people name a request for any act. */
export function idOf(requested: AnyRequested): string {
  return isChange(requested) ? requestId(requested.request) : toHex(requested.whole!.id).slice(0, ID_DIGITS)
}

export function isChange<T extends AnyRequested>(requested: T): requested is T & RequestedChange {
  return isPlanChange(requested.request.change)
}

type Pending = AnyRequested & Pick<WaitingRequest, 'signers' | 'retracted'>

/** Returns all requests that a record holds, including those that have expired or become impossible. */
export function pendingIn(record: ElectionRecord): readonly Pending[] {
  const older = (record.changes?.pending ?? []).map((pending) => ({ ...pending, record }))
  const newer = (record.requests?.waiting ?? []).map(
    ({ id, elections, act: change, reason, expiresAt, signers, retracted }) => ({
      record,
      request: { change, reason, expiresAt },
      whole: { id, elections },
      signers,
      retracted,
    }),
  )
  return [...older, ...newer]
}

export function pendingOf({ record, request, whole }: AnyRequested): Pending | undefined {
  return pendingIn(record).find((pending) =>
    whole && pending.whole
      ? equalBytes(whole.id, pending.whole.id)
      : isSameRequested(pending.request, request),
  )
}

export function isSameRequested(a: AnyRequested['request'], b: AnyRequested['request']): boolean {
  const { change, reason, expiresAt } = a
  return (
    reason === b.reason &&
    expiresAt === b.expiresAt &&
    isSameRegistrarAct(withoutEvidence(change), withoutEvidence(b.change))
  )
}

/** Returns who has made a change or `unstrike` by this request, or any other act by any request. */
export function agreementOn({ record, request, whole }: AnyRequested): MadeAct | undefined {
  const { change: act } = request
  const { ending } = record
  if (isPlanChange(act)) return madeChanges(record).find((made) => isSameRequested(made.request, request))

  switch (act.kind) {
    case 'unstrike':
      return whole && record.unstrikes?.find(({ id }) => equalBytes(id, whole.id))
    case 'release': {
      // A release with the figures of a result opens sealed ballots, also while its plan has no reason yet.
      const isOpening = hasResult(record) && equalBytes(act.figures, releaseFigures(record))
      const isAccepting = applies('secrecy', record) && (isOpening || isDisclosureReason(request.reason))
      return isAccepting ? findAcceptance(record) : ending?.release
    }
    case 'declare': {
      const made = ending?.declaration
      const isAlike = act.acceptsDifference === record.reconciliation?.isAccepted
      return made && isAlike && isSameRegistrarAct(act, { ...act, lots: made.lots }) ? made : undefined
    }
    case 'totals': {
      const totals = agreedTotals(record)
      return totals && act.totals && areSameTotals(act.totals, totals) ? ending?.totals : undefined
    }
    case 'dispose': {
      const { time = 0, signatures } = record.disposal?.scheduled ?? {}
      return (
        signatures && {
          time,
          signers: signatures.map(({ registrar }) => anyRegistrarSeatOf(record, registrar)),
        }
      )
    }
    case 'succeed':
      return successionsOf(record).find((succession) =>
        isSameRegistrarAct(act, { ...succession, kind: act.kind }),
      )
  }
}

/** Returns the release that has accepted all that is sealed. */
function findAcceptance(record: ElectionRecord): MadeAct | undefined {
  const { ending, secrecy } = record
  return isOnlineCountAccepted(record) && !hasSealedBallots(record)
    ? (secrecy?.opened ?? ending?.release)
    : undefined
}

/** Says how a request stands in one election. `group` may have the other elections that the request names. */
export function outcomeOf<A extends WholeAct>(
  asked: RequestedChange<A>,
  now: number = Date.now(),
  group: readonly ElectionRecord[] = [],
): ChangeStatus<A> {
  const { record, request, vacant } = asked
  const pending = now < request.expiresAt ? pendingOf(asked) : undefined
  const common = { record, member: memberFor(record), request, whole: asked.whole ?? pending?.whole, vacant }

  const made = agreementOn(asked)
  if (made) return { ...common, state: 'made', signers: made.signers, missing: 0 }
  const signatures = { signers: [], retracted: [], ...pending, act: request.change }
  const signers = supportersOf(signatures)
  const missing = countMissingSignatures(record, signatures, vacant)
  if (pending === undefined) return { ...common, state: 'lapsed', signers, missing }

  // The signers of a request for several elections may all have their seats in the other ones.
  const isUnsigned = pending.signers.length === 0 && (pending.whole?.elections ?? 1) > 1
  const isOpen = (signers.length > 0 || isUnsigned) && findObstacle(record, request.change, now) === undefined

  const outdatedBy = isOpen ? findLaterDecisions(common, group) : []
  if (outdatedBy.length > 0) return { ...common, state: 'lapsed', signers, missing, outdatedBy }
  return { ...common, state: isOpen ? 'waiting' : 'lapsed', signers, missing }
}

/** Returns the time at which a count begins without a release; undefined if it never does. */
export function countDeadline(record: ElectionRecord, isHeld: boolean | undefined): number | undefined {
  if (record.reconciliation?.hasNoDeadline) return undefined
  return record.course?.heldUntil ?? closingOf(record) + (isHeld ? maxCountWaitMs(record) : 0)
}

/** Returns the time from which a waiting request can no longer be signed. */
export function lapsesAt({ record, request: { expiresAt, change } }: AnyRequested): number {
  if (['totals', 'declare', 'succeed'].includes(change.kind) || !isBeforeCount(record)) return expiresAt

  // A count waits for a request that lacks signatures.
  const holdsCount = change.kind !== 'open' && change.kind !== 'close'
  const end = countDeadline(record, holdsCount) ?? (holdsCount ? Infinity : closingOf(record))
  // The network gives out no code after the closing, even while the count waits.
  const codesEnd = 'spare' in change ? closingOf(record) : Infinity
  return Math.min(expiresAt, end, codesEnd, change.kind === 'move' ? change.to : Infinity)
}

/** Returns the requests of these elections that can still be signed, whatever their act. */
export function waitingActs(
  records: readonly MemberOrRecord[],
  now?: number,
  group?: readonly MemberOrRecord[],
): readonly AnyStatus[] {
  return listStatuses(records, now, group).filter(({ state }) => state === 'waiting')
}

/** Returns the requests for changes of plans that can still be signed. */
export function waitingRequests(records: readonly MemberOrRecord[], now?: number): readonly ChangeStatus[] {
  return waitingActs(records, now).filter(isChange)
}

/**
 * Returns the lapsed requests whose signatures are worth taking back: outdated ones, for which a count waits, and
 * closings that more ballots can make possible.
 */
export function dormantRequests(records: readonly MemberOrRecord[], now?: number): readonly AnyStatus[] {
  return listStatuses(records, now).filter(({ record, state, signers, request, outdatedBy }) => {
    const isClosing = isBeforeCount(record) && ['move', 'close'].includes(request.change.kind)
    return outdatedBy !== undefined || (state === 'lapsed' && signers.length > 0 && isClosing)
  })
}

function listStatuses(
  elections: readonly MemberOrRecord[],
  now: number = Date.now(),
  group: readonly MemberOrRecord[] = elections,
): readonly AnyStatus[] {
  const others = group.map(toRecord)
  return elections
    .map(toRecord)
    .flatMap(pendingIn)
    .map((pending) => outcomeOf(pending, now, others))
}

/** Returns the registrars that have signed a waiting request and retracted. They cannot sign it again. */
export function retractorsOf(asked: AnyRequested): readonly number[] {
  return pendingOf(asked)?.retracted ?? []
}

/** Returns the registrars that can still sign a request. */
export function awaitedBy(outcome: AnyStatus): readonly number[] {
  if (outcome.state !== 'waiting') return []
  const { record, request, signers } = outcome
  const act = request.change
  const done = [...signers, ...retractorsOf(outcome), ...(outcome.vacant ?? [])]
  const isLeaving = (key: Uint8Array): boolean =>
    act.kind === 'succeed' && act.office === 'registrar' && equalBytes(key, act.leaving)
  return registrarsOf(record).flatMap((key, seat) => (done.includes(seat) || isLeaving(key) ? [] : [seat]))
}

/** Names the present holders of these seats. With `time`, names those who held them then. */
export function registrarNames(
  { draft, requests }: ElectionRecord,
  seats: readonly number[],
  genesis: Pick<CertifiedGenesis, 'nameOf'>,
  time: number = Infinity,
): readonly string[] {
  const successions = requests?.successions.filter((succession) => succession.time < time)
  const keys = registrarsOf(successions ? { draft, requests: { ...requests!, successions } } : { draft })
  return namesOf(genesis, 'registrar', itemsAt(keys, seats))
}

/** Names the status for people. */
export function statusText(election: WithStatus): string {
  return statusOf(election).replace('-', ' ')
}

/** Whether a registrar's signature under a request holds. */
export function hasSigned(
  { record, signers }: AnyStatus,
  { publicKey }: { readonly publicKey: Uint8Array },
): boolean {
  return signers.includes(registrarSeatOf(record, publicKey))
}

/** Splits parts into their requests. */
export function groupByRequest<T extends AnyRequested>(parts: readonly T[]): (readonly T[])[] {
  return [...groupBy(parts, ({ record, whole }) => (whole ? toHex(whole.id) : record.draft.uuid)).values()]
}
