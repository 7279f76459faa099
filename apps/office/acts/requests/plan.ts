/** The plan of any request: a new one, a further signature, or a retraction. Also signs it. `act.ts` shows it. */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { currentRecords, type ElectionGroup } from '../../../../client/queries/group.ts'
import { assert } from '../../../../core/base/assert.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { isVoterChange } from '../../../../core/ledger/changes/allowed.ts'
import { isPlanChange } from '../../../../core/ledger/record/changes-ssz.ts'
import { madeChanges, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isSameRegistrarAct, requestId } from '../../../../core/ledger/record/requests-ssz.ts'
import { awaitsCount, hasResult, isBeforeCount, takesBallots } from '../../../../core/ledger/record/status.ts'
import { findObstacle } from '../../../../core/ledger/requests/acts.ts'
import { resultFigures } from '../../../../core/ledger/requests/figures.ts'
import type { ElectionRecord, PlanChange, WholeAct } from '../../../../core/ledger/types.ts'
import { say, textOf } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { oneLine } from '../../base/format/text.ts'
import { isHiddenTotals } from '../../network/queries/hidden-totals.ts'
import { describeDecisions } from '../../network/queries/later-decisions.ts'
import { fetchModel, fetchWholeModel } from '../../network/queries/members.ts'
import { recordsIn, uuidsOf } from '../../network/queries/records.ts'
import {
  type AnyRequested,
  type AnyStatus,
  groupByRequest,
  hasSigned,
  idOf,
  isChange,
  outcomeOf,
  pendingIn,
  type RequestedChange,
} from '../../network/queries/request-status.ts'
import { requireCurrentFor } from '../../network/require-version.ts'
import type { SigningSession } from '../../network/session.ts'
import type { ActPlan, ApprovedPlan } from '../plan.ts'
import type { View, Viewer } from '../view.ts'
import { electionName, sayFault, withEnglishDetails } from './faults.ts'
import { type RequestSigner, registrarIndex } from './requests.ts'
import { sendRequests, withdrawDrafts } from './send.ts'
import { hasPapers, isOfMeeting, requireVoidable } from './subjects.ts'

export interface ChangePlan<A extends WholeAct = PlanChange> extends ActPlan {
  /** `change` gives a signature, whichever act the requests ask for. */
  readonly act: 'change' | 'retraction' | 'draft-withdrawal'
  /** The content leaves out only their expiry, because that of a new request follows the clock. */
  readonly requests: readonly RequestedChange<A>[]
  /** The given elections that lack the change, and that this signature does not reach. */
  readonly leftOut: readonly { readonly record: ElectionRecord; readonly why: string }[]
  /** If no request is left to sign, the earlier changes that have done the work. */
  readonly fulfilled: readonly RequestedChange[]
  /** Set if the signature must fail once a corrected copy has taken a place in this group. */
  readonly group?: ElectionGroup
  /** Words what is particular to the act. A change of plans needs nothing here. */
  readonly view?: (viewer: Viewer, plan: AnyPlan) => Partial<View>
}

/** The plan of a request for any act. */
export type AnyPlan = ChangePlan<WholeAct>

/** Returns the plan to sign exactly these requests. */
export function changePlan<A extends WholeAct = PlanChange>(
  requests: readonly RequestedChange<A>[],
  act: ChangePlan['act'] = 'change',
): ChangePlan<A> {
  const records = recordsIn(requests)
  requireCurrentFor(requests[0]?.request.change.kind, records)
  const signed = act === 'change' ? requests : []
  if (findEndedMeeting(cancelledBy(signed))) requireMeetingCanEnd(records)
  // Voters with return codes lose time to call if the closing comes earlier, or the hold after an outage ends.
  const hasCallers = signed.some(
    ({ record, request: { change } }: AnyRequested) =>
      (change.kind === 'close' || (change.kind === 'move' && change.to < change.from)) &&
      provisionsOf(record).returnCodes,
  )

  return {
    act,
    office: act === 'draft-withdrawal' ? 'administrator' : 'registrar',
    elections: uuidsOf(records),
    content: requests.map(({ record, request: { change, reason } }) => [
      requestId({ parts: [{ uuid: record.draft.uuid, act: change }], reason, expiresAt: 0 }),
      // After the closing, the same request reopens the voting or starts the count.
      isPlanChange(change) && awaitsCount(record),
      ...(change.kind === 'cancel' && hasResult(record) ? [resultFigures(record)] : []),
    ]),
    problems: hasCallers ? [{ code: 'earlier-end', message: say.returnCodes.earlierEnd }] : [],
    acts: signed.flatMap(({ record, request: { change, reason } }: AnyRequested) =>
      isHiddenTotals(change) ? [] : { record, act: change, reason, isFixed: true },
    ),
    requests,
    leftOut: [],
    fulfilled: [],
  }
}

