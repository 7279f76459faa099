/**
 * Lists what registrars must sign, by when, and what follows from it. Requests are derived from certified
 * records alone, so all desks and commands agree on them.
 */
import { equalBytes } from '../../../core/base/index.ts'
import {
  type ChangeRequest,
  closingOf,
  companionOf,
  type ElectionRecord,
  faultOfChange,
  hasCountBegun,
  isBeforeCount,
  isDraft,
  lacksReturnKey,
  madeChanges,
  membershipOf,
  openingOf,
  type PlanChange,
  revocationOf,
  takesStrikes,
  undecidedStrikes,
  votersOnPaper,
} from '../../../core/ledger/index.ts'
import { awaitedBy, lapsesAt, requestId, waitingRequests } from '../changes/standing.ts'
import { fateOf, paperStanding, statedTotals } from '../records/paper-standing.ts'
import { type Signatures, signaturesOf } from './signatures.ts'

/** A `motion` is the roll, opening, closing or cancellation of a meeting's motion. */
export type RequestKind = 'roll' | 'return-key' | 'strikes' | 'totals' | 'change' | 'motion'

/** An act of registrars in one election. It is made once no signature is `missing`. */
export interface SignatureRequest extends Signatures {
  readonly kind: RequestKind
  /** An equal change has the same id in every election. */
  readonly id: string
  readonly record: ElectionRecord
  readonly asked?: ChangeRequest
  /** What clerks must do once the act is made. The ledger does not learn whether they did it. */
  readonly follows?: 'spare-letter' | 'tell-voters' | undefined
}

/** Returns the requests that lack signatures, and the made ones whose follow-up still helps voters. */
export function requestsOf(records: readonly ElectionRecord[], now: number): readonly SignatureRequest[] {
  return records
    .flatMap((record) => [
      roll(record),
      returnKey(record),
      strikes(record),
      totals(record, now),
      ...changes(record, now),
    ])
    .filter((request) => request !== undefined)
    .filter((request) => request.missing > 0 || (request.follows !== undefined && isCurrent(request, now)))
}

/** Returns the acts whose spare letters were valid when an election was cancelled. Its copy can keep them. */
export function lastSpareLetters(record: ElectionRecord, now: number): readonly SignatureRequest[] {
  return changes(record, now).filter(
    (one) => one.missing === 0 && one.follows === 'spare-letter' && !isRevoked(one),
  )
}

/** Returns a move that only some ballot papers have made, as an unsigned request for one that still can. */
export function unfinishedMove(papers: readonly ElectionRecord[], now: number): SignatureRequest | undefined {
  const moves = requestsOf(papers, now).filter(({ asked }) => asked?.change.kind === 'move')
  for (const made of moves.filter(({ missing }) => missing === 0))
    for (const record of papers) {
      const change = { kind: 'move', from: closingOf(record), to: closingOf(made.record) } as const
      const isBehind = madeChanges(made.record).some(
        ({ request }) => request.change.kind === 'move' && request.change.from === change.from,
      )
      const isAsked = moves.some((one) => one.record === record && one.missing > 0)
      if (!isBehind || isAsked || faultOfChange(record, change, now) !== undefined) continue
      const asked = { ...made.asked!, change, expiresAt: change.to }
      return { ...made, record, asked, ...signaturesOf(record, [], requestDeadline(asked, [record])) }
    }
  return undefined
}

/** Returns the time from which an act can no longer be signed in all these elections. Totals have none. */
export function requestDeadline(
  act: 'roll' | 'return-key' | 'strikes' | ChangeRequest,
  records: readonly ElectionRecord[],
): number | undefined {
  const times = records.map((record) => {
    if (typeof act !== 'string') return lapsesAt({ record, request: act })
    if (act === 'strikes') return record.course?.heldUntil ?? closingOf(record)
    return record.course?.awaitsOpening ? closingOf(record) : openingOf(record)
  })
  return times.length === 0 ? undefined : Math.min(...times)
}

/** Whether a request lacks a signature that this registrar can give. */
export function awaits({ missing, awaited }: Signatures, registrar: Uint8Array | undefined): boolean {
  return missing > 0 && registrar !== undefined && awaited.some((key) => equalBytes(key, registrar))
}

export function isMotion(record: ElectionRecord): boolean {
  const member = membershipOf(record)
  return member?.series.kind === 'meeting' && member.number > 0
}

