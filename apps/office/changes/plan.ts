/** Plans and signs every change: a request, a further signature, a retraction, and a draft's withdrawal. */

import {
  type ElectionRecord,
  faultOfChange,
  isSameChange,
  isVoid,
  isVoterChange,
  type MadeChange,
  madeChanges,
  membershipOf,
  provisionsOf,
  statusOf,
} from '../../../core/ledger/index.ts'
import { OfficeError, usageError } from '../error.ts'
import type { Session } from '../offices.ts'
import type { Approved, Plan } from '../plan.ts'
import type { Problem } from '../problem.ts'
import {
  checkedReason,
  electionName,
  type ProposedChange,
  planRequests,
  registrarIndex,
  requireWithdrawable,
  type Signer,
  signRequests,
  withdrawDrafts,
} from './requests.ts'
import { type Intent, wishesOf } from './scope.ts'
import { type ChangeStatus, outcomeOf, type RequestedChange, requestId } from './standing.ts'
import { lapseLine } from './text.ts'

export interface ChangePlan extends Plan {
  readonly act: 'change' | 'retraction' | 'draft-withdrawal'
  /** The content leaves out only their expiry, because that of a new request follows the clock. */
  readonly requests: readonly RequestedChange[]
  /** The given elections that lack the change, and that this signature does not reach. */
  readonly leftOut: readonly { readonly record: ElectionRecord; readonly why: string }[]
  /** If no request is left to sign, the earlier changes that have done the work. */
  readonly fulfilled: readonly RequestedChange[]
}

type Records = readonly ElectionRecord[]

/** Returns the plan to sign exactly these requests. */
export function changePlan(
  requests: readonly RequestedChange[],
  act: ChangePlan['act'] = 'change',
): ChangePlan {
  const hasCallers = requests.some((one) => provisionsOf(one.record).returnCodes && endsEarlier(one))
  const earlierEnd: Problem = { code: 'earlier-end', message: (t) => t.returnCodes.earlierEnd }
  return {
    act,
    office: act === 'draft-withdrawal' ? 'administrator' : 'registrar',
    elections: requests.map(({ record }) => record.draft.uuid),
    // On hold, the same request reopens the voting or starts the count.
    content: requests.map(({ record, request }) => [
      requestId({ ...request, expiresAt: 0 }),
      statusOf(record) === 'on-hold',
    ]),
    problems: act === 'change' && hasCallers ? [earlierEnd] : [],
    requests,
    leftOut: [],
    fulfilled: [],
  }
}

function endsEarlier({ record, request: { change } }: RequestedChange): boolean {
  if (change.kind === 'close') return statusOf(record) !== 'on-hold'
  return change.kind === 'move' && change.to < change.from
}

/** Plans a change in those of the elections in which it is possible. Fails if it is possible in none. */
export function planChange(
  records: Records,
  intent: Intent,
  reason: string | undefined,
  signer: Signer,
): ChangePlan {
  const wishes = wishesOf(records, intent)
  const wanted = wishes.filter((wish) => fulfilmentOf(wish) === undefined)
  if (wanted.length === 0)
    return { ...changePlan([]), fulfilled: wishes.map((one) => ({ ...one, ...fulfilmentOf(one)! })) }
  const leftOut = wanted.flatMap(({ record, change }) => {
    const isForeign = registrarIndex(record, signer) < 0
    const why = isForeign ? 'its own registrars must sign' : faultOfChange(record, change, Date.now())
    return why === undefined ? [] : [{ record, why }]
  })
  const possible = wanted.filter(({ record }) => !leftOut.some((one) => one.record === record))
  return { ...changePlan(planRequests(possible.length > 0 ? possible : wanted, reason, signer)), leftOut }
}

/** Returns the earlier change that fulfils a wish, so that a repeated command does not fail. */
function fulfilmentOf({ record, change }: ProposedChange): MadeChange | undefined {
  if (faultOfChange(record, change, Date.now()) === undefined) return undefined
  if (isVoid(record) && change.kind !== 'cancel') return undefined
  const made = madeChanges(record)
  if (change.kind !== 'move' && change.kind !== 'close')
    return made.find(({ request }) => isSameChange(request.change, change))
  const last = made.findLast(({ request }) => ['move', 'close'].includes(request.change.kind))
  const isReached = change.kind === 'close' || change.to === change.from
  return isReached && last?.request.change.kind === change.kind ? last : undefined
}

