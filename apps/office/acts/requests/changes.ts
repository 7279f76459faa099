/**
 * Checks and plans the changes of plans. A change is on offer if its plan takes a suggested value, so the offer has
 * no rule of its own about what is possible. The ledger has those rules.
 */

import { isRegistrarOf, type Member, memberFor } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { maxOf, minOf } from '../../../../core/base/collections.ts'
import { findChangeFault } from '../../../../core/ledger/changes/allowed.ts'
import { CLOSING_NOTICE_MS } from '../../../../core/ledger/limits.ts'
import { madeChanges } from '../../../../core/ledger/record/course.ts'
import { findBallotShortage } from '../../../../core/ledger/record/preconditions.ts'
import { isSameRegistrarAct } from '../../../../core/ledger/record/requests-ssz.ts'
import {
  awaitsCount,
  hasEndedWithoutResult,
  hasResult,
  isBeforeClosing,
} from '../../../../core/ledger/record/status.ts'
import type { MadeChange } from '../../../../core/ledger/types/changes.ts'
import type { WholeAct } from '../../../../core/ledger/types/requests.ts'
import { quotedList, say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine } from '../../base/format/text.ts'
import { canHaveResult, type MemberOrRecord, recordsIn } from '../../network/queries/records.ts'
import { requireCurrent } from '../../network/require-version.ts'
import { type Asker, offerOf, type Scope } from '../offer.ts'
import {
  asMember,
  type ProposedChange,
  rejectionError,
  requireNoObstacle,
  requireSeat,
  type SortedWishes,
  sortWishes,
} from './faults.ts'
import { type ChangePlan, changePlan, requireMeetingCanEnd, withLeftOut } from './plan.ts'
import { checkedReason, planRequests, type RequestSigner, requireWithdrawable } from './requests.ts'
import {
  affectedBy,
  candidatesOf,
  isChangeable,
  isOfMeeting,
  requireVoidable,
  voidableAmong,
  type WithdrawableCandidate,
  withoutRoster,
} from './subjects.ts'

const MINUTE_MS = 60_000
const DAY_MS = 86_400_000

/** The changes as clerks know them, in the order of a menu, with what each asks of the ledger. */
export const CHANGE_KINDS = {
  reopen: 'move',
  count: 'close',
  move: 'move',
  correct: 'cancel',
  withdraw: 'withdraw',
  shorten: 'move',
  close: 'close',
  draft: 'cancel',
  cancel: 'cancel',
  end: 'cancel',
  void: 'cancel',
} as const

export type ChangeAct = keyof typeof CHANGE_KINDS

export const CHANGE_ACTS = Object.keys(CHANGE_KINDS) as readonly ChangeAct[]

/** What a registrar wants to happen to some elections. */
export type ChangeIntent =
  | { readonly kind: 'cancel' | 'close' }
  | { readonly kind: 'move'; readonly to: number }
  | { readonly kind: 'withdraw'; readonly candidate: WithdrawableCandidate }

export interface ChangeScope extends Scope {
  /** The administrator withdraws a draft, and registrars sign all else. */
  readonly office: 'administrator' | 'registrar'
  /** The plan takes this intent. */
  readonly suggested: ChangeIntent
  /** The first and the last time of a new closing. */
  readonly range?: { readonly from: number; readonly to: number }
  /** The candidates who can withdraw. */
  readonly candidates?: readonly WithdrawableCandidate[]
}

/**
 * Checks a change of the selected members, and of those that must follow them. In a whole poll, that is each
 * electorate in which the asker has a seat. To change one electorate, pass it as a group of one.
 */
export function checkChange(act: ChangeAct, group: GroupModel, asker: Asker): ChangeScope {
  const kind = CHANGE_KINDS[act]
  const affected = affectedBy(kind, group, asker.now)
  const { record, isVotedOn } = affected[0]!
  requireCurrent(affected)
  if (!isVotedOn && (act === 'close' || act === 'correct')) throw rejectionError(record, { code: 'byMotion' })
  if (act === 'correct') {
    if (group.addsUp) throw rejectionError(record, { code: 'sharedBallot' })
    const alone = offerOf(() => checkChange('draft', group, asker))
    return alone.ok ? alone.value : checkChange('cancel', group, asker)
  }

  const members = selectMembers(act, affected, asker)
  if (act === 'draft') {
    for (const member of members) requireWithdrawable(member.record, asker)
    return { members, office: 'administrator', suggested: { kind: 'cancel' } }
  }

  // The paper totals of one member keep all others closed.
  const counted =
    kind === 'move' && affected.find((member) => member.hasPaperTotals && isChangeable(member, asker.now))
  if (counted) throw rejectionError(counted.record, { code: 'paperCounted' })

  const values = suggestValues(act, members, group, asker.now)
  const { possible } = checkWishes(members, wishesOf(members, values.suggested), asker)
  const acts = possible.map(({ record, change }) => nameChange(memberFor(record), change)!)
  // The end of a meeting includes the cancellation of its motions.
  const named = acts.includes('end') ? ['end' as const] : acts
  if (!named.includes(act))
    throw rejectionError(record, { code: 'otherAct', values: { act: say.request.acts[named[0]!] } })
  return { members, office: 'registrar', ...values }
}

