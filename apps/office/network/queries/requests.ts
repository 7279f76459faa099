/**
 * Lists what registrars must sign, by when, and what follows from it. Requests are derived from certified
 * records alone, so all desks and commands agree on them.
 */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import { compact, sortDescending } from '../../../../core/base/lists.ts'
import { findActStatusError } from '../../../../core/ledger/changes/allowed.ts'
import { lacksRequiredPaperTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import {
  closingOf,
  madeChanges,
  openingOf,
  provisionsOf,
  revocationOf,
} from '../../../../core/ledger/record/course.ts'
import { findNamedCodeMaker, lacksMakerSignature } from '../../../../core/ledger/record/maker.ts'
import { pollIdIn } from '../../../../core/ledger/record/poll-id.ts'
import { lacksReturnKey } from '../../../../core/ledger/record/preconditions.ts'
import {
  anyRegistrarSeatOf,
  buildCurrentDraft,
  printerOf,
} from '../../../../core/ledger/record/registrars.ts'
import { isMeetingMotion, isRoster } from '../../../../core/ledger/record/series.ts'
import {
  canStrikeVotersOff,
  hasEnded,
  hasResult,
  isBeforeClosing,
  isDraft,
} from '../../../../core/ledger/record/status.ts'
import { findRegistrarActError } from '../../../../core/ledger/requests/acts.ts'
import { releaseFigures, resultFigures } from '../../../../core/ledger/requests/figures.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ChangeRequest, ElectionRecord, PlanChange, WholeAct } from '../../../../core/ledger/types.ts'
import { includesBytes } from '../../base/lists.ts'
import { isTooOld, servesDisposal } from '../require-version.ts'
import { type MemberOrRecord, toRecord } from './records.ts'
import {
  type AnyStatus,
  countDeadline,
  idOf,
  isChange,
  lapsesAt,
  requestId,
  waitingActs,
} from './request-status.ts'
import { hasOpenedPaper } from './sealed-totals.ts'
import { type SignatureProgress, signaturesOf, signaturesUnder } from './signatures.ts'

/** A `motion` is the roll, opening, closing or cancellation of a meeting's motion. */
export type SignatureRequestKind =
  | 'roll'
  | 'return-key'
  | 'strikes'
  | 'unstrike'
  | 'totals'
  | 'change'
  | 'motion'
  | 'release'
  | 'declare'
  | 'succeed'
  | 'dispose'

/** An act of registrars in one election. It is made once no signature is `missing`. */
export interface SignatureRequest extends SignatureProgress {
  readonly kind: SignatureRequestKind
  /** A waiting request has the id by which people sign it. An equal change has the same one in every election. */
  readonly id: string
  readonly record: ElectionRecord
  readonly member: Member
  /** Set for a change of plans. */
  readonly asked?: ChangeRequest
  /** Set if the request waits in the record, so that registrars can sign it by its id, or retract from it. */
  readonly waiting?: AnyStatus
  /** What clerks must do once the act is made. The ledger does not learn whether they did it. */
  readonly follows?: 'spare-letter' | 'tell-voters' | undefined
}

type Found = Omit<SignatureRequest, 'member'>

const withMember = (found: Found): SignatureRequest => ({ ...found, member: memberFor(found.record) })

/**
 * Returns the requests that lack signatures, and the made ones whose follow-up still helps voters. `group` has the
 * whole poll or series.
 */
export function requestsOf(
  elections: readonly MemberOrRecord[],
  now: number,
  whole: readonly MemberOrRecord[] = elections,
): readonly SignatureRequest[] {
  const [records, group] = [elections.map(toRecord), whole.map(toRecord)]
  return records
    .flatMap((record) =>
      isTooOld(record)
        ? hasEnded(record)
          ? listWaitingActs(record, now).filter(({ kind }) => servesDisposal(kind))
          : []
        : compact([
            findRollRequest(record),
            findKeyRequest(record),
            findStrikesRequest(record, now),
            ...listChangeRequests(record, now, group),
            ...listEndingRequests(record, records, now),
          ]),
    )
    .filter((request) => request.missing > 0 || (request.follows && isCurrent(request, now)))
    .map(withMember)
}

/** Returns the acts whose spare letters were valid when an election was cancelled. Its copy can keep them. */
export function lastSpareLetters(election: MemberOrRecord, now: number): readonly SignatureRequest[] {
  return listChangeRequests(toRecord(election), now, [])
    .filter((request) => request.missing === 0 && request.follows === 'spare-letter' && !isRevoked(request))
    .map(withMember)
}

/** Returns the time from which an act can no longer be signed in all these elections. Totals have none. */
export function requestDeadline(
  act: 'roll' | 'return-key' | 'strikes' | ChangeRequest,
  elections: readonly MemberOrRecord[],
): number | undefined {
  const times = elections.map(toRecord).map((record) => {
    if (typeof act !== 'string') return lapsesAt({ record, request: act })
    if (act === 'strikes') return countDeadline(record, provisionsOf(record).release)
    return record.course?.awaitsOpening ? closingOf(record) : openingOf(record)
  })
  return earliest(times)
}

function earliest(times: readonly (number | undefined)[]): number | undefined {
  const known = compact(times)
  return known.length === 0 ? undefined : Math.min(...known)
}

/** Whether a request lacks a signature that this registrar can give. */
export function awaits({ missing, awaited }: SignatureProgress, registrar: Uint8Array | undefined): boolean {
  return missing > 0 && registrar !== undefined && includesBytes(awaited, registrar)
}

/** Returns the request for an act that has no id in the ledger. `signers` are seats. */
function requestFor(
  kind: SignatureRequestKind,
  record: ElectionRecord,
  deadline: number | undefined,
  signers: readonly number[] = [],
): Found {
  return { kind, id: `${kind}-${record.draft.uuid}`, record, ...signaturesOf(record, signers, deadline) }
}

/** Of rival rolls, the one with the most signatures counts here. */
function findRollRequest(record: ElectionRecord): Found | undefined {
  if (record.roll === undefined && !isDraft(record)) return undefined

  const { signers = [] } =
    record.roll ?? sortDescending(record.rolls, ({ signers }) => signers.length)[0] ?? {}
  const indexes = signers.map((signer) => anyRegistrarSeatOf(record, signer))
  return {
    ...requestFor('roll', record, requestDeadline('roll', [record]), indexes),
    kind: isMeetingMotion(record) ? 'motion' : 'roll',
    ...(lacksMakerSignature(record) && { awaited: [findNamedCodeMaker(record)!] }),
    follows: companionOf(record).corrects === undefined ? undefined : 'tell-voters',
  }
}

function findKeyRequest(record: ElectionRecord): Found | undefined {
  if (!isDraft(record) || record.roll === undefined || !lacksReturnKey(record)) return undefined
  return {
    ...requestFor('return-key', record, requestDeadline('return-key', [record])),
    awaited: [printerOf(buildCurrentDraft(record))],
    missing: 1,
  }
}

/** The record does not say who has struck off whom. So all registrars are awaited, and at least one must act. */
function findStrikesRequest(record: ElectionRecord, now: number): Found | undefined {
  if (!canStrikeVotersOff(record) || undecidedStrikes(record) === 0) return undefined
  const lapse = record.requests?.strikes.find((strike) => now < strike.lapsesAt)?.lapsesAt
  return {
    ...requestFor('strikes', record, earliest([requestDeadline('strikes', [record]), lapse])),
    missing: 1,
  }
}

function listChangeRequests(
  record: ElectionRecord,
  now: number,
  group: readonly ElectionRecord[],
): readonly Found[] {
  const requestOf = (asked: ChangeRequest, signers: readonly number[]): Found => ({
    kind:
      isMeetingMotion(record) && ['open', 'close', 'cancel'].includes(asked.change.kind)
        ? 'motion'
        : 'change',
    id: requestId(asked),
    record,
    asked,
    ...signaturesOf(record, signers, requestDeadline(asked, [record])),
    follows: followUpOf(record, asked.change, group),
  })

  return [
    ...madeChanges(record).map(({ request, signers }) => ({ ...requestOf(request, signers), missing: 0 })),
    ...waitingActs([record], now, group)
      .filter(isChange)
      .map((waiting) => ({
        ...requestOf(waiting.request, waiting.signers),
        ...lackingIn(waiting, now),
      })),
  ]
}

/** A part that has all its own signatures still lacks at least one in another election. */
function lackingIn(waiting: AnyStatus, now: number): SignatureProgress & Pick<Found, 'waiting'> {
  return { ...signaturesUnder([waiting], now), waiting, missing: Math.max(1, waiting.missing) }
}

type EndingKind = Exclude<WholeAct, PlanChange>['kind']

/** Returns the waiting requests that are no changes of plans, and an unsigned one for each act that is due. */
function listEndingRequests(
  record: ElectionRecord,
  records: readonly ElectionRecord[],
  now: number,
): readonly Found[] {
  const asked = listWaitingActs(record, now)
  const due = listDueActs(record, records, now).filter(
    (kind) => !asked.some((request) => request.kind === kind),
  )
  return [
    ...asked,
    ...due.map((kind) =>
      requestFor(kind, record, kind === 'release' ? countDeadline(record, true) : undefined),
    ),
  ]
}

function listWaitingActs(record: ElectionRecord, now: number): readonly Found[] {
  return waitingActs([record], now)
    .filter((waiting) => !isChange(waiting))
    .map((waiting) => ({
      kind: waiting.request.change.kind as EndingKind,
      id: idOf(waiting),
      record,
      ...lackingIn(waiting, now),
    }))
}

/** Returns the acts for which an election waits. */
function listDueActs(
  record: ElectionRecord,
  records: readonly ElectionRecord[],
  now: number,
): readonly EndingKind[] {
  const { awaits } = record.ending!
  const isPossible = (act: WholeAct): boolean => findRegistrarActError(record, act, now, '') === undefined
  const poll = record.ending?.electorates && pollIdIn(record.draft.uuid)
  const isPollCounted = records.every(
    (member) => !poll || pollIdIn(member.draft.uuid) !== poll || hasEnded(member),
  )
  return compact<EndingKind>([
    (lacksRequiredPaperTotals(record) || hasOpenedPaper(record)) &&
      awaits !== 'voting' &&
      findActStatusError(record, 'totals', 0) === undefined &&
      'totals',
    awaits &&
      !['voting', 'others'].includes(awaits) &&
      isPossible({ kind: 'release', figures: releaseFigures(record) }) &&
      'release',
    isPollCounted && isPossible({ kind: 'declare', figures: resultFigures(record), lots: [] }) && 'declare',
  ])
}

function followUpOf(
  record: ElectionRecord,
  change: PlanChange,
  group: readonly ElectionRecord[],
): Found['follows'] {
  // The hall follows the motions by itself, and the meeting's roster has the same changes of voters.
  if (isMeetingMotion(record)) return undefined
  if ('spare' in change) return 'spare-letter'
  // Members need no notice of the end of a meeting in which they have voted.
  if (change.kind === 'cancel' && isRoster(record) && group.some(hasResult)) return undefined
  // An election without a roll has no voters yet.
  return record.roll && ['move', 'cancel', 'withdraw'].includes(change.kind) ? 'tell-voters' : undefined
}

/** Whether a made act still matters to voters, and no later act has replaced it. */
function isCurrent(made: Found, now: number): boolean {
  const { record, asked } = made
  const change = asked?.change
  if (change?.kind === 'cancel') return record.course?.successor === undefined && now < closingOf(record)
  if (!isBeforeClosing(record)) return false
  if (change?.kind !== 'move') return !isRevoked(made)
  return asked === madeChanges(record).findLast(({ request }) => request.change.kind === 'move')?.request
}

function isRevoked({ record, asked }: Found): boolean {
  return (
    asked !== undefined && 'spare' in asked.change && revocationOf(record, asked.change.spare) !== undefined
  )
}

/** Like {@link requestsOf}, for one kind of request. */
export function requestsOfKind(
  kind: SignatureRequestKind,
  elections: readonly Member[],
  now: number,
): readonly SignatureRequest[] {
  return requestsOf(elections, now).filter((request) => request.kind === kind)
}
