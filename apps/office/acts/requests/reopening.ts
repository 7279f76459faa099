/** Finds the closed elections that a reopening could still help. */

import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { findBallotShortage } from '../../../../core/ledger/record/preconditions.ts'
import { awaitsCount } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { quotedList } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { oneLine } from '../../base/format/text.ts'
import { draftNames } from '../../network/queries/records.ts'

/** Returns the closed elections of a group that have too few ballots, while a reopening can bring more. */
export function reopenableAmong(records: readonly ElectionRecord[], now: number): readonly ElectionRecord[] {
  const closed = records.filter(awaitsCount)
  if (closed.some(({ ending }) => ending?.totals ?? ending?.release)) return []
  return closed.filter(
    (record) => findBallotShortage(record) && now < (provisionsOf(record).closing?.latest ?? 0),
  )
}

/** Says which reopenings the first agreed paper totals of a group would rule out. */
export function reopeningProblems(records: readonly ElectionRecord[], now: number): readonly Problem[] {
  const names = draftNames(reopenableAmong(records, now)).map(oneLine)
  if (names.length === 0) return []
  return [{ code: 'last-reopening', message: (t) => t.ending.lastReopening({ names: quotedList(t, names) }) }]
}
