/**
 * The acts of the chair and the registrars on a motion: word, sign, open, close and cancel. Registrars can
 * open a motion before the meeting's stated beginning, for example as a trial. A motion expires if the
 * trustees have not made its key within `MOTION_PREPARATION_MS`.
 */

import { type CertifiedMember, type Member, memberOf } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import {
  currentMotion,
  isOnFloor,
  type MeetingMotion,
  type MeetingProceedings,
  stageOf,
} from '../../../../client/queries/motions.ts'
import { assert } from '../../../../core/base/assert.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { findChangeFault } from '../../../../core/ledger/changes/allowed.ts'
import { memberUuids } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, isDraft } from '../../../../core/ledger/record/status.ts'
import type { ChangeRequest, ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure } from '../../base/error.ts'
import { recordsIn } from '../../network/queries/records.ts'
import { type ChangeStatus, outcomeOf, waitingRequests } from '../../network/queries/request-status.ts'
import { requireCurrent } from '../../network/require-version.ts'
import { awaitElection, type SigningSession } from '../../network/session.ts'
import { acceptedRoll, MOTIONS_FILE } from '../../register/codes/motion-rolls.ts'
import type { RollFile } from '../../register/codes/roll.ts'
import { sendDrafts } from '../draft/send-drafts.ts'
import type { Asker, Scope } from '../offer.ts'
import type { ActPlan, ApprovedPlan } from '../plan.ts'
import { rejectionError, requireSeat, sayFault } from '../requests/faults.ts'
import { canAnswer, checkedReason, newRequest } from '../requests/requests.ts'
import { sendRequests, withdrawDrafts } from '../requests/send.ts'
import { despiteCopies, publishRoll, rollStatusOf, signRoll } from '../roll/roll-transactions.ts'
import { buildMotionDraft, listUnusualTerms, type MotionWording, motionsUsedRefusal } from './drafts.ts'
import { MOTION_REQUEST_MS } from './limits.ts'

/** A motion with the facts of its election. */
export type Motion = MeetingMotion & Member

/** A meeting as screens see it. */
export interface Meeting extends MeetingProceedings {
  readonly roster: CertifiedMember
  readonly motions: readonly Motion[]
}

export interface MotionScope extends Scope {
  readonly meeting: Meeting
  readonly motion: Motion
}

export interface WordingPlan
  extends ActPlan<{ readonly number: number; readonly wording: MotionWording; readonly reason: string }> {
  readonly meeting: MeetingProceedings
}

type MotionChange = 'open' | 'close' | 'cancel'
export type MotionAct = 'sign' | MotionChange

export interface MotionPlan
  extends ActPlan<{ readonly reason: string; readonly roll: Uint8Array | undefined }> {
  readonly act: MotionAct
  readonly meeting: MeetingProceedings
  readonly motion: MeetingMotion
  readonly roll: RollFile | undefined
}

/** Adds the facts of their elections to a meeting's roster and motions. */
export function meetingOf(meeting: MeetingProceedings): Meeting {
  return { ...meeting, roster: memberOf(meeting.roster), motions: meeting.motions.map(memberOf) }
}

/** Returns the meeting that a group is. Fails if it is none. */
export function meetingIn({ id, series, roster, votes }: GroupModel): Meeting {
  if (roster === undefined) throw new Refusal('unknown-election', say.motionError.noMeeting)
  const motions = votes.map((motion) => ({ ...motion, stage: stageOf(motion) }))
  return { id, roster, uuids: memberUuids(id, series ?? roster.series!).slice(1), motions }
}

/** Checks that the asker can word the next motion. */
export function checkWording(
  meeting: MeetingProceedings,
  { administrator }: Pick<Asker, 'administrator'>,
): Scope {
  const roster = memberOf(meeting.roster)
  requireCurrent([roster])
  if (meeting.motions.length >= meeting.uuids.length) throw motionsUsedRefusal(meeting)
  requireSitting(meeting)
  if (administrator === undefined || !equalBytes(administrator, roster.administrator))
    throw new Refusal('unknown-administrator', say.motionError.notChair)
  return { members: [roster] }
}

/** Checks a registrar's act on the current motion. The plan also compares the motion's roll with the registrar's own. */
export function checkMotion(
  act: MotionAct,
  meeting: Meeting,
  { registrar }: Pick<Asker, 'registrar'>,
): MotionScope {
  requireCurrent([meeting.roster.record])
  const motion = memberOf(motionOnFloor(meeting))
  requireSeat([motion], registrar)
  // A plan repeats these two acts without effect.
  if (act === 'sign' && motion.roll) throw rejectionError(motion.record, { code: 'rollAccepted' })
  if (act === 'open' && motion.stage === 'open') throw rejectionError(motion.record, { code: 'running' })
  requireMotionFit(act, meeting, motion)
  return { members: [motion], meeting, motion }
}