function cancelledBy(requests: readonly AnyRequested[]): readonly ElectionRecord[] {
  return recordsIn(requests.filter(({ request }) => request.change.kind === 'cancel'))
}

/** Returns the roster of the meeting that ends if these elections are cancelled. */
function findEndedMeeting(cancelled: readonly ElectionRecord[]): Member | undefined {
  return cancelled.map(memberFor).find(({ isVotedOn, roll }) => !isVotedOn && roll)
}

/** Refuses a meeting's end if a motion has ballots or can get one, because the signers read that motions stand. */
export function requireMeetingCanEnd(records: readonly ElectionRecord[]): void {
  const voted =
    findEndedMeeting(records) && records.find((record) => record.ballots > 0 || takesBallots(record))
  if (voted) throw new Refusal('change-invalid', say.request.motionFirst({ name: voted.draft.name }))
}

/** Adds the elections that a plan does not reach, with a problem for each. */
export function withLeftOut<P extends AnyPlan>(plan: P, leftOut: AnyPlan['leftOut']): P {
  const problems = leftOut.map(
    ({ record: { draft }, why }): Problem => ({
      code: 'left-out',
      message: say.ending.leftOut({ name: draft.name }),
      advice: `${draft.uuid}: ${why}`,
    }),
  )
  return { ...plan, leftOut, problems: [...plan.problems, ...problems] }
}

/**
 * Finds a request by its whole id, with its part in each election. `records` must have all elections that it
 * names. Fails if none has it.
 */
export function requestsCalled(
  id: string,
  records: readonly ElectionRecord[],
  now: number = Date.now(),
): readonly AnyStatus[] {
  const requests = records.flatMap((record): readonly AnyRequested[] => [
    ...madeChanges(record).map(({ request }) => ({ record, request })),
    ...pendingIn(record),
  ])
  const named = requests.filter((part) => idOf(part) === id.toLowerCase())
  requireCurrentFor(named[0]?.request.change.kind, records)
  const wholes = new Set(named.flatMap(({ whole }) => (whole ? [toHex(whole.id)] : [])))
  const parts = requests.filter(
    (part) => named.includes(part) || (part.whole && wholes.has(toHex(part.whole.id))),
  )
  if (parts.length > 0) return parts.map((part) => outcomeOf(part, now, records))

  const isOver = records.some((record) =>
    record.requests?.spent.some((spent) => id.length > 8 && toHex(spent.id).startsWith(id.toLowerCase())),
  )
  throw new Refusal('unknown-request', say.changeError[isOver ? 'over' : 'unknown']({ id }), 'list-requests')
}

/** Splits parts into their requests, the one with the most elections first. Fails if a request lacks a part. */
function splitIntoRequests<T extends AnyRequested>(parts: readonly T[]): readonly (readonly T[])[] {
  const wholes = groupByRequest(parts)
  if (wholes.some((parts) => parts.length < (parts[0]!.whole?.elections ?? 1)))
    throw new Refusal('usage', say.changeError.further, 'give-group')
  return wholes.sort((a, b) => b.length - a.length)
}

/** Plans a further signature under a change. Refuses changes that the signer cannot judge by their text. */
export function planCosigning(group: GroupModel, id: string, signer: RequestSigner): ChangePlan {
  const records = currentRecords(group)
  const parts = requestsCalled(id, records).filter(isChange)
  assert(parts.length > 0, 'the request asks for a change of plans')
  if (areMade(parts)) return { ...changePlan([]), fulfilled: parts }

  const { change } = parts[0]!.request
  if (isVoterChange(change))
    throw new Refusal('usage', say.changeError.ofVoter, 'sign-by-voter', { kind: change.kind })
  const member = group.members.find(({ record }) => record === parts[0]!.record)
  if (change.kind === 'open' && member && isOfMeeting(member))
    throw new Refusal('usage', say.changeError.ofMotion, 'sign-opening', {
      id: group.id,
      number: member.number,
    })

  const signed = signable(parts, signer)
  if (change.kind === 'cancel') requireVoidable(recordsIn(signed), records)

  const leftOut = group.live
    .filter(({ changes }) => !changes.some(({ request }) => isSameRegistrarAct(request.change, change)))
    .filter(({ record }) => !recordsIn(signed).includes(record))
    .map(({ record }) => ({ record, why: 'the request does not wait for your signature there' }))
  return withLeftOut(changePlan<PlanChange>(signed), leftOut)
}