/** Leaves out the members that are past the act, or that have other registrars. If none is left, all stay, for the reason. */
function selectMembers(
  act: ChangeAct,
  affected: readonly Member[],
  { registrar, now }: Asker,
): readonly Member[] {
  const voidable = act === 'void' && voidableAmong(recordsIn(affected))
  const live = affected.filter((member) =>
    voidable ? voidable.includes(member.record) : isChangeable(member, now),
  )
  // The ledger takes a withdrawal or a voiding only in all electorates at once.
  const isOfAll = act === 'draft' || act === 'void' || act === 'withdraw'
  const own = live.filter((member) => isOfAll || isRegistrarOf(member, registrar))
  return [own, live].find(({ length }) => length > 0) ?? affected
}

/** Suggests a possible value. If there is none, suggests the nearest one, whose refusal has the reason. */
function suggestValues(
  act: ChangeAct,
  members: readonly Member[],
  group: GroupModel,
  now: number,
): Pick<ChangeScope, 'suggested' | 'range' | 'candidates'> {
  const kind = CHANGE_KINDS[act]
  if (kind === 'withdraw') {
    const all = candidatesOf(recordsIn(members), group.kind)
    const candidates = all.filter(({ wishes }) => {
      const { possible, leftOut } = sortWishes(wishes, now)
      return possible.length > 0 && leftOut.every(canDoWithout)
    })
    return { candidates, suggested: { kind, candidate: candidates[0] ?? all[0]! } }
  }
  if (kind !== 'move') return { suggested: { kind } }

  // A clerk types whole minutes.
  const minuteFrom = (time: number): number => Math.ceil(time / MINUTE_MS) * MINUTE_MS
  const minuteUpTo = (time: number): number => Math.floor(time / MINUTE_MS) * MINUTE_MS
  const closings = members.map(({ closesAt }) => closesAt)
  const earliest = minuteFrom(maxOf(members, earliestClosingOf, now + CLOSING_NOTICE_MS))
  const latest = minuteUpTo(minOf(members, ({ terms }) => terms.closing?.latest ?? Infinity))
  if (act === 'shorten') {
    const to = Math.min(latest, minuteUpTo(Math.max(...closings) - 1))
    return { range: { from: earliest, to }, suggested: { kind, to } }
  }

  const from = Math.max(earliest, minuteFrom(Math.min(...closings) + 1))
  const dayLater = Math.min(minuteUpTo(Math.max(now, ...closings) + DAY_MS), latest)
  return { range: { from, to: latest }, suggested: { kind, to: Math.max(from, dayLater) } }
}

/** With too few ballots, an election cannot close before both its planned and its present closing. */
function earliestClosingOf({ terms, voted, planned, closesAt }: Member): number {
  const { earliest = 0, leastVoters = 0 } = terms.closing ?? {}
  return Math.max(earliest, voted < leastVoters ? Math.min(planned.closesAt, closesAt) : 0)
}

/** Returns the name under which clerks know an act; undefined if it is no change of plans. */
export function nameChange(member: Member, change: WholeAct): ChangeAct | undefined {
  switch (change.kind) {
    case 'cancel':
      if (hasResult(member)) return 'void'
      return !member.isVotedOn && member.roll ? 'end' : 'cancel'
    case 'close':
      return awaitsCount(member) ? 'count' : 'close'
    case 'move':
      if (awaitsCount(member)) return 'reopen'
      return change.to < change.from ? 'shorten' : 'move'
    default:
      return change.kind === 'withdraw' ? change.kind : undefined
  }
}

/** Returns the change that an intent means in each election. */
function wishesOf(members: readonly Member[], intent: ChangeIntent): readonly ProposedChange[] {
  if (intent.kind === 'withdraw') return intent.candidate.wishes
  if (intent.kind === 'move')
    return members.map(({ record, closesAt }) => ({ record, change: { ...intent, from: closesAt } }))
  const changed = intent.kind === 'cancel' ? members : withoutRoster(members)
  return changed.map(({ record }) => ({ record, change: { kind: intent.kind } }))
}

/** Whether the other members of a poll or series can change although this one cannot. */
function canDoWithout({ record, change }: ProposedChange): boolean {
  const member = memberFor(record)
  if (hasEndedWithoutResult(member) || (isOfMeeting(member) && member.isVotedOn)) return true
  if (change.kind === 'move') return change.to === change.from
  return change.kind === 'close' && !isBeforeClosing(member)
}

