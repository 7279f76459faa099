/**
 * Derives an election's events from its certified record, as `timeline.ts` derives its acts. A later record gives
 * the same events with the same times, and further ones only at later times. So a listener that reads each block
 * gets the same stream as one that reads years later.
 *
 * The record lacks some times:
 * - The count ends in the block of its last transaction, which the caller looks up.
 * - An election that fails in its key ceremony or amid its count gets the time by which it would have failed
 *   anyway, or that of its copy's draft. A draft from before protocol version 4 gets the time of its opening.
 * - An election with too few ballots fails at a deadline that outages and other members can delay. Its event has
 *   the earliest such time, and is *late*. Until it comes, cursors name the election as owed.
 * - A large count of protocol version 4 that the validators cannot compute is late too, with the time of its closing.
 */

import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { compact } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { isCountWork } from '../../core/ledger/blocks/election-index.ts'
import { draftTimeOf } from '../../core/ledger/drafts/safeguards.ts'
import { DISPOSAL_NOTICE_MS } from '../../core/ledger/limits.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import {
  cancellationOf,
  closingOf,
  madeChanges,
  maxCountWaitMs,
  openingOf,
  provisionsOf,
} from '../../core/ledger/record/course.ts'
import { canSealFewBallots } from '../../core/ledger/record/preconditions.ts'
import { isRoster } from '../../core/ledger/record/series.ts'
import { hasEndedWithoutResult, statusOf } from '../../core/ledger/record/status.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import type { DisposalSchedule, ElectionRecord, MadeChange } from '../../core/ledger/types.ts'
import type { ElectionEvent } from '../api.ts'
import type { EventPlace } from './event-cursor.ts'

/** An event with its time, and its rank among the election's events of that time. */
export interface DatedEvent {
  readonly time: number
  readonly rank: number
  readonly isLate?: boolean
  readonly event: ElectionEvent
}

/** Each change has two ranks from `change` on, and each hold three from `disposal` on. Cursors contain ranks, so never alter them. */
const RANKS = {
  drafted: 0,
  opened: 1,
  closed: 2,
  change: 3,
  counted: 9_000_000,
  ended: 9_000_001,
  disposal: 9_000_002,
}

/** Whether the election has ended with a transaction of its count, whose time the record lacks. */
export function hasEndedByCountWork(record: ElectionRecord): boolean {
  const hasOldCountFailed =
    statusOf(record) === 'abandoned' && record.decryptions.length > 0 && !record.review
  return record.result !== undefined || hasOldCountFailed
}

/** Whether a transaction completes the last decryption of an ended count, or is a piece of a large count's votes. */
export function canEndCount(record: ElectionRecord, work: Transaction): boolean {
  const last = record.decryptions.at(-1)!.decryption
  if (!isCountWork(work, record.draft.uuid)) return false
  if (work.kind === 'partialDecryption') return equalBytes(work.decryption, last)
  if (work.kind === 'mixingPiece') return work.owner === 0

  const needsProof = record.safeguards?.factorProofs.some(
    ({ owner }) => owner === record.decryptions.at(-1)!.owner,
  )
  const isLastPart =
    work.kind === 'mixingPart' && equalBytes(work.hash, last) && (!needsProof || !!work.factorProof)
  return isLastPart && record.review === undefined
}

/** The times that a record lacks: of the last transaction of its count, and of its first copy's draft. */
export interface OutsideTimes {
  readonly countEnd?: number | undefined
  readonly copiedAt?: number | undefined
}

/** Lists an election's events, with those that are only planned. */
export function listElectionEvents(
  record: ElectionRecord,
  { countEnd = 0, copiedAt = Infinity }: OutsideTimes,
): readonly DatedEvent[] {
  const { draft, board, course, ending, reason = '' } = record
  const changes = madeChanges(record)
  const events: DatedEvent[] = changes.flatMap((made, i) => listChangeEvents(made, RANKS.change + 2 * i))
  events.push(...listDisposalEvents(record))
  const add = (time: number, rank: number, event: ElectionEvent): void =>
    void events.push({ time, rank, event })

  const { opensAt, closesAt } = draft
  const draftedAt = draftTimeOf(record) ?? Math.min(opensAt, changes[0]?.time ?? opensAt)
  const { corrects } = companionOf(record)
  add(draftedAt, RANKS.drafted, { type: 'drafted', opensAt, closesAt, ...present({ corrects }) })

  if (board !== undefined && course?.openedAt === undefined)
    add(openingOf(record), RANKS.opened, { type: 'opened' })
  const cancelledAt = course?.cancelledAt ?? Infinity
  if (board !== undefined && closingOf(record) <= cancelledAt)
    add(closingOf(record), RANKS.closed, { type: 'closed' })
  const { emptyResultAt, opened } = record.secrecy ?? {}
  if (opened && emptyResultAt) add(emptyResultAt, RANKS.counted, { type: 'counted', voted: 0 })
  if (record.result !== undefined) add(countEnd, RANKS.counted, { type: 'counted', voted: record.voted })

  if (ending?.declaration) add(ending.declaration.time, RANKS.ended, { type: 'declared' })
  if (!hasEndedWithoutResult(record)) return events
  // A meeting ends when its roster expires or is cancelled.
  if (isRoster(record) && record.roll !== undefined)
    add(Math.min(cancelledAt, closingOf(record)), RANKS.ended, { type: 'closed' })
  else if (course?.cancelledAt !== undefined)
    add(cancelledAt, RANKS.ended, { type: 'cancelled', reason: cancellationOf(record)?.request.reason ?? '' })
  else {
    const { time, isLate = false } = dateFailure(record, countEnd)
    events.push({
      time: Math.min(time, copiedAt),
      isLate,
      rank: RANKS.ended,
      event: { type: 'failed', reason },
    })
  }
  return events
}

