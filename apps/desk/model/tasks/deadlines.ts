/** The deadlines of tasks. Those of signatures come from the model of requests. */

import { compact } from '../../../../core/base/lists.ts'
import {
  closingOf,
  latestCountStartOf,
  openingOf,
  provisionsOf,
} from '../../../../core/ledger/record/course.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import { isBeforeCount } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { requestDeadline } from '../../../office/network/queries/requests.ts'
import { liveAmong, recordsOf } from '../members.ts'
import { reopeningUntil } from './during.ts'
import { enrolledIn } from './enrolment.ts'
import type { ClerkTask, ElectionSnapshot } from './task.ts'

export interface TaskDeadline {
  /**
   * `vital` and `key`: the election is abandoned without its roll, or without the key of its return codes.
   * `post`: letters must arrive. `spare`: a spare letter still votes. `day`: a whole day.
   */
  readonly kind: 'vital' | 'key' | 'plain' | 'post' | 'spare' | 'day'
  /** In milliseconds since 1970. */
  readonly at: number
}

/** Returns the deadline of an unfinished task, if one lies ahead. */
export function deadlineOf(
  { id, state, isOptional, request }: ClerkTask,
  snapshot: ElectionSnapshot,
): TaskDeadline | undefined {
  if (state === 'done' || state === 'passed' || (state === 'blocked' && isOptional)) return undefined

  const { now, files, exchanges } = snapshot
  const records = liveAmong(recordsOf(snapshot))
  const next = (
    kind: TaskDeadline['kind'],
    ...times: readonly (number | undefined)[]
  ): TaskDeadline | undefined => {
    const ahead = compact(times).filter((time) => time > now)
    return ahead.length === 0 ? undefined : { kind, at: Math.min(...ahead) }
  }
  const roll = (elections: readonly ElectionRecord[]): number | undefined => {
    const unsigned = elections.filter((record) => record.roll === undefined)
    return requestDeadline('roll', unsigned)
  }
  // A meeting needs its roll when it begins, although the network accepts one until the end.
  const beginnings = records
    .filter((record) => isRoster(record) && !record.roll)
    .map(({ draft }) => draft.opensAt)
  const ofRoll = next('plain', ...beginnings) ?? next('vital', roll(records))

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
      return next('key', requestDeadline(id, records))
    case 'paper':
      return next(
        'plain',
        ...records.filter(isBeforeCount).map((record) => requestDeadline('strikes', [record])),
      )
    case 'letters':
      return next('post', ...records.map(openingOf), ...records.map(closingOf))
    case 'mail':
    case 'remind':
    case 'unreached':
    case 'meeting':
    case 'finish-change':
    case 'tell-voters':
      return next('plain', ...records.map(closingOf))
    case 'spare-letter':
      return next('spare', ...records.map(closingOf))
    case 'hold':
      return next('plain', ...records.map(reopeningUntil))
    case 'too-few':
      return next(
        'plain',
        ...records.map((record) => latestCountStartOf(record) ?? provisionsOf(record).closing?.latest),
      )
    case 'attendance':
      return next('day', Date.parse(files.attendance ?? ''))
    default:
      return next('plain', request?.deadline)
  }
}
