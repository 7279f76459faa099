/** The deadlines of tasks. Those of signatures come from the model of requests. */

import type { Member } from '../../../../client/group/member.ts'
import { compact } from '../../../../core/base/lists.ts'
import { isBeforeCount } from '../../../../core/ledger/record/status.ts'
import { reopeningUntil } from '../../../office/acts/standing.ts'
import { requestDeadline } from '../../../office/network/queries/requests.ts'
import { liveAmong } from '../members.ts'
import { enrolledIn } from './enrolment.ts'
import type { ClerkTask, ElectionSnapshot, TaskId } from './task.ts'

export interface TaskDeadline {
  /**
   * `vital` and `key`: the election is abandoned without its roll, or without the key of its return codes.
   * `post`: letters must arrive. `spare`: a spare letter still votes. `day`: a whole day.
   */
  readonly kind: 'vital' | 'key' | 'plain' | 'post' | 'spare' | 'day'
  /** In milliseconds since 1970. */
  readonly at: number
}

const UNTIL_CLOSING: readonly TaskId[] = [
  'mail',
  'remind',
  'unreached',
  'meeting',
  'finish-change',
  'tell-voters',
]

/** Returns the deadline of an unfinished task, if one lies ahead. */
export function deadlineOf(
  { id, state, isOptional, request }: ClerkTask,
  snapshot: ElectionSnapshot,
): TaskDeadline | undefined {
  if (state === 'done' || state === 'passed' || (state === 'blocked' && isOptional)) return undefined

  const { now, files, exchanges } = snapshot
  const live = liveAmong(snapshot.members)
  const closings = live.map(({ closesAt }) => closesAt)
  const next = (
    kind: TaskDeadline['kind'],
    ...times: readonly (number | undefined)[]
  ): TaskDeadline | undefined => {
    const ahead = compact(times).filter((time) => time > now)
    return ahead.length === 0 ? undefined : { kind, at: Math.min(...ahead) }
  }
  const roll = (elections: readonly Member[]): number | undefined =>
    requestDeadline(
      'roll',
      elections.filter(({ roll }) => roll === undefined),
    )
  // A meeting needs its roll when it begins, although the network accepts one until the end.
  const beginnings = live
    .filter(({ isVotedOn, roll }) => !isVotedOn && !roll)
    .map(({ planned }) => planned.opensAt)
  const ofRoll = next('plain', ...beginnings) ?? next('vital', roll(live))

  switch (id) {
    case 'publish':
      return next('plain', files.opensAt)
    case 'voters':
    case 'enrolment':
      // An exchange opens before its election, and may have a reserve.
      return exchanges?.length ? next('plain', roll(enrolledIn(snapshot))) : ofRoll
    case 'codes':
    case 'compare':
    case 'exchanged':
      return ofRoll
    case 'return-key':
      return next('key', requestDeadline(id, live))
    case 'paper':
      return next(
        'plain',
        ...live.filter(isBeforeCount).map((member) => requestDeadline('strikes', [member])),
      )
    case 'letters':
      return next('post', ...live.map(({ opensAt }) => opensAt), ...closings)
    case 'spare-letter':
      return next('spare', ...closings)
    case 'hold':
      return next('plain', ...live.map(reopeningUntil))
    case 'too-few':
      return next('plain', ...live.map(({ countBeginsBy, terms }) => countBeginsBy ?? terms.closing?.latest))
    case 'attendance':
      return next('day', Date.parse(files.attendance ?? ''))
    default:
      return UNTIL_CLOSING.includes(id) ? next('plain', ...closings) : next('plain', request?.deadline)
  }
}
