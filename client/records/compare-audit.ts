/** Compares the audit of an archive with the certified record. */

import { hasFields } from '../../core/base/collections.ts'
import type { AuditReport } from '../../core/election/audit/report.ts'
import {
  countLeftOutBallots,
  hasFinalTally,
  madeChanges,
  provisionsOf,
} from '../../core/ledger/record/course.ts'
import { hasElectorateIdentity } from '../../core/ledger/record/electorate.ts'
import { successionsOf } from '../../core/ledger/record/registrars.ts'
import { resultOf } from '../../core/ledger/record/result.ts'
import { hasEndedWithoutResult, isOpenOrAwaitingCount, statusOf } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { claimedResult } from '../result/archive-figures.ts'

/** Whether an election was cancelled, or its count failed, before the ballots that count were fixed. */
function isStopped(record: ElectionRecord): boolean {
  return hasEndedWithoutResult(record) && !hasFinalTally(record)
}

/** Counts the ballots in an election's archive. Struck-off and sealed ones leave it when the count begins. */
export function ballotsOnBoard(record: ElectionRecord): number {
  const { ballots, board } = record
  // If the sorting was interrupted, the board has only its setup and some of the ballots.
  if (isStopped(record)) return board?.height ?? 0
  return ballots - countLeftOutBallots(record)
}

/** Whether `client.urn` has anything to verify that an audit of the archive does not cover. */
export function needsUrn(record: ElectionRecord): boolean {
  const { course, ending, unstrikes } = record
  if (statusOf(record) === 'sorting') return false

  const hasProvisions = hasFields(provisionsOf(record))
  const hasAgreements =
    madeChanges(record).length + successionsOf(record).length > 0 ||
    (unstrikes ?? ending?.release ?? ending?.totals ?? ending?.declaration) !== undefined
  return countLeftOutBallots(record) > 0 || hasProvisions || course !== undefined || hasAgreements
}

/**
 * Says how an archive that passed its audit differs from the election's certified record. Undefined if they
 * agree.
 */
export function differenceOf(record: ElectionRecord, report: AuditReport): string | undefined {
  const { uuid } = record.draft
  if (report.election !== uuid) return `the archive is of election ${report.election}, not ${uuid}`

  const onBoard = ballotsOnBoard(record)
  if (statusOf(record) !== 'sorting' && report.ballots !== onBoard)
    return `the archive has ${report.ballots} ballots, but the validators' state has ${onBoard}`

  // The ballots of struck-off voters stay on the board until the closing. In `sorting`, the board is rebuilt
  // without them, so it may still lack ballots that count.
  const isPartial = statusOf(record) === 'sorting' || (isStopped(record) && onBoard < record.ballots)
  const isUnsorted = !isPartial && (isOpenOrAwaitingCount(record) || isStopped(record))
  const counted = record.voted + (isUnsorted ? (record.paper?.withdrawn ?? 0) : 0)
  if (isPartial ? report.counted > counted : report.counted !== counted)
    return `${report.counted} ballots count in the archive, but ${counted} in the validators' state`

  // The audit has weighed these ballots against the archive's votes only.
  if (report.irregular && (hasElectorateIdentity(record.draft) || record.paper !== undefined))
    return `${report.irregular} rankings or grades may be forged, and could change the verdict together with votes that the archive lacks`

  const [claimed, certified] = [claimedResult(report), resultOf(record)].map((result) =>
    result?.map((row) => row.join(';')),
  )
  return claimed?.join('|') === certified?.join('|')
    ? undefined
    : "the archive's result differs from the one in the validators' state"
}
