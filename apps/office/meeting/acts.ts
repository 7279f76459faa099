/** The acts of the chair and the registrars on a motion: word, sign, open, close and cancel. */
import { currentMotion, isOnFloor, type Motion, type Proceedings } from '../../../client/index.ts'
import { equalBytes } from '../../../core/base/index.ts'
import {
  type AccompaniedDraft,
  type ChangeRequest,
  type ElectionRecord,
  faultOfChange,
  isDraft,
  isVoid,
  openRequests,
  supportersOf,
} from '../../../core/ledger/index.ts'
import { checkedReason, registrarIndex, signRequests, withdrawDrafts } from '../changes/requests.ts'
import type { ChangeStatus } from '../changes/standing.ts'
import { sendDrafts } from '../drafts/send-drafts.ts'
import { OfficeError } from '../error.ts'
import type { Connection } from '../network.ts'
import type { SigningKey } from '../offices.ts'
import { despiteCopies, publishRoll, signRoll, standingOf } from '../voters/roll-transactions.ts'
import { unusualTerms } from './drafts.ts'
import { MOTION_REQUEST_MS } from './limits.ts'
import { acceptedRoll, type MotionRolls, motionRoll } from './rolls.ts'

/** An officer at a meeting, and the meeting as it was read just now. */
export interface Seat {
  readonly connection: Connection
  readonly meeting: Proceedings
  readonly key: SigningKey
  /** How many seconds to wait until a transaction is final. */
  readonly timeout: number
}

/** Returns a motion that is still on the floor: the one with this number, or else the current one. */
export function motionOnFloor({ motions }: Proceedings, number?: number): Motion {
  const motion = number === undefined ? currentMotion(motions) : motions[number - 1]
  if (motion !== undefined && isOnFloor(motion)) return motion
  const what = motion === undefined ? 'there is no such motion' : `motion ${motion.number} is over`
  throw new OfficeError('motion-moved-on', `${what}; psephos meeting show says how far the meeting is`)
}

/** Drafts the next motion as the administrator, and first withdraws the motions that are not signed yet. */
export async function putMotion(seat: Seat, draft: AccompaniedDraft, reason: string): Promise<Motion> {
  const { connection, meeting, key, timeout } = seat
  requireSitting(meeting)
  if (!equalBytes(key.publicKey, meeting.roster.record.administrator))
    throw new OfficeError(
      'unknown-administrator',
      'only the administrator who drafted a meeting words its motions',
    )
  const unsigned = meeting.motions.filter(({ stage }) => stage === 'unsigned').map(({ record }) => record)
  if (unsigned.length > 0) await withdrawDrafts(connection, unsigned, reason, key, timeout)
  const [read] = await sendDrafts(connection, [draft], key, timeout)
  return { ...read!, number: meeting.motions.length + 1, stage: 'unsigned' }
}

/**
 * Signs the roll that follows from the roster, and publishes it if no other registrar has. Each registrar
 * computes this roll itself, so signatures add up only under the right one.
 */
export async function signMotion(seat: Seat, rolls: MotionRolls, motion: Motion): Promise<ElectionRecord> {
  const { connection, meeting, key, timeout } = seat
  const { record, number } = motion
  const { uuid } = record.draft
  requireSitting(meeting)
  const unusual = unusualTerms(meeting.roster.record, motion).join(', and ')
  if (unusual !== '')
    throw new OfficeError('motion-unusual', `motion ${number} has ${unusual}; ask the chair to reword it`)
  const roll = motionRoll(rolls, meeting.roster.record, number)
  if (standingOf(record, roll)?.accepted === true) return record
  if (record.roll !== undefined)
    throw new OfficeError(
      'motion-outdated',
      `motion ${number} does not have the codes that are valid now; cancel it and word it again`,
    )
  return despiteCopies(connection, uuid, key, async () => {
    const now = (await connection.client.election(uuid)).record
    if (standingOf(now, roll) === undefined) await publishRoll(connection, uuid, roll, key, timeout, () => {})
    return signRoll(connection, uuid, roll, key, timeout)
  })
}

/**
 * Signs a motion if necessary, waits for its key, and signs its opening. Only signs the motion if it still
 * lacks other registrars' signatures.
 */
export async function startMotion(
  seat: Seat,
  rolls: MotionRolls,
  motion: Motion,
  reason: string,
): Promise<void> {
  if (motion.stage === 'open') return
  const { number } = motionOnFloor(seat.meeting)
  if (number !== motion.number)
    throw new OfficeError(
      'motion-moved-on',
      `motion ${number} is still on the floor; close or cancel it first`,
    )
  let record = await signMotion(seat, rolls, motion)
  if (record.roll === undefined) return
  if (isDraft(record)) {
    const hasKey = (one: ElectionRecord): boolean => !isDraft(one)
    record = (await seat.connection.client.waitFor(record.draft.uuid, hasKey, seat.timeout * 1000)).record
  }
  await requestOnMotion(seat, record, 'open', reason)
}

type MotionChange = 'open' | 'close' | 'cancel'

/** Returns the open requests of one kind: those that a registrar has signed, and those that it can sign. */
export function requestsFor(
  record: ElectionRecord,
  kind: MotionChange,
  registrar: Uint8Array,
  time: number,
): Readonly<Record<'signed' | 'unsigned', readonly ChangeRequest[]>> {
  const own = registrarIndex(record, { publicKey: registrar })
  // Ignore long-lived requests, because a third registrar could complete them much later.
  const open = openRequests(record, time).filter(
    ({ request }) =>
      request.change.kind === kind &&
      (kind === 'cancel' || request.expiresAt <= time + 2 * MOTION_REQUEST_MS),
  )
  return {
    signed: open.filter((one) => supportersOf(one).includes(own)).map(({ request }) => request),
    unsigned: open.filter(({ signers }) => !signers.includes(own)).map(({ request }) => request),
  }
}

/** Joins a request with this reason, or else makes one. The signer may not have seen any other reason. */
export async function requestOnMotion(
  { connection, meeting, key, timeout }: Seat,
  record: ElectionRecord,
  kind: MotionChange,
  reason: string,
): Promise<ChangeStatus> {
  const { time } = meeting.roster
  const fault = faultOfChange(record, { kind }, time)
  if (fault !== undefined) throw new OfficeError('change-invalid', fault)
  const { signed, unsigned } = requestsFor(record, kind, key.publicKey, time)
  const known = [...unsigned, ...signed].find((one) => one.reason === reason)
  // The expiry is a full minute, so that registrars who press at the same moment make the same request.
  const expiresAt = time - (time % 60_000) + MOTION_REQUEST_MS
  const request = known ?? { change: { kind }, reason: checkedReason(reason), expiresAt }
  return (await signRequests(connection, [{ record, request }], key, timeout))[0]!
}

function requireSitting({ roster: { record } }: Proceedings): void {
  if (isVoid(record)) throw new OfficeError('motion-moved-on', 'the meeting is over')
  acceptedRoll(record)
}