/** Returns a motion that is still on the floor: the one with this number, or else the current one. */
export function motionOnFloor({ motions }: MeetingProceedings, number?: number): MeetingMotion {
  const motion = number === undefined ? currentMotion(motions) : motions[number - 1]
  if (motion && isOnFloor(motion)) return motion
  const what = motion ? say.motionError.over({ number: motion.number }) : say.motionError.unknown
  throw new Refusal('motion-moved-on', what, 'show-meeting')
}

/** Plans the next motion. `reason` says why it replaces earlier ones. */
export function planWording(
  meeting: MeetingProceedings,
  wording: MotionWording,
  reason: string,
  number: number = meeting.motions.length + 1,
): WordingPlan {
  requireCurrent([meeting.roster.record])
  const elections = meeting.uuids.slice(number - 1, number)
  return {
    act: 'word',
    office: 'administrator',
    elections,
    content: { number, wording, reason },
    problems: [],
    meeting,
  }
}

/** Drafts a motion, and first withdraws the motions that are not signed yet. */
export async function signWording(
  { meeting, content }: ApprovedPlan<WordingPlan>,
  session: SigningSession,
): Promise<MeetingMotion> {
  const { number, wording, reason } = content
  checkWording(meeting, { administrator: session.key.publicKey })
  const draft = buildMotionDraft(meeting, wording)

  const unsigned = recordsIn(meeting.motions.filter(({ stage }) => stage === 'unsigned'))
  if (unsigned.length > 0) await withdrawDrafts(session, unsigned, reason)
  const [read] = await sendDrafts(session, [draft]).catch(rethrowWithSeatAdvice)
  return { ...read!, number, stage: 'unsigned' }
}

function rethrowWithSeatAdvice(error: unknown): never {
  if (!isFailure(error, 'unknown-registrar', 'draft-invalid') || !/registrar|trustee/.test(error.message))
    throw error
  throw new Refusal(error.code, say.motion.errors.officerLeft({ reason: error.message }), 'name-successor')
}

/** Plans a registrar's act. Signing and opening need the motion's `roll`. A published wording never changes. */
export function planMotion(
  meeting: MeetingProceedings,
  motion: MeetingMotion,
  act: MotionAct,
  reason: string,
  roll?: RollFile,
): MotionPlan {
  requireCurrent([meeting.roster.record])
  const content = { reason, roll: act === 'sign' || act === 'open' ? roll?.hash : undefined }
  return {
    act,
    office: 'registrar',
    elections: [motion.record.draft.uuid],
    content,
    problems: [],
    acts: act === 'sign' ? [] : [{ record: motion.record, act: { kind: act }, reason }],
    meeting,
    motion,
    roll,
  }
}

/** Fails if a motion cannot take the planned act. A front end calls it before it asks. */
export function requireMotionAllowed({ act, meeting, motion, roll }: MotionPlan): void {
  if (act === 'open' && motion.stage === 'open') return
  requireMotionFit(act, meeting, motion)
  if (act === 'close' || act === 'cancel') return

  if (roll === undefined)
    throw new Refusal('motions-unfit', say.motionError.needsFile({ file: MOTIONS_FILE }))
  const outdated = findOutdatedRoll(motion, roll)
  if (outdated) throw outdated
}

/** Says that a motion has another roll than the one that follows from the roster now; undefined if it has not. */
export function findOutdatedRoll({ record, number }: MeetingMotion, roll: RollFile): Refusal | undefined {
  if (record.roll === undefined || rollStatusOf(record, roll)?.accepted) return undefined
  return new Refusal('motion-outdated', say.motionError.outdated({ number }))
}

/** Returns the registrars that have signed this roll of a motion. */
export function listRollSigners({ record }: MeetingMotion, roll: RollFile): readonly Uint8Array[] {
  return rollStatusOf(record, roll)?.signers ?? []
}

/** The check that offer and plan share. */
function requireMotionFit(act: MotionAct, meeting: MeetingProceedings, motion: MeetingMotion): void {
  const { record, number } = motion
  if (act === 'close' || act === 'cancel') {
    requireChangeAllowed(record, act, meeting.roster.time)
    return
  }

  const onFloor = act === 'open' ? motionOnFloor(meeting).number : number
  if (onFloor !== number) throw new Refusal('motion-moved-on', say.motion.errors.onFloor({ number: onFloor }))
  requireSitting(meeting)

  const unusual = listUnusualTerms(meeting.roster.record, motion)
  if (unusual.length === 0) return
  const terms = unusual.reduce((first, second) => say.motionError.and({ first, second }))
  throw new Refusal('motion-unusual', say.motionError.unusual({ number, terms }))
}