/** Finds a request by its whole id, in each election that has it. Fails if none has it. */
export function requestsCalled(id: string, records: Records): readonly ChangeStatus[] {
  const found = records.flatMap((record) =>
    [...madeChanges(record), ...(record.changes?.pending ?? [])]
      .filter(({ request }) => requestId(request) === id.toLowerCase())
      .map(({ request }) => outcomeOf({ record, request })),
  )
  if (found.length > 0) return found
  throw new OfficeError(
    'unknown-request',
    `no request has the id ${id}; psephos change list shows the whole ids`,
  )
}

/** Plans a further signature under a request. Refuses requests that the signer cannot judge by their text. */
export function planCosigning(records: Records, id: string, signer: Signer): ChangePlan {
  const found = requestsCalled(id, records)
  if (found.every(({ state }) => state === 'made')) return { ...changePlan([]), fulfilled: found }
  const { change } = found[0]!.request
  if (isVoterChange(change))
    throw usageError(
      `this request is about a voter. Sign it with psephos change ${change.kind}, which finds the person in your own register`,
    )
  const member = membershipOf(found[0]!.record)
  if (change.kind === 'open' && member?.series.kind === 'meeting')
    throw usageError(
      `this request opens a motion. Sign it with psephos meeting open ${member.id} ${member.number}, ` +
        'which checks that its codes are still valid',
    )
  const open = found.filter(({ state }) => state === 'waiting')
  if (open.length === 0)
    throw new OfficeError('change-invalid', lapseLine(found.find(({ state }) => state === 'lapsed')!))
  const own = open.filter(({ record }) => registrarIndex(record, signer) >= 0)
  if (own.length === 0) throw new OfficeError('unknown-registrar', 'this request waits for other registrars')
  const leftOut = records
    .filter((record) => !own.some((one) => one.record === record))
    .filter((record) => !madeChanges(record).some(({ request }) => isSameChange(request.change, change)))
    .map((record) => ({ record, why: 'the request does not wait for your signature there' }))
  return { ...changePlan(own), leftOut }
}

export function planRetraction(records: Records, id: string, signer: Signer): ChangePlan {
  const own = requestsCalled(id, records).filter((one) =>
    one.signers.includes(registrarIndex(one.record, signer)),
  )
  if (own.length === 0) throw new OfficeError('change-invalid', 'this request has no signature of yours')
  return changePlan(own, 'retraction')
}

/** Plans the administrator's withdrawal of those drafts that have not ended. */
export function planDraftWithdrawal(records: Records, reason: string, signer: Signer): ChangePlan {
  const request = { change: { kind: 'cancel' }, reason: checkedReason(reason), expiresAt: 0 } as const
  const requests = records.filter((record) => !isVoid(record)).map((record) => ({ record, request }))
  for (const { record } of requests) requireWithdrawable(record, signer)
  return changePlan(requests, 'draft-withdrawal')
}

/** Signs a plan, and returns how the registrars' requests then stand. */
export async function signChange(
  { act, requests }: Approved<ChangePlan>,
  session: Session,
): Promise<readonly ChangeStatus[]> {
  if (act !== 'draft-withdrawal') return signRequests(session, requests, act === 'retraction')
  const records = requests.map(({ record }) => record)
  await withdrawDrafts(session, records, requests[0]!.request.reason)
  return []
}

/** Fails if a signature or retraction came too late in some election. */
export function requireInTime({ act }: ChangePlan, outcomes: readonly ChangeStatus[]): void {
  const late = outcomes.find(({ state }) => state === (act === 'retraction' ? 'made' : 'lapsed'))
  if (late === undefined) return
  const name = electionName(late.record)
  if (act === 'retraction')
    throw new OfficeError('change-made', `it is too late: the change is made in ${name}`)
  throw new OfficeError('change-invalid', `your signature came too late for ${name}; see psephos change list`)
}