function listChangeEvents(
  { request: { change, reason }, time }: MadeChange,
  rank: number,
): readonly DatedEvent[] {
  if (change.kind === 'cancel') return []
  if (change.kind === 'open') return [{ time, rank, event: { type: 'opened' } }]

  const event = { type: 'changed', change: change.kind, reason } as const
  if (change.kind !== 'move') return [{ time, rank, event }]
  const moved = { time, rank, event: { ...event, closesAt: change.to } }
  if (time < change.from) return [moved]
  return [
    { time: change.from, rank: RANKS.closed, event: { type: 'closed' } },
    moved,
    { time, rank: rank + 1, event: { type: 'opened' } },
  ]
}

function listDisposalEvents({ disposal }: ElectionRecord): readonly DatedEvent[] {
  const { holds = [], scheduled, doneAt } = disposal ?? {}
  // The record's `dueAt` moves with outages, but an event never changes.
  const schedule = ({ time, reason }: DisposalSchedule, rank: number): DatedEvent => ({
    time,
    rank,
    event: { type: 'disposal-scheduled', dueAt: time + DISPOSAL_NOTICE_MS, reason },
  })

  const ofHolds = holds.flatMap(({ holder: key, time, reason, stopped, lifted }, i) => {
    const [holder, rank] = [toHex(key), RANKS.disposal + 3 * i]
    return compact<DatedEvent>([
      stopped && schedule(stopped, rank),
      { time, rank: rank + 1, event: { type: 'held', holder, reason } },
      lifted && {
        time: lifted.time,
        rank: rank + 2,
        event: { type: 'hold-lifted', holder, reason: lifted.reason },
      },
    ])
  })
  const rank = RANKS.disposal + 3 * holds.length
  return compact<DatedEvent>([
    ...ofHolds,
    scheduled && schedule(scheduled, rank),
    doneAt !== undefined && { time: doneAt, rank: rank + 1, event: { type: 'disposed' } },
  ])
}

function dateFailure(record: ElectionRecord, countEnd: number): Pick<DatedEvent, 'time' | 'isLate'> {
  const { board, course, ending } = record
  if (board === undefined) return { time: course?.awaitsOpening ? closingOf(record) : openingOf(record) }
  if (ending === undefined) return { time: Math.max(countEnd, closingOf(record)), isLate: !!record.review }
  if (ending.cause?.code === 'countGivenUp') return { time: madeChanges(record).at(-1)!.time }
  return ending.count ? { time: ending.count.failsAt } : { time: earliestDeadlineOf(record), isLate: true }
}

function earliestDeadlineOf(record: ElectionRecord): number {
  return closingOf(record) + maxCountWaitMs(record)
}

/** Returns the place that a late failure of this election would have; undefined if it cannot have one. */
export function placeOfLateFailure(record: ElectionRecord, subject: number): EventPlace | undefined {
  const status = statusOf(record)
  if (record.ending === undefined) {
    const isAwaitingCount = record.mixing && (status === 'on-hold' || status === 'sorting')
    const isInReview = record.review && status === 'decrypting'
    return isAwaitingCount || isInReview ? [closingOf(record), subject, RANKS.ended] : undefined
  }

  // Registrars can still take their strikes back.
  const { paper: _, tickets: __, ...unstruck } = record
  const canFail = provisionsOf(record).leastBallots !== undefined && !canSealFewBallots(unstruck)
  return status === 'closed' && canFail ? [earliestDeadlineOf(record), subject, RANKS.ended] : undefined
}
