/** Describes for `psephos election list`, `show` and `result` how an election differs from its draft. */

import { courseLines, outageLines, withdrawalLines } from '../../../../client/changes/lines.ts'
import type { Member } from '../../../../client/group/member.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { shownCounts } from '../../../../client/result/projects.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { compact } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { openRequests } from '../../../../core/ledger/changes/allowed.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { latestCountStartOf, madeChanges, openingOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { ENGLISH_CHANGES } from '../../base/format/english.ts'
import { localTime } from '../../base/format/local-time.ts'
import { oneLine, toIntegers } from '../../base/format/text.ts'

export function openingText(record: ElectionRecord): string {
  return record.course?.awaitsOpening ? 'when the registrars open it' : localTime(openingOf(record))
}

/** Says what has changed by `time`. Empty if the election goes as drafted. */
export function changedLines(record: ElectionRecord, time: number): readonly string[] {
  const made = madeChanges(record).length
  const waiting = openRequests(record, time).length
  const successor = record.course?.successor
  return compact([
    ...courseLines(record, ENGLISH_CHANGES),
    successor !== undefined && `Its corrected copy is election ${successor}.`,
    ...withdrawalLines(record, ENGLISH_CHANGES),
    ...outageLines(record, ENGLISH_CHANGES),
    made + waiting > 0 && `Changes: ${made} made, ${waiting} waiting (psephos change list).`,
  ]).map(oneLine)
}

/** Returns the JSON fields that qualify an election's status. */
export function courseFields(election: Pick<ElectionRecord, 'course' | 'reconciliation'>): object {
  const { cancelledAt, successor, awaitsOpening } = election.course ?? {}
  const heldUntil = latestCountStartOf(election)
  return present({
    cancelledAt: cancelledAt && isoTime(cancelledAt),
    heldUntil: heldUntil && isoTime(heldUntil),
    successor,
    awaitsOpening,
  })
}

/** Returns the JSON fields of an election's provisions and course. */
export function changedFields(record: ElectionRecord): object {
  const { provisions, corrects } = companionOf(record)
  const { course, draft } = record
  const draftedClosesAt = course?.closesAt && isoTime(draft.closesAt)
  return {
    ...present({ provisions, corrects, draftedClosesAt, eligible: course?.eligible }),
    ...courseFields(record),
  }
}

/** Returns the JSON fields of an election's status. */
export function statusFields({ record, status }: Member): object {
  return { phase: record.phase, status, ...courseFields(record) }
}

/** Whether a code was revoked after it had cast a ballot. */
export function hasRevokedBallot(record: ElectionRecord): boolean {
  return madeChanges(record).some(({ hadBallot }) => hadBallot)
}

/** Returns the electronic votes for JSON; undefined if there is no result. */
export function electronicVotes(record: ElectionRecord): unknown {
  return record.result && toIntegers(shownCounts(recordFigures(record), record.result, 'electronic'))
}
