/**
 * Signs and sends the acts of several registrars. One transaction `request` names all elections of an act.
 *
 * A call can be repeated after an interruption, because it sends only the signatures that are missing.
 */

import { groupBy, toHex } from '../../../../core/base/index.ts'
import {
  type Act,
  type ElectionRecord,
  hasEnded,
  isAdminStandInForRegistrars,
  isDecryptingOrTallied,
  isPlanChange,
  isRequestSpent,
  isSameRegistrarAct,
  MAX_REQUEST_MS,
  madeChanges,
  type Request,
  registrarSeatOf,
  type Strike,
  signTransaction,
  statusOf,
  supportersOf,
  type Transaction,
} from '../../../../core/ledger/index.ts'
import { isFailure, OfficeError } from '../../base/error.ts'
import { PROMPT_REQUEST_MS } from '../../base/limits.ts'
import {
  type AnyRequested,
  agreementOn,
  type ChangeStatus,
  obstacleTo,
  outcomeOf,
  pendingOf,
  type RequestedChange,
  retractorsOf,
} from '../../network/queries/request-status.ts'
import type { SigningSession } from '../../network/session.ts'
import { send } from '../../network/transactions.ts'
import { toOlderBody } from './older-acts.ts'
import { rejectionError } from './requests.ts'

type Author = Pick<SigningSession, 'trust' | 'key'>

/** How far this machine's clock may be ahead of the last block. A request of three days then still fits. */
const CLOCK_AHEAD_MS = 12 * 3_600_000

/** Returns the present time, given that of the last block. A network that rests has no recent block. */
export function timeAfter(blockTime: number): number {
  return Math.min(Math.max(blockTime, Date.now()), blockTime + CLOCK_AHEAD_MS)
}

/** Signs a request in the form that its first election takes. */
function signRequest(
  { trust, key }: Author,
  first: ElectionRecord,
  request: Request,
  isRetraction: boolean,
): Transaction {
  const registrar = key.publicKey
  const older = toOlderBody(first, registrar, request, isRetraction)
  const body = older ?? { kind: 'request', registrar, request, isRetraction }
  return signTransaction(trust.networkId, body, key.privateKey)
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
  return signRequest(author, record, { parts, reason: '', expiresAt }, isRetraction)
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
    if (
      !isRetraction &&
      retractorsOf(signing).includes(registrarSeatOf(signing.record, session.key.publicKey))
    )
      throw rejectionError(signing.record, 'you have retracted from this request; ask for the change again')

  // In protocol version 4, the end of another election can end a hold. The count would then overtake the request.
  const isHeld = ({ record }: AnyRequested): boolean => statusOf(record) === 'on-hold'
  const outcomes = new Map<AnyRequested, ChangeStatus<A>>()
  for (const group of [signings.filter(isHeld), signings.filter((signing) => !isHeld(signing))]) {
    const open = group.filter((signing) => !isDone(signing, session, isRetraction))
    const transactions = signTransactions(session, group, open, isRetraction)
    const size = outcomes.size + transactions.length
    if (transactions.length > 0)
      await send(session, transactions).catch((error) => rethrowPartial(error, size))

    // Only an election in which the signer has a seat shows that the signature is final.
    for (const signing of [...open, ...group.filter((part) => !open.includes(part))])
      outcomes.set(signing, await awaitOutcome(session, signing, isRetraction))
  }

  return signings.map((signing) => outcomes.get(signing)!)
}

/** Returns the transactions for those requests of `signings` that have a part in `open`. */
function signTransactions(
  author: Author,
  signings: readonly AnyRequested[],
  open: readonly AnyRequested[],
  isRetraction: boolean,
): readonly Transaction[] {
  const requests = groupBy(signings, ({ record, whole }) => (whole ? toHex(whole.id) : record.draft.uuid))
  return [...requests.values()]
    .filter((parts) => parts.some((part) => open.includes(part)))
    .map((parts) => signRequest(author, parts[0]!.record, joinParts(parts), isRetraction))
}

function joinParts(parts: readonly AnyRequested[]): Request {
  const { reason, expiresAt } = parts[0]!.request
  const named = parts.map(({ record, request }) => ({ uuid: record.draft.uuid, act: request.change }))
  return { parts: named.sort((a, b) => (a.uuid < b.uuid ? -1 : 1)), reason, expiresAt }
}

/** Whether the registrar has nothing to send for this election. */
function isDone(signing: AnyRequested, { key }: Author, isRetraction: boolean): boolean {
  const { record, whole, request, vacant = [] } = signing
  if (isAdminStandInForRegistrars(record, request.change, vacant, key.publicKey))
    return agreementOn(signing) !== undefined

  const seat = registrarSeatOf(record, key.publicKey)
  if (seat < 0 || agreementOn(signing) !== undefined || (whole && isRequestSpent(record, whole.id)))
    return true

  const pending = pendingOf(signing)
  if (pending === undefined) return isRetraction
  return isRetraction ? !supportersOf(pending).includes(seat) : pending.signers.includes(seat)
}

async function awaitOutcome<A extends AnyRequested['request']['change']>(
  session: SigningSession,
  signing: RequestedChange<A>,
  isRetraction: boolean,
): Promise<ChangeStatus<A>> {
  const { record: before, request } = signing
  const act = request.change
  // The count can begin, or another request can make the same change, before the signature is in a block.
  const isOvertaken = (record: ElectionRecord): boolean => {
    if (signing.whole !== undefined)
      return !isRetraction && obstacleTo(record, act, timeAfter(session.genesis.time)) !== undefined
    const since = madeChanges(record).slice(madeChanges(before).length)
    const isMade = isPlanChange(act) && since.some((made) => isSameRegistrarAct(made.request.change, act))
    return isDecryptingOrTallied(record) || hasEnded(record) || (!isRetraction && isMade)
  }

  const { record, time } = await session.client.waitFor(
    before.draft.uuid,
    (now) => isDone({ ...signing, record: now }, session, isRetraction) || isOvertaken(now),
    session.timeoutS * 1000,
  )
  return outcomeOf({ ...signing, record }, time)
}

/** Rethrows the refusal of one of several transactions, and adds that the others may have been accepted. */
export function rethrowPartial(error: unknown, transactions: number): never {
  if (transactions === 1 || !isFailure(error)) throw error
  const advice = 'Other elections may have accepted your signature; psephos change list shows which'
  throw new OfficeError(error.code, `${error.message}. ${advice}`, error)
}