/** Of rival rolls, the one with the most signatures counts here. */
function roll(record: ElectionRecord): SignatureRequest | undefined {
  const { draft, rolls } = record
  if (record.roll === undefined && !isDraft(record)) return undefined
  const { signers = [] } =
    record.roll ?? rolls.toSorted((a, b) => b.signers.length - a.signers.length)[0] ?? {}
  const indexes = signers.map((signer) => draft.registrars.findIndex((key) => equalBytes(key, signer)))
  return {
    kind: isMotion(record) ? 'motion' : 'roll',
    id: `roll-${draft.uuid}`,
    record,
    ...signaturesOf(record, indexes, requestDeadline('roll', [record])),
    follows: companionOf(record).corrects === undefined ? undefined : 'tell-voters',
  }
}

function returnKey(record: ElectionRecord): SignatureRequest | undefined {
  if (!isDraft(record) || record.roll === undefined || !lacksReturnKey(record)) return undefined
  return {
    kind: 'return-key',
    id: `return-key-${record.draft.uuid}`,
    record,
    signed: [],
    awaited: record.draft.registrars.slice(0, 1),
    missing: 1,
    deadline: requestDeadline('return-key', [record]),
  }
}

/** The record does not say who has struck off whom. So all registrars are awaited, and at least one must act. */
function strikes(record: ElectionRecord): SignatureRequest | undefined {
  if (!takesStrikes(record) || undecidedStrikes(record) === 0) return undefined
  const signatures = signaturesOf(record, [], requestDeadline('strikes', [record]))
  return { kind: 'strikes', id: `strikes-${record.draft.uuid}`, record, ...signatures, missing: 1 }
}

function totals(record: ElectionRecord, now: number): SignatureRequest | undefined {
  const stated = statedTotals(record, now)
  if (!hasCountBegun(record) || votersOnPaper(record) + stated.length === 0) return undefined
  const { agreed, needed } = paperStanding(record, now)
  const open = stated.filter((one) => ['waiting', 'challenging'].includes(fateOf(record, one)))
  if (agreed !== undefined && open.length === 0) return undefined
  // If all registrars have stated totals and too few agree, each of them must count again.
  const signers = open.length === record.draft.registrars.length ? [] : open.map(({ registrar }) => registrar)
  const signatures = signaturesOf(record, signers)
  const missing = Math.max(1, needed, signers.length === 0 ? 0 : signatures.missing)
  return { kind: 'totals', id: `totals-${record.draft.uuid}`, record, ...signatures, missing }
}

function changes(record: ElectionRecord, now: number): readonly SignatureRequest[] {
  const requestOf = (asked: ChangeRequest, signers: readonly number[]): SignatureRequest => ({
    kind: isMotion(record) && ['open', 'close', 'cancel'].includes(asked.change.kind) ? 'motion' : 'change',
    id: requestId(asked),
    record,
    asked,
    ...signaturesOf(record, signers, requestDeadline(asked, [record])),
    follows: followUpOf(record, asked.change),
  })
  return [
    ...madeChanges(record).map(({ request, signers }) => ({ ...requestOf(request, signers), missing: 0 })),
    ...waitingRequests([record], now).map((waiting) => ({
      ...requestOf(waiting.request, waiting.signers),
      awaited: awaitedBy(waiting).map((index) => record.draft.registrars[index]!),
    })),
  ]
}

function followUpOf(record: ElectionRecord, change: PlanChange): SignatureRequest['follows'] {
  // The hall follows the motions by itself, and the meeting's roster has the same changes of voters.
  if (isMotion(record)) return undefined
  if ('spare' in change) return 'spare-letter'
  // An election without a roll has no voters yet.
  return record.roll && ['move', 'cancel', 'withdraw'].includes(change.kind) ? 'tell-voters' : undefined
}

/** Whether a made act still matters to voters, and no later act has replaced it. */
function isCurrent(made: SignatureRequest, now: number): boolean {
  const { record, asked } = made
  const change = asked?.change
  if (change?.kind === 'cancel') return record.course?.successor === undefined && now < closingOf(record)
  if (!isBeforeCount(record)) return false
  if (change?.kind === 'move')
    return asked === madeChanges(record).findLast(({ request }) => request.change.kind === 'move')?.request
  return !isRevoked(made)
}

function isRevoked({ record, asked }: SignatureRequest): boolean {
  return (
    asked !== undefined && 'spare' in asked.change && revocationOf(record, asked.change.spare) !== undefined
  )
}