/** Returns the parts that a registrar signs for one id. Fails if the act has become impossible in one of them. */
export function signable<T extends AnyStatus>(statuses: readonly T[], signer: RequestSigner): readonly T[] {
  const open = statuses.filter(({ state }) => state !== 'made')

  const lapsed = open.find(({ state }) => state === 'lapsed')
  if (lapsed || open.length === 0) throw lapseRefusal(lapsed ?? statuses[0]!)

  // Equal changes of different elections have one id. The signer gets the widest of their requests.
  const widest = splitIntoRequests(open).find((parts) =>
    parts.some(({ record }) => registrarIndex(record, signer) >= 0),
  )
  if (widest === undefined) throw new Refusal('unknown-registrar', say.request.notYours)
  return widest
}

/** Plans to take a signature back, whatever the request asks for. */
export function planRetraction(
  records: readonly ElectionRecord[],
  id: string,
  signer: RequestSigner,
): AnyPlan {
  const signed = splitIntoRequests(requestsCalled(id, records)).filter((parts) =>
    parts.some((part) => hasSigned(part, signer)),
  )
  if (signed.length === 0) throw new Refusal('change-invalid', say.changeError.notSigned)
  return changePlan(signed.flat(), 'retraction')
}

/** Signs a plan, and returns how its requests then stand. Fails if that came too late in some election. */
export async function signChange(
  plan: ApprovedPlan<AnyPlan>,
  session: SigningSession,
): Promise<readonly AnyStatus[]> {
  const { act, requests, group } = plan
  if (group && hasPapers(group)) {
    // If the roll of a copy was accepted while the plan was shown, a revoked code would stay valid there.
    const known = uuidsOf(currentRecords(group))
    const copy = (await fetchModel(session.client, group.id)).members.find(
      ({ uuid }) => !known.includes(uuid),
    )
    if (copy) throw new Refusal('plan-changed', say.changeError.newCopy({ election: electionName(copy) }))
  }
  // A motion can have opened since the plan was made, also one that the request does not name.
  const roster = act === 'change' && findEndedMeeting(cancelledBy(requests))
  if (roster) {
    const { votes } = await fetchWholeModel(session.client, roster.uuid)
    requireMeetingCanEnd(recordsIn([roster, ...votes.filter(isBeforeCount)]))
  }

  if (act === 'draft-withdrawal' && requests.length > 0) {
    await withdrawDrafts(session, recordsIn(requests), requests[0]!.request.reason)
    return []
  }

  const outcomes = settledOutcomes(plan) ?? (await sendRequests(session, requests, act === 'retraction'))
  requireInTime(plan, outcomes)
  return outcomes
}

/** Returns how the requests of a plan stand if nothing is left to sign or to retract; otherwise undefined. */
export function settledOutcomes({ act, requests, fulfilled }: AnyPlan): readonly AnyStatus[] | undefined {
  const isEmpty = requests.length === 0
  const outcomes = (isEmpty ? fulfilled : requests).map((request) => outcomeOf<WholeAct>(request))
  return isEmpty || (act === 'retraction' && areMade(outcomes)) ? outcomes : undefined
}

/** Whether the act of a plan is made in all the elections that were named. */
export function isMade({ leftOut }: AnyPlan, outcomes: readonly AnyStatus[]): boolean {
  return leftOut.length === 0 && areMade(outcomes)
}

/** Fails if a signature or retraction came too late in some election. */
export function requireInTime({ act }: AnyPlan, outcomes: readonly AnyStatus[]): void {
  const late = outcomes.find(({ state }) => state === (act === 'retraction' ? 'made' : 'lapsed'))
  if (late === undefined) return

  if (act === 'retraction') throw new Refusal('change-made', say.signing.tooLate)
  throw new Refusal(
    'change-invalid',
    say.request.cameLate({ election: electionName(late.record) }),
    'list-requests',
  )
}

/** Says why a request can no longer be signed. */
export function lapseRefusal(asked: AnyStatus): Refusal {
  const id = idOf(asked)
  if (asked.outdatedBy !== undefined) {
    const decisions = describeDecisions(asked.outdatedBy, ENGLISH_CHANGES).map(oneLine)
    return withEnglishDetails(
      new Refusal('change-invalid', say.changeError.outdated({ id })),
      decisions,
      '\n',
    )
  }

  const fault = sayFault(
    findObstacle(asked.record, asked.request.change, Date.now()) ?? { code: 'unsupported' },
  )
  const values = { ...fault.values, fault: textOf(fault) }
  return new Refusal('change-invalid', say.changeError.lapsed({ id, fault }), undefined, values)
}

function areMade(statuses: readonly AnyStatus[]): boolean {
  return statuses.every(({ state }) => state === 'made')
}
