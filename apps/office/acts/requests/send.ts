/**
 * Signs and sends the acts of several registrars. One transaction `request` names all elections of an act.
 *
 * A call can be repeated after an interruption, because it sends only the signatures that are missing.
 */

import { clamp } from '../../../../core/base/collections.ts'
import { compact, includesAny, without } from '../../../../core/base/lists.ts'
import { MAX_REQUEST_MS } from '../../../../core/ledger/limits.ts'
import { supportersOf } from '../../../../core/ledger/record/course.ts'
import { hasEndedWithoutResult, statusOf } from '../../../../core/ledger/record/status.ts'
import { findObstacle } from '../../../../core/ledger/requests/acts.ts'
import { standsInForRegistrars } from '../../../../core/ledger/requests/succession.ts'
import { isRequestSpent } from '../../../../core/ledger/requests/waiting.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { Act, ElectionRecord, Request, Strike, WholeAct } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure } from '../../base/error.ts'
import { PROMPT_REQUEST_MS } from '../../base/limits.ts'
import { fetchVacantSeats, isReadTotals, type ReadTotalsAct } from '../../network/queries/hidden-totals.ts'
import { uuidsOf } from '../../network/queries/records.ts'
import {
  type AnyRequested,
  agreementOn,
  type ChangeStatus,
  groupByRequest,
  outcomeOf,
  pendingOf,
  type RequestedChange,
  retractorsOf,
} from '../../network/queries/request-status.ts'
import { awaitElection, type SigningSession, signAs } from '../../network/session.ts'
import { pollRecord, send } from '../../network/transactions.ts'
import { rejectionError } from './faults.ts'
import { checkedReason, partsOf, registrarIndex, requireWithdrawable } from './requests.ts'

type Author = Pick<SigningSession, 'trust' | 'key'>

/** How far this machine's clock may be ahead of the last block. A request of three days then still fits. */
const CLOCK_AHEAD_MS = 12 * 3_600_000

/** Returns the present time, given that of the last block. A network that rests has no recent block. */
export function timeAfter(blockTime: number): number {
  return clamp(Date.now(), blockTime, blockTime + CLOCK_AHEAD_MS)
}

function signRequest(author: Author, request: Request, isRetraction: boolean): Transaction {
  return signAs(author, { kind: 'request', registrar: author.key.publicKey, request, isRetraction })
}

/**
 * Signs an act that takes effect without waiting in the record: a strike, or the retraction from a roll.
 * `time` is that of a recent block.
 */
export function signImmediateAct(
  author: Author,
  { record, time }: { readonly record: ElectionRecord; readonly time: number },
  act: Strike | Extract<Act, { kind: 'roll' }>,
  isRetraction: boolean,
): Transaction {
  // A network that rests has no recent block, and this machine's clock may be wrong.
  const expiresAt = Math.min(Math.max(time, Date.now()) + PROMPT_REQUEST_MS, time + MAX_REQUEST_MS)
  const parts = [{ uuid: record.draft.uuid, act }]
  return signRequest(author, { parts, reason: '', expiresAt }, isRetraction)
}

/**
 * Signs requests, or takes the signatures back. Waits until that is final, or each request is made or has become
 * impossible. `signings` must have all parts of each request.
 */
export async function sendRequests<A extends AnyRequested['request']['change']>(
  session: SigningSession,
  signings: readonly RequestedChange<A>[],
  isRetraction = false,
): Promise<readonly ChangeStatus<A>[]> {
  for (const signing of signings)
    if (!isRetraction && retractorsOf(signing).includes(registrarIndex(signing.record, session.key)))
      throw rejectionError(signing.record, { code: 'retracted' })

  const [first] = signings
  const forms = first && findTotalsForms(first)
  if (forms && !isRetraction) return [await sendHiddenTotals(session, first, forms)]

  const open = signings.filter((signing) => !isDone(signing, session, isRetraction))
  const transactions = groupByRequest(signings)
    .filter((parts) => includesAny(open, parts))
    .map((parts) => signRequest(session, joinParts(parts), isRetraction))
  if (transactions.length > 0)
    await send(session, transactions).catch((error) => rethrowPartial(error, transactions.length))

  // Only an election in which the signer has a seat shows that the signature is final.
  const outcomes = new Map<AnyRequested, ChangeStatus<A>>()
  for (const signing of new Set([...open, ...signings])) {
    const { record, time } = await awaitElection(session, signing.record.draft.uuid, (now) =>
      isSettled({ ...signing, record: now }, session, isRetraction),
    )
    outcomes.set(signing, outcomeOf({ ...signing, record }, time))
  }
  return signings.map((signing) => outcomes.get(signing)!)
}

