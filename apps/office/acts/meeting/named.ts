/** Plans the acts of a meeting for commands and programs, which give motions by their numbers. */

import { join } from 'node:path'
import { memberOf } from '../../../../client/group/member.ts'
import type { MeetingProceedings } from '../../../../client/queries/motions.ts'
import { usageError } from '../../base/error.ts'
import { readText, replaceFile } from '../../base/files/read-write.ts'
import { MOTIONS_BYTES_MAX } from '../../base/limits.ts'
import type { SigningSession } from '../../network/session.ts'
import {
  acceptedRoll,
  MOTIONS_FILE,
  motionRoll,
  motionRollsIn,
  motionsText,
} from '../../register/codes/motion-rolls.ts'
import {
  type MotionAct,
  type MotionPlan,
  motionOnFloor,
  planMotion,
  requestsFor,
  requireMotionAllowed,
} from './acts.ts'
import type { MotionWording } from './drafts.ts'

interface NamedMotionAct {
  readonly act: MotionAct
  readonly number: number
  /** The path of the motions' rolls. */
  readonly motions?: string | undefined
  readonly reason?: string | undefined
}

/** Plans a registrar's act. Without a reason, it takes that of a waiting request, or else the usual one. */
export async function planNamedMotion(
  { key }: SigningSession,
  meeting: MeetingProceedings,
  { act, number, motions: path, reason }: NamedMotionAct,
): Promise<MotionPlan> {
  const motion = motionOnFloor(meeting, number)
  const roster = memberOf(meeting.roster)
  const roll = path
    ? motionRoll(motionRollsIn(await readText(path, MOTIONS_BYTES_MAX), roster, path), roster, number)
    : undefined
  const asked = act !== 'sign' && requestsFor(motion, act, key.publicKey, motion.time)
  const usual = asked ? ((asked.unsigned[0] ?? asked.signed[0])?.reason ?? 'In the meeting') : ''
  const plan = planMotion(meeting, motion, act, reason ?? usual, roll)
  requireMotionAllowed(plan)
  return plan
}

/** Adds the usual answers. Fails if a wording has no rule that decides. */
export function completeWording({
  answers,
  ...wording
}: Omit<MotionWording, 'answers'> & { readonly answers?: readonly string[] | undefined }): MotionWording {
  if (wording.seats === undefined && wording.majority === undefined)
    throw usageError('say what the motion needs, such as "more than 1/2 of valid votes"').withRemedy(
      'correct-setting',
      { setting: 'majority' },
    )
  if (wording.seats !== undefined && answers === undefined)
    throw usageError('name the candidates').withRemedy('correct-setting', { setting: 'answers' })
  return { ...wording, answers: answers ?? ['Yes', 'No', 'Abstain'] }
}

/** Writes the rolls of all motions into the directory of the members' codes, and returns the file's path. */
export async function writeMotions(meeting: MeetingProceedings, directory: string): Promise<string> {
  const roster = memberOf(meeting.roster)
  acceptedRoll(roster)
  const file = join(directory, MOTIONS_FILE)
  await replaceFile(file, await motionsText(roster, directory), 0o600)
  return file
}
