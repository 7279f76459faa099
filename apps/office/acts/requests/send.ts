/**
 * Signs and sends the acts of several registrars. One transaction `request` names all elections of an act.
 *
 * A call can be repeated after an interruption, because it sends only the signatures that are missing.
 */

import { groupBy, toHex } from '../../../../core/base/index.ts'
import {
  type Act,
  type ElectionRecord,
  isAdminStandInForRegistrars,
  isRequestSpent,
  MAX_REQUEST_MS,
  type Request,
  registrarSeatOf,
  type Strike,
  signTransaction,
  supportersOf,
  type Transaction,
} from '../../../../core/ledger/index.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure } from '../../base/error.ts'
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
import { rejectionError } from './requests.ts'

type Author = Pick<SigningSession, 'trust' | 'key'>

/** How far this machine's clock may be ahead of the last block. A request of three days then still fits. */
const CLOCK_AHEAD_MS = 12 * 3_600_000

/** Returns the present time, given that of the last block. A network that rests has no recent block. */
export function timeAfter(blockTime: number): number {
  return Math.min(Math.max(blockTime, Date.now()), blockTime + CLOCK_AHEAD_MS)
}

function signRequest({ trust, key }: Author, request: Request, isRetraction: boolean): Transaction {
  const body = { kind: 'request', registrar: key.publicKey, request, isRetraction } as const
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
    if (
      !isRetraction &&
      retractorsOf(signing).includes(registrarSeatOf(signing.record, session.key.publicKey))
    )
      throw rejectionError(signing.record, 'you have retracted from this request; ask for the change again')

  const open = signings.filter((signing) => !isDone(signing, session, isRetraction))
  const transactions = signTransactions(session, signings, open, isRetraction)
  if (transactions.length > 0)
    await send(session, transactions).catch((error) => rethrowPartial(error, transactions.length))

  // Only an election in which the signer has a seat shows that the signature is final.
  const outcomes = new Map<AnyRequested, ChangeStatus<A>>()
  for (const signing of new Set([...open, ...signings]))
    outcomes.set(signing, await awaitOutcome(session, signing, isRetraction))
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
    .map((parts) => signRequest(author, joinParts(parts), isRetraction))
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
  // The count can begin, or another request can make the same change, before the signature is in a block.
  const isOvertaken = (record: ElectionRecord): boolean =>
    !isRetraction && obstacleTo(record, signing.request.change, timeAfter(session.genesis.time)) !== undefined

  const { record, time } = await session.client.waitFor(
    signing.record.draft.uuid,
    (now) => isDone({ ...signing, record: now }, session, isRetraction) || isOvertaken(now),
    session.timeoutS * 1000,
  )
  return outcomeOf({ ...signing, record }, time)
}

/** Rethrows the refusal of one of several transactions, and adds that the others may have been accepted. */
export function rethrowPartial(error: unknown, transactions: number): never {
  if (transactions === 1 || !isFailure(error)) throw error
  throw new Refusal(
    error.code,
    `${error.message}. Other elections may have accepted your signature.`,
    'list-requests',
  )
}
