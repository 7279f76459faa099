/**
 * Carries a revocation on a meeting's roster into the open motions. The ballots of a closed motion stand.
 *
 * A removal is one request for the roster and these motions. A motion has no spares, so a replacement or a proxy
 * could only take the member's vote away there, and lower the quorum. Both wait until the motion's voting has ended.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { followMeeting, type MeetingMotion } from '../../../../client/queries/motions.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { revocationOf } from '../../../../core/ledger/record/course.ts'
import { isRoster, membershipOf } from '../../../../core/ledger/record/series.ts'
import { takesBallots } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, VoterChange } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { oneLine } from '../../base/format/text.ts'
import { pointAt } from '../../register/codes/issue.ts'
import type { MotionRolls } from '../../register/codes/motion-rolls.ts'
import type { ProposedChange } from '../requests/requests.ts'

/** Loads a registrar's `motions.json` for this roster; undefined if the registrar lacks it. */
export type LoadMotionRolls = (roster: ElectionRecord) => Promise<MotionRolls | undefined>

/** Returns the motions that a change of a roster's voter must reach. Fails if it cannot reach one. */
export async function fetchAffectedMotions(
  client: Client,
  roster: ElectionRecord,
  kind: VoterChange['kind'],
): Promise<readonly MeetingMotion[]> {
  if (!isRoster(roster) || kind === 'add') return []
  const { motions } = await followMeeting(client, membershipOf(roster)!.id)
  const open = motions.filter(({ record }) => takesBallots(record))
  if (kind === 'remove' || open[0] === undefined) return open

  throw new Refusal('motion-open', say.spares.motionOpen({ name: oneLine(open[0].record.draft.name) }))
}

/** Returns the removals in these motions that go with a removal from their roster. */
export async function fetchMotionRemovals(
  client: Client,
  { record: roster, change }: ProposedChange<VoterChange>,
  motions: readonly MeetingMotion[],
  loadRolls?: LoadMotionRolls,
): Promise<readonly ProposedChange<VoterChange>[]> {
  if (motions[0] === undefined || change.kind !== 'remove') return []
  const line = (await loadRolls?.(roster))?.find(({ credential }) =>
    equalBytes(credential, change.credential),
  )
  if (line === undefined)
    throw new Refusal(
      'motions-unfit',
      say.spares.needsMotions({ name: oneLine(motions[0].record.draft.name) }),
    )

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
