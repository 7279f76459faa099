/**
 * Plans, signs and retracts registrars' requests for changes, in one election or in several at once. Each
 * function can be repeated after an interruption: it sends only the signatures that are missing.
 */
import { equalBytes, utf8 } from '../../../core/base/index.ts'
import { isPlainLine } from '../../../core/election/rules/index.ts'
import {
  type ChangeRequest,
  type ElectionRecord,
  faultOfChange,
  hasEnded,
  isSameChange,
  isSameRequest,
  isSorted,
  isVoid,
  MAX_CHANGE_REASON_BYTES,
  madeChanges,
  type PlanChange,
  signTransaction,
  statusOf,
} from '../../../core/ledger/index.ts'
import { isFailure, OfficeError, usageError } from '../error.ts'
import { PROMPT_REQUEST_MS, REQUEST_MS } from '../limits.ts'
import type { Session, SigningKey } from '../offices.ts'
import { oneLine } from '../text.ts'
import { send } from '../transact.ts'
import {
  awaitedBy,
  type ChangeStatus,
  outcomeOf,
  type RequestedChange,
  retractorsOf,
  waitingRequests,
} from './standing.ts'

/** A change that a registrar wants in one election. */
export interface ProposedChange {
  readonly record: ElectionRecord
  readonly change: PlanChange
}

export type Signer = Pick<SigningKey, 'publicKey'>

/**
 * Returns the request to sign for each wish: a waiting one with the same change and reason, or else a new
 * one. Without `reason`, it takes the reason of a waiting request, which the caller must show to the signer.
 */
export function planRequests(
  wishes: readonly ProposedChange[],
  reason: string | undefined,
  signer: Signer,
  now: number = Date.now(),
): readonly RequestedChange[] {
  const stated = reason === undefined ? undefined : checkedReason(reason)
  return wishes.map(({ record, change }) => {
    const own = requireRegistrar(record, signer)
    requirePossible({ record, change }, now)
    const [joined] = waitingRequests([record], now)
      .filter(({ request }) => isSameChange(request.change, change))
      .filter(({ request }) => stated === undefined || request.reason === stated)
      .filter((one) => !retractorsOf(one).includes(own) && awaitedBy(one).length >= one.missing)
      .sort((a, b) => lackedAfter(a, own) - lackedAfter(b, own))
    if (joined !== undefined) return { record, request: joined.request }
    if (stated === undefined)
      throw usageError(`${electionName(record)}: no request for this change waits; give a --reason`)
    return { record, request: newRequest({ record, change }, stated, now) }
  })
}

/** Returns the number of signatures that a request lacks once this registrar has signed it. */
function lackedAfter({ missing, signers }: ChangeStatus, own: number): number {
  return signers.includes(own) ? missing : missing - 1
}

/** Makes a request. Its expiry is rounded, so registrars who ask at the same moment make the same one. */
function newRequest({ record, change }: ProposedChange, reason: string, now: number): ChangeRequest {
  const lifetime = change.kind === 'open' || change.kind === 'close' ? PROMPT_REQUEST_MS : REQUEST_MS
  const step = lifetime / 12
  const used = [...madeChanges(record), ...(record.changes?.pending ?? [])]
  for (let expiresAt = Math.ceil((now + lifetime) / step) * step; ; expiresAt++) {
    const request = { change, reason, expiresAt }
    if (!used.some((one) => isSameRequest(one.request, request))) return request
  }
}

/**
 * Signs requests, or takes the signatures back. Waits until that is final, or each request is made or has become
 * impossible.
 */
export async function signRequests(
  { client, trust, key, timeoutS }: Session,
  signings: readonly RequestedChange[],
  isRetraction = false,
): Promise<readonly ChangeStatus[]> {
  for (const signing of signings)
    if (!isRetraction && retractorsOf(signing).includes(requireRegistrar(signing.record, key)))
      throw refused(signing.record, 'you have retracted from this request; ask for the change again')
  const isDone = ({ record, request }: RequestedChange): boolean => {
    if (madeChanges(record).some((one) => isSameRequest(one.request, request))) return true
    const pending = record.changes?.pending.find((one) => isSameRequest(one.request, request))
    const own = requireRegistrar(record, key)
    const hasSigned = pending?.signers.includes(own) === true
    return isRetraction ? !hasSigned || pending.retracted.includes(own) : hasSigned
  }
  const transactions = signings
    .filter((signing) => !isDone(signing))
    .map(({ record: { draft }, request }) => {
      const body = { uuid: draft.uuid, registrar: key.publicKey, request, isRetraction }
      return signTransaction(trust.networkId, { kind: 'change', ...body }, key.privateKey)
    })
  if (transactions.length > 0) await send({ client }, transactions).catch((error) => partly(error, signings))
  const outcomes: ChangeStatus[] = []
  for (const { record: before, request } of signings) {
    // The count can begin, or another request can make the same change, before the signature is in a block.
    const isOvertaken = (record: ElectionRecord): boolean =>
      isSorted(record) ||
      hasEnded(record) ||
      (!isRetraction &&
        madeChanges(record)
          .slice(madeChanges(before).length)
          .some((one) => isSameChange(one.request.change, request.change)))
    const isSettled = (record: ElectionRecord): boolean => isDone({ record, request }) || isOvertaken(record)
    const { record, time } = await client.waitFor(before.draft.uuid, isSettled, timeoutS * 1000)
    outcomes.push(outcomeOf({ record, request }, time))
  }
  return outcomes
}