function requireChangeAllowed(record: ElectionRecord, kind: MotionChange, time: number): void {
  const fault = findChangeFault(record, { kind }, time)
  if (fault !== undefined) throw new Refusal('change-invalid', sayFault(fault))
}

/** Signs an act. Returns the status of a closing or a cancellation. */
export async function signMotion(
  plan: ApprovedPlan<MotionPlan>,
  session: SigningSession,
): Promise<ChangeStatus | undefined> {
  const { act, motion } = plan
  requireMotionAllowed(plan)
  if (act === 'close' || act === 'cancel') return requestOnMotion(plan, session, motion.record, act)
  await (act === 'sign' ? signMotionRoll : startMotion)(plan, session)
  return undefined
}

/**
 * Signs the roll that follows from the roster, and publishes it if no other registrar has. Each registrar
 * computes this roll itself, so signatures add up only under the right one. A motion inherits the roster's
 * acceptance of disclosures.
 */
async function signMotionRoll(
  { meeting, motion: { record }, roll }: MotionPlan,
  session: SigningSession,
): Promise<ElectionRecord> {
  assert(roll !== undefined, 'an allowed signature has its roll')
  if (record.roll !== undefined) return record

  const { uuid } = record.draft
  return despiteCopies(session, uuid, async () => {
    const now = (await session.client.election(uuid)).record
    if (rollStatusOf(now, roll) === undefined) await publishRoll(session, uuid, roll)
    return signRoll(session, uuid, roll, meeting.roster.record.secrecy?.isAcceptedWithRoll)
  })
}

/**
 * Signs a motion if necessary, waits for its key, and signs its opening. Only signs the motion if it still
 * lacks other registrars' signatures.
 */
async function startMotion(plan: MotionPlan, session: SigningSession): Promise<void> {
  if (plan.motion.stage === 'open') return
  let record = await signMotionRoll(plan, session)
  if (record.roll === undefined) return

  if (isDraft(record))
    record = (await awaitElection(session, record.draft.uuid, (now) => !isDraft(now))).record
  requireChangeAllowed(record, 'open', plan.meeting.roster.time)
  await requestOnMotion(plan, session, record, 'open')
}

/** Returns the open requests of one kind: those that a registrar has signed, and those that it can sign. */
export function requestsFor(
  { record }: Pick<Member, 'record'>,
  kind: MotionChange,
  registrar: Uint8Array,
  time: number,
): Readonly<Record<'signed' | 'unsigned', readonly ChangeRequest[]>> {
  // Ignore long-lived requests, because a third registrar could complete them much later.
  const open = waitingRequests([record], time).filter(
    ({ request, whole }) =>
      request.change.kind === kind &&
      (whole?.elections ?? 1) === 1 &&
      (kind === 'cancel' || request.expiresAt <= time + 2 * MOTION_REQUEST_MS),
  )
  const listFor = (does: 'sign' | 'retract'): readonly ChangeRequest[] =>
    open.filter((status) => canAnswer(status, does, registrar)).map(({ request }) => request)
  return { signed: listFor('retract'), unsigned: listFor('sign') }
}

/** Joins a request with this reason, or else makes one. The signer may not have seen any other reason. */
async function requestOnMotion(
  { meeting, content, disclosure }: MotionPlan,
  session: SigningSession,
  record: ElectionRecord,
  kind: MotionChange,
): Promise<ChangeStatus> {
  const { key } = session
  const { time } = meeting.roster
  const reason = disclosure?.reason ?? content.reason
  const { signed, unsigned } = requestsFor({ record }, kind, key.publicKey, time)
  const known = [...unsigned, ...signed].find((request) => request.reason === reason)

  // The expiry is a full minute, so that registrars who press at the same moment make the same request.
  const expiresAt = time - (time % 60_000) + MOTION_REQUEST_MS
  const asked = known
    ? [outcomeOf({ record, request: known }, time)]
    : newRequest([{ record, change: { kind } }], checkedReason(reason), expiresAt)
  return (await sendRequests(session, asked))[0]!
}

function requireSitting(meeting: MeetingProceedings): void {
  const roster = memberOf(meeting.roster)
  if (hasEndedWithoutResult(roster)) throw new Refusal('motion-moved-on', say.motionError.ended)
  acceptedRoll(roster)
}
