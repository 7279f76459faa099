/** The deadlines of all tasks. The type of the table makes each new task state whether it has one. */
import { closingOf, type ElectionRecord, isVoid, openingOf } from '../../../../core/ledger/index.ts'
import { lapsesAt, waitingRequests } from '../../../office/changes/standing.ts'
import { enrolledIn } from './enrolment.ts'
import type { Situation, Task, TaskId } from './task.ts'

export interface Deadline {
  /**
   * `vital` and `key`: the election is abandoned without its roll, or without the key of its return codes.
   * `post`: letters must arrive. `day`: a whole day.
   */
  readonly kind: 'vital' | 'key' | 'plain' | 'post' | 'day'
  /** In milliseconds since 1970. */
  readonly at: number
}

type Finder = (situation: Situation, records: readonly ElectionRecord[]) => Deadline | undefined

/** Returns the earliest of the times that still lie ahead. */
function next(
  kind: Deadline['kind'],
  now: number,
  times: readonly (number | undefined)[],
): Deadline | undefined {
  const ahead = times.filter((time): time is number => time !== undefined && time > now)
  return ahead.length === 0 ? undefined : { kind, at: Math.min(...ahead) }
}

const withoutRoll = (records: readonly ElectionRecord[]): readonly ElectionRecord[] =>
  records.filter(({ roll }) => roll === undefined)

const roll: Finder = ({ now, election }, records) => {
  // If registrars open the election by hand, only its key must be ready at the planned opening.
  const mayWait = election?.record.course?.awaitsOpening === true && election.ceremony.step === 'done'
  return next('vital', now, withoutRoll(records).map(mayWait ? closingOf : openingOf))
}
const closing: Finder = ({ now }, records) => next('plain', now, records.map(closingOf))
// An exchange opens before its election, and may have a reserve.
const firstRoll: Finder = (situation, records) =>
  situation.exchanges?.length
    ? next('plain', situation.now, withoutRoll(enrolledIn(situation)).map(openingOf))
    : roll(situation, records)

const FINDERS: Readonly<Record<TaskId, Finder | undefined>> = {
  draft: undefined,
  trial: undefined,
  publish: ({ now, files }) => next('plain', now, [files.opensAt]),
  voters: firstRoll,
  codes: roll,
  compare: roll,
  enrolment: firstRoll,
  exchanged: roll,
  'return-key': ({ now }, records) => next('key', now, records.map(openingOf)),
  letters: ({ now }, records) => next('post', now, [...records.map(openingOf), ...records.map(closingOf)]),
  mail: closing,
  remind: closing,
  unreached: closing,
  meeting: closing,
  requests: ({ now }, records) => next('plain', now, waitingRequests(records, now).map(lapsesAt)),
  hold: ({ now }, records) =>
    next(
      'plain',
      now,
      records.map(({ course }) => course?.reopenUntil),
    ),
  paper: ({ now }, records) =>
    next(
      'plain',
      now,
      records.map((one) => one.course?.heldUntil ?? closingOf(one)),
    ),
  attendance: ({ now, files }) => next('day', now, [Date.parse(files.attendance ?? '')]),
  'put-away': undefined,
  calls: undefined,
  // These tasks wait for others, and have their time in `awaited`.
  signatures: undefined,
  key: undefined,
  exchange: undefined,
  voting: undefined,
  totals: undefined,
  result: undefined,
}

/** Returns the deadline of an unfinished task, if one lies ahead. */
export function deadlineOf({ id, state, isOptional }: Task, situation: Situation): Deadline | undefined {
  if (state === 'done' || state === 'passed' || (state === 'blocked' && isOptional)) return undefined
  const { election, papers = election ? [election] : [] } = situation
  const live = papers.map(({ record }) => record).filter((one) => !isVoid(one))
  return FINDERS[id]?.(situation, live)
}
