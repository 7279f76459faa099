/**
 * The rules for voters that only a meeting has. A revocation on its roster is carried into the open motions. The
 * ballots of a closed motion stand.
 *
 * A removal is one request for the roster and these motions. A motion has no spares, so a replacement or a proxy
 * could only take the member's vote away there, and lower the quorum. Both wait until the motion's voting has ended.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { followMeeting, type MeetingMotion } from '../../../../client/queries/motions.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { openingOf, provisionsOf, revocationOf } from '../../../../core/ledger/record/course.ts'
import { isMeetingMotion, isRoster, membershipOf, memberUuid } from '../../../../core/ledger/record/series.ts'
import { isBeforeCount, takesBallots } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, VoterChange } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { revocationsSince } from '../../register/codes/changes/later-changes.ts'
import { pointAt } from '../../register/codes/issue.ts'
import type { MotionRolls } from '../../register/codes/motion-rolls.ts'
import type { ProposedChange } from '../requests/faults.ts'

/** Loads a registrar's `motions.json` for this roster; undefined if the registrar lacks it. */
export type LoadMotionRolls = (roster: Member) => Promise<MotionRolls | undefined>

/** Returns the open motions, which a change of a roster's voter must reach. */
export async function fetchOpenMotions(
  client: Client,
  roster: ElectionRecord,
): Promise<readonly MeetingMotion[]> {
  if (!isRoster(roster)) return []
  const { motions } = await followMeeting(client, membershipOf(roster)!.id)
  return motions.filter(({ record }) => takesBallots(record))
}

/** Fails if one of these elections is an open motion, because a new code could not vote there. */
export function requireNoOpenMotion(members: readonly Pick<Member, 'record'>[]): void {
  for (const { record } of members)
    if (isMeetingMotion(record) && takesBallots(record))
      throw new Refusal('motion-open', say.spares.motionOpen({ name: record.draft.name }))
}

/** Whether a motion has missed a revocation. It can open between the signatures, or an earlier release has signed it. */
export async function hasMissedRevocation(client: Client, record: ElectionRecord): Promise<boolean> {
  if (!isMeetingMotion(record)) return false
  const roster = await client.election(memberUuid(membershipOf(record)!.id, 0))
  const countRevocations = (election: ElectionRecord): number =>
    revocationsSince(election, openingOf(record)).length
  return countRevocations(roster.record) > countRevocations(record)
}

/** Whether the count waits for a release after an early closing. A motion's waits only for paper ballots. */
export function needsRelease(record: ElectionRecord): boolean {
  const { release, reconcile } = provisionsOf(record)
  return Boolean(isMeetingMotion(record) ? reconcile : release)
}

/** Whether the registrars can give more time to vote. A motion's closing cannot move. */
export function canMoveClosing(record: ElectionRecord): boolean {
  const hasRange = provisionsOf(record).closing !== undefined && !isMeetingMotion(record)
  return hasRange && isBeforeCount(record) && record.ending?.totals === undefined
}

/** Returns the removals in these motions that go with a removal from their roster. */
export async function fetchMotionRemovals(
  client: Client,
  { record: roster, change }: ProposedChange<VoterChange>,
  motions: readonly MeetingMotion[],
  loadRolls?: LoadMotionRolls,
): Promise<readonly ProposedChange<VoterChange>[]> {
  if (motions[0] === undefined || change.kind !== 'remove') return []
  const line = (await loadRolls?.(memberFor(roster)))?.find(({ credential }) =>
    equalBytes(credential, change.credential),
  )
  if (line === undefined)
    throw new Refusal('motions-unfit', say.spares.needsMotions({ name: motions[0].record.draft.name }))

  const removals: ProposedChange<VoterChange>[] = []
  for (const { record, number } of motions) {
    const credential = pointAt(line.inMotions, number - 1)
    // A spare is missing on the roll of a motion that was signed before the spare was given out.
    const { isOnRoll } = await client.voter(record.draft.uuid, credential)
    if (isOnRoll && revocationOf(record, credential) === undefined)
      removals.push({ record, change: { kind: 'remove', credential } })
  }
  return removals
}