function joinParts(
  parts: readonly AnyRequested[],
  totals: WholeAct | undefined = findTotalsForms(parts[0]!)?.hidden,
): Request {
  const { reason, expiresAt } = parts[0]!.request
  const wishes = parts.map(({ record, request }) => ({ record, change: totals ?? request.change }))
  return { parts: partsOf(wishes), reason, expiresAt }
}

function findTotalsForms(signing: AnyRequested): ReadTotalsAct['forms'] | undefined {
  return compact([pendingOf(signing)?.request.change, signing.request.change]).find(isReadTotals)?.forms
}

/**
 * Signs totals that must stay hidden until the signature that makes the act. If another registrar's signature or
 * retraction comes first, the ledger refuses the form that was sent, and this sends the other one.
 */
async function sendHiddenTotals<A extends WholeAct>(
  session: SigningSession,
  signing: RequestedChange<A>,
  { hidden, open }: ReadTotalsAct['forms'],
): Promise<ChangeStatus<A>> {
  const { uuid, registrarThreshold } = signing.record.draft
  const vacant = await fetchVacantSeats(session, signing.record)
  const isOver = (record: ElectionRecord): boolean => isSettled({ ...signing, record }, session, false)
  const isLast = (record: ElectionRecord): boolean => {
    const pending = pendingOf({ ...signing, record })
    return without(pending ? supportersOf(pending) : [], vacant).length + 1 >= registrarThreshold
  }

  let { record, time } = await session.client.election(uuid)
  while (!isOver(record)) {
    const wasLast = isLast(record)
    const hasMoved = (now: ElectionRecord): boolean => isOver(now) || isLast(now) !== wasLast
    try {
      await send(session, [signRequest(session, joinParts([signing], wasLast ? open : hidden), false)])
    } catch (error) {
      if (!hasMoved(await pollRecord(session.client, uuid, hasMoved))) throw error
    }
    ;({ record, time } = await awaitElection(session, uuid, hasMoved))
  }
  return outcomeOf({ ...signing, record }, time)
}

/** Whether the registrar has nothing to send for this election. */
function isDone(signing: AnyRequested, { key }: Author, isRetraction: boolean): boolean {
  const { record, whole, request, vacant = [] } = signing
  if (standsInForRegistrars(record, request.change, vacant, key.publicKey))
    return agreementOn(signing) !== undefined

  const seat = registrarIndex(record, key)
  if (seat < 0 || agreementOn(signing) !== undefined || (whole && isRequestSpent(record, whole.id)))
    return true

  const pending = pendingOf(signing)
  if (pending === undefined) return isRetraction
  return isRetraction ? !supportersOf(pending).includes(seat) : pending.signers.includes(seat)
}

/** The count can begin, or another request can make the same change, before the signature is in a block. */
function isSettled(signing: AnyRequested, session: SigningSession, isRetraction: boolean): boolean {
  if (isDone(signing, session, isRetraction)) return true
  return (
    !isRetraction &&
    findObstacle(signing.record, signing.request.change, timeAfter(session.genesis.time)) !== undefined
  )
}

/** Rethrows the refusal of one of several transactions, and adds that the others may have been accepted. */
function rethrowPartial(error: unknown, transactions: number): never {
  if (transactions === 1 || !isFailure(error)) throw error
  const cause = (error instanceof Refusal && error.words) || error.message
  throw new Refusal(error.code, say.changeError.partial({ error: cause }), 'list-requests')
}

/** Withdraws drafts as their administrator, and waits until that is final. */
export async function withdrawDrafts(
  session: SigningSession,
  records: readonly ElectionRecord[],
  reason: string,
): Promise<void> {
  const { key } = session
  const body = {
    kind: 'draftWithdrawal',
    administrator: key.publicKey,
    reason: checkedReason(reason),
  } as const
  for (const record of records) requireWithdrawable(record, { administrator: key.publicKey, now: Date.now() })

  const signed = uuidsOf(records).map((uuid) => signAs(session, { ...body, uuid }))
  await send(session, signed).catch((error) => rethrowPartial(error, records.length))

  const isOver = (record: ElectionRecord): boolean =>
    statusOf(record) === 'cancelled' || record.roll !== undefined
  for (const { draft } of records) {
    const { record } = await awaitElection(session, draft.uuid, isOver)
    if (hasEndedWithoutResult(record)) continue
    rethrowPartial(rejectionError(record, { code: 'rollFirst' }), records.length)
  }
}