/** Rethrows the refusal of one of several transactions, and adds that the others may have been accepted. */
function partly(error: unknown, all: readonly unknown[]): never {
  if (all.length === 1 || !isFailure(error)) throw error
  const advice = 'Other elections may have accepted your signature; psephos change list shows which'
  throw new OfficeError(error.code, `${error.message}. ${advice}`, error)
}

/** Fails unless the administrator can still withdraw this draft alone. */
export function requireWithdrawable(record: ElectionRecord, { publicKey }: Signer): void {
  if (!equalBytes(record.administrator, publicKey))
    throw new OfficeError('unknown-administrator', `another administrator drafted ${electionName(record)}`)
  requirePossible({ record, change: { kind: 'cancel' } }, Date.now())
  if (record.roll !== undefined)
    throw refused(record, 'its roll is accepted, so only the registrars can end it: psephos change cancel')
}

/** Withdraws drafts as their administrator, and waits until that is final. */
export async function withdrawDrafts(
  { client, trust, key, timeoutS }: Session,
  records: readonly ElectionRecord[],
  reason: string,
): Promise<void> {
  const body = {
    kind: 'draftWithdrawal',
    administrator: key.publicKey,
    reason: checkedReason(reason),
  } as const
  for (const record of records) requireWithdrawable(record, key)
  const signed = records.map(({ draft }) =>
    signTransaction(trust.networkId, { ...body, uuid: draft.uuid }, key.privateKey),
  )
  await send({ client }, signed).catch((error) => partly(error, records))
  const isSettled = (record: ElectionRecord): boolean =>
    statusOf(record) === 'cancelled' || record.roll !== undefined
  for (const { draft } of records) {
    const { record } = await client.waitFor(draft.uuid, isSettled, timeoutS * 1000)
    if (!isVoid(record))
      partly(refused(record, 'the registrars accepted its roll first, so only they can cancel it'), records)
  }
}

/** Returns a reason without blanks around it. Fails if the ledger would refuse it. */
export function checkedReason(typed: string): string {
  const reason = typed.trim()
  const fault = faultOfReason(reason)
  if (fault === undefined) return reason
  if (fault === 'noReason') throw usageError('the reason must be one line of text, and not empty')
  throw usageError(`the reason has ${utf8(reason).length} bytes; shorten it to ${MAX_CHANGE_REASON_BYTES}`)
}

export function faultOfReason(reason: string): 'noReason' | 'longReason' | undefined {
  if (!isPlainLine(reason)) return 'noReason'
  return utf8(reason).length > MAX_CHANGE_REASON_BYTES ? 'longReason' : undefined
}

/** Returns the index of a registrar in an election's draft; -1 if the draft does not name the key. */
export function registrarIndex({ draft }: ElectionRecord, { publicKey }: Signer): number {
  return draft.registrars.findIndex((key) => equalBytes(key, publicKey))
}

function requireRegistrar(record: ElectionRecord, signer: Signer): number {
  const index = registrarIndex(record, signer)
  if (index >= 0) return index
  throw new OfficeError('unknown-registrar', `you are no registrar of ${electionName(record)}`)
}

function requirePossible({ record, change }: ProposedChange, now: number): void {
  const fault = faultOfChange(record, change, now)
  if (fault !== undefined) throw refused(record, fault)
}

function refused(record: ElectionRecord, fault: string): OfficeError {
  return new OfficeError('change-invalid', `${electionName(record)}: ${fault}`)
}

/** Names an election. The uuid comes first, so no name can pose as it. */
export function electionName({ draft }: ElectionRecord): string {
  return `${draft.uuid} "${oneLine(draft.name)}"`
}
