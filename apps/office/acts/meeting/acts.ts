/**
 * The acts of the chair and the registrars on a motion: word, sign, open, close and cancel. Registrars can
 * open a motion before the meeting's stated beginning, for example as a trial. A motion expires if the
 * trustees have not made its key within `MOTION_PREPARATION_MS`.
 */

import {
  currentMotion,
  isOnFloor,
  type MeetingMotion,
  type MeetingProceedings,
} from '../../../../client/queries/motions.ts'
import { assert } from '../../../../core/base/assert.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { faultOfChange } from '../../../../core/ledger/changes/allowed.ts'
import { administratorOf } from '../../../../core/ledger/record/registrars.ts'
import { hasEndedWithoutResult, isDraft } from '../../../../core/ledger/record/status.ts'
import type { ChangeRequest, ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure, OfficeError } from '../../base/error.ts'
import { recordsIn } from '../../network/queries/records.ts'
import {
  awaitedBy,
  type ChangeStatus,
  outcomeOf,
  waitingRequests,
} from '../../network/queries/request-status.ts'
import { requireCurrent } from '../../network/require-version.ts'
import { awaitElection, type SigningSession } from '../../network/session.ts'
import { acceptedRoll, MOTIONS_FILE } from '../../register/codes/motion-rolls.ts'
import type { RollFile } from '../../register/codes/roll.ts'
import { sendDrafts } from '../draft/send-drafts.ts'
import type { ActPlan, ApprovedPlan } from '../plan.ts'
import { checkedReason, newRequest, registrarIndex } from '../requests/requests.ts'
import { sendRequests } from '../requests/send.ts'
import { withdrawDrafts } from '../requests/withdraw-drafts.ts'
import { despiteCopies, publishRoll, rollStatusOf, signRoll } from '../roll/roll-transactions.ts'
import { buildMotionDraft, listUnusualTerms, type MotionWording } from './drafts.ts'
import { MOTION_REQUEST_MS } from './limits.ts'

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

/** Returns a motion that is still on the floor: the one with this number, or else the current one. */
export function motionOnFloor({ motions }: MeetingProceedings, number?: number): MeetingMotion {
  const motion = number === undefined ? currentMotion(motions) : motions[number - 1]
  if (motion && isOnFloor(motion)) return motion
  const what = motion === undefined ? 'there is no such motion' : `motion ${motion.number} is over`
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
  const { key } = session
  const draft = buildMotionDraft(meeting, wording)
  requireSitting(meeting)
  if (!equalBytes(key.publicKey, administratorOf(meeting.roster.record)))
    throw new OfficeError(
      'unknown-administrator',
      'only the administrator who drafted a meeting words its motions',
    )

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
  const { record, number } = motion
  if (act === 'close' || act === 'cancel') {
    requireChangeAllowed(record, act, meeting.roster.time)
    return
  }
  if (act === 'open' && motion.stage === 'open') return

  const onFloor = act === 'open' ? motionOnFloor(meeting).number : number
  if (onFloor !== number) throw new Refusal('motion-moved-on', say.motion.errors.onFloor({ number: onFloor }))
  requireSitting(meeting)

  const unusual = listUnusualTerms(meeting.roster.record, motion).join(', and ')
  if (unusual !== '')
    throw new OfficeError('motion-unusual', `motion ${number} has ${unusual}; ask the chair to reword it`)
  if (roll === undefined) throw new OfficeError('motions-unfit', `signing a motion needs ${MOTIONS_FILE}`)
  if (record.roll && !rollStatusOf(record, roll)?.accepted)
    throw new OfficeError(
      'motion-outdated',
      `motion ${number} does not have the codes that are valid now; cancel it and word it again`,
    )
}

function requireChangeAllowed(record: ElectionRecord, kind: MotionChange, time: number): void {
  const fault = faultOfChange(record, { kind }, time)
  if (fault !== undefined) throw new OfficeError('change-invalid', fault)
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

  if (isDraft(record)) {
    record = (await awaitElection(session, record.draft.uuid, (now) => !isDraft(now))).record
  }
  requireChangeAllowed(record, 'open', plan.meeting.roster.time)
  await requestOnMotion(plan, session, record, 'open')
}

/** Returns the open requests of one kind: those that a registrar has signed, and those that it can sign. */
export function requestsFor(
  record: ElectionRecord,
  kind: MotionChange,
  registrar: Uint8Array,
  time: number,
): Readonly<Record<'signed' | 'unsigned', readonly ChangeRequest[]>> {
  const seat = registrarIndex(record, { publicKey: registrar })
  // Ignore long-lived requests, because a third registrar could complete them much later.
  const open = waitingRequests([record], time).filter(
    ({ request, whole }) =>
      request.change.kind === kind &&
      (whole?.elections ?? 1) === 1 &&
      (kind === 'cancel' || request.expiresAt <= time + 2 * MOTION_REQUEST_MS),
  )
  return {
    signed: open.filter((status) => status.signers.includes(seat)).map(({ request }) => request),
    unsigned: open.filter((status) => awaitedBy(status).includes(seat)).map(({ request }) => request),
  }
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
  const { signed, unsigned } = requestsFor(record, kind, key.publicKey, time)
  const known = [...unsigned, ...signed].find((request) => request.reason === reason)

  // The expiry is a full minute, so that registrars who press at the same moment make the same request.
  const expiresAt = time - (time % 60_000) + MOTION_REQUEST_MS
  const asked = known
    ? [outcomeOf({ record, request: known }, time)]
    : newRequest([{ record, change: { kind } }], checkedReason(reason), expiresAt)
  return (await sendRequests(session, asked))[0]!
}

function requireSitting({ roster: { record } }: MeetingProceedings): void {
  if (hasEndedWithoutResult(record)) throw new OfficeError('motion-moved-on', 'the meeting is over')
  acceptedRoll(record)
}