/** The check that offers and plans share. Fails unless the asker can sign the wishes in all members that need them. */
function checkWishes(
  members: readonly Member[],
  wishes: readonly ProposedChange[],
  asker: Asker,
): SortedWishes<ProposedChange> {
  const records = recordsIn(members)
  const isCancellation = wishes[0]!.change.kind === 'cancel'
  if (isCancellation) requireVoidable(records, records)

  const sorted = sortWishes(wishes, asker.now)
  const { possible, leftOut } = sorted
  const barring = leftOut.find((wish) => !canDoWithout(wish))
  const frame = wishes.length > 1 ? say.changeError.noneChanged : undefined
  if (barring) throw rejectionError(barring.record, barring.fault, undefined, frame)
  requireSeat(possible.length > 0 ? possible : wishes, asker.registrar)
  if (possible.length === 0) requireNoObstacle(leftOut)
  if (isCancellation) requireMeetingCanEnd(recordsIn(possible))
  return sorted
}

/**
 * Plans a change of all these elections. It leaves out only those that do not need it, and fails if another one
 * cannot take it. The plan has no requests if the change is made already.
 */
export function planChange(
  members: readonly Member[],
  intent: ChangeIntent,
  reason: string | undefined,
  signer: RequestSigner,
): ChangePlan {
  requireCurrent(members)

  const wishes = wishesOf(members, intent)
  const wanted = wishes.filter((wish) => !findFulfilment(wish))
  if (wanted.length === 0)
    return { ...changePlan([]), fulfilled: wishes.map((wish) => ({ ...wish, ...findFulfilment(wish)! })) }

  const { possible, leftOut } = checkWishes(members, wanted, { registrar: signer.publicKey, now: Date.now() })
  return withLeftOut(changePlan(planRequests(possible, reason, signer)), leftOut)
}

/** Returns the earlier change that fulfils a wish, so that a repeated command does not fail. */
function findFulfilment({ record, change }: ProposedChange): MadeChange | undefined {
  if (findChangeFault(record, change, Date.now()) === undefined) return undefined
  if (hasEndedWithoutResult(record) && change.kind !== 'cancel') return undefined

  const made = madeChanges(record)
  if (change.kind !== 'move' && change.kind !== 'close')
    return made.find(({ request }) => isSameRegistrarAct(request.change, change))

  const last = made.findLast(({ request }) => ['move', 'close'].includes(request.change.kind))
  const isReached = change.kind === 'close' || change.to === change.from
  return isReached && last?.request.change.kind === change.kind ? last : undefined
}

/** Plans the administrator's withdrawal of those drafts that have not ended. */
export function planDraftWithdrawal(
  drafts: readonly MemberOrRecord[],
  reason: string,
  { publicKey }: RequestSigner,
): ChangePlan {
  const request = { change: { kind: 'cancel' }, reason: checkedReason(reason), expiresAt: 0 } as const
  const requests = drafts
    .map(asMember)
    .filter(canHaveResult)
    .map(({ record }) => ({ record, request }))
  for (const { record } of requests)
    requireWithdrawable(record, { administrator: publicKey, now: Date.now() })
  return changePlan(requests, 'draft-withdrawal')
}

/** Plans a change that is on offer. It skips the members that close at the new time already. */
export function planOfferedChange(
  { members, office, suggested }: ChangeScope,
  reason: string,
  asker: Asker,
  intent: ChangeIntent = suggested,
): ChangePlan {
  const signer = { publicKey: asker[office]! }
  if (office === 'administrator') return planDraftWithdrawal(members, reason, signer)
  const lacking = members.filter(({ closesAt }) => intent.kind !== 'move' || closesAt !== intent.to)
  return planChange(lacking, intent, reason, signer)
}

/** Returns the closed elections of a group that have too few ballots, while a reopening can bring more. */
export function reopenableAmong(members: readonly Member[], now: number): readonly Member[] {
  const closed = members.filter(awaitsCount)
  if (closed.some(({ hasPaperTotals, releasedAt }) => hasPaperTotals || releasedAt)) return []
  return closed.filter(
    ({ record, terms }) => findBallotShortage(record) && now < (terms.closing?.latest ?? 0),
  )
}

/** Says which reopenings the first agreed paper totals of a group would rule out. */
export function reopeningProblems(elections: readonly MemberOrRecord[], now: number): readonly Problem[] {
  const names = reopenableAmong(elections.map(asMember), now).map(({ title }) => oneLine(title))
  if (names.length === 0) return []
  return [{ code: 'last-reopening', message: (t) => t.ending.lastReopening({ names: quotedList(t, names) }) }]
}
