/** Says which changes a clerk can ask for now. */

import { isMeetingRoll } from '../../../../client/changes/status.ts'
import type { ElectionGroup } from '../../../../client/queries/group.ts'
import { maxOf, minOf } from '../../../../core/base/collections.ts'
import { collect } from '../../../../core/base/lists.ts'
import { faultOfChange } from '../../../../core/ledger/changes/allowed.ts'
import { closingOf, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { isRoster } from '../../../../core/ledger/record/series.ts'
import { awaitsCount } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { ChangeAct } from '../../../office/acts/requests/act.ts'
import {
  affectedBy,
  candidatesOf,
  isChangeable,
  selectedRecords,
  type WithdrawableCandidate,
} from '../../../office/acts/requests/subjects.ts'
import { voidableAmong } from '../../../office/acts/requests/voiding.ts'
import { isAdministratorOf } from '../tasks/correction.ts'
import { type ElectionSnapshot, holdsSeat } from '../tasks/task.ts'

const MINUTE_MS = 60_000

/** The changes as clerks know them, in the order of the menu. `correct` begins like `draft` or `cancel`. */
export const ACTS = {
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

/** Returns the elections in which this clerk's act would be signed; none if the act is not on offer. */
export function selectSubjects(
  act: ChangeAct,
  group: ElectionGroup,
  snapshot: ElectionSnapshot,
): readonly ElectionRecord[] {
  const { now, registrar } = snapshot
  const kind = ACTS[act]
  // A meeting's end cannot move, and its motions are closed and corrected on the meeting's page.
  if (selectedRecords(group).some(isRoster) && (kind === 'move' || kind === 'close' || act === 'correct'))
    return []
  if (act === (selectedRecords(group).some(isMeetingRoll) ? 'cancel' : 'end')) return []
  if (act === 'correct')
    return group.kind === 'poll' ? [] : selectSubjects(chooseEnding(group, snapshot), group, snapshot)

  const isSeated = (record: ElectionRecord) => holdsSeat(record, registrar)
  if (act === 'void') {
    const voidable = voidableAmong(affectedBy(kind, group, now))
    return voidable.some(isSeated) ? voidable : []
  }

  const live = affectedBy(kind, group, now).filter((record) => isChangeable(record, now))
  if (act === 'draft')
    return live.every((record) => !record.roll && isAdministratorOf(record, snapshot)) ? live : []

  const signable = live.filter(isSeated)
  const allows = (record: ElectionRecord): boolean => {
    if (kind === 'cancel') return true
    if (kind === 'withdraw') return remainingCandidates([record], 'election', now).length > 0
    if (awaitsCount(record) !== (act === 'reopen' || act === 'count')) return false
    if (kind === 'close') return faultOfChange(record, { kind }, now) === undefined
    const { from, to } = closingRange(act, [record], now)
    const latest = { kind, from: closingOf(record), to: act === 'shorten' ? to - 1 : to }
    if (act !== 'move' && faultOfChange(record, latest, now)) return false
    return (
      provisionsOf(record).closing !== undefined && from < to && !live.some(({ ending }) => ending?.totals)
    )
  }

  return signable.some(allows) ? signable : []
}

/** Returns the act that ends the election with the fewest signatures. */
export function chooseEnding(group: ElectionGroup, snapshot: ElectionSnapshot): 'draft' | 'cancel' {
  return selectSubjects('draft', group, snapshot).length > 0 ? 'draft' : 'cancel'
}

/** Returns the candidates who can still withdraw. */
export function remainingCandidates(
  records: readonly ElectionRecord[],
  kind: ElectionGroup['kind'],
  now: number,
): readonly WithdrawableCandidate[] {
  return candidatesOf(records, kind).filter(({ wishes }) =>
    wishes.some(({ record, change }) => faultOfChange(record, change, now) === undefined),
  )
}

/** Returns the times between which an act can put the closing of all these elections. */
export function closingRange(
  act: ChangeAct,
  records: readonly ElectionRecord[],
  now: number,
): { from: number; to: number } {
  const ranges = collect(records, (record) => provisionsOf(record).closing)
  // A clerk types whole minutes.
  const minuteAfter = (time: number): number => (Math.floor(time / MINUTE_MS) + 1) * MINUTE_MS
  const from = maxOf(ranges, ({ earliest }) => earliest, minuteAfter(now))
  const to = minOf(ranges, ({ latest }) => latest)
  const closings = records.map(closingOf)
  if (act === 'shorten') return { from, to: Math.min(to, minuteAfter(Math.max(...closings) - 1) - MINUTE_MS) }
  return { from: Math.max(from, minuteAfter(Math.min(...closings))), to }
}
