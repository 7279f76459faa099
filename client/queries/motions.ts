/** Follows a meeting from motion to motion, with few enough queries to repeat them every second. */

import { sortBy } from '../../core/base/lists.ts'
import { loadArithmetic } from '../../core/crypto/points.ts'
import { recount } from '../../core/ledger/count/recount.ts'
import { CLOSING_NOTICE_MS } from '../../core/ledger/limits.ts'
import { closingOf } from '../../core/ledger/record/course.ts'
import {
  isRoster,
  isSeriesId,
  membershipOf,
  memberUuid,
  memberUuids,
} from '../../core/ledger/record/series.ts'
import { type ElectionStatus, hasEnded, hasResult, statusOf } from '../../core/ledger/record/status.ts'
import { PsephosError, unlessUnknown } from '../error.ts'
import type { CertifiedElection } from '../types.ts'
import { followCopies } from './group.ts'
import { isUnsettled } from './status.ts'

/** A meeting as far as it has come. */
export interface MeetingProceedings {
  readonly id: string
  readonly roster: CertifiedElection
  /** The uuids of all motions that the meeting can have. */
  readonly uuids: readonly string[]
  /** The motions in order, up to the first number that is not drafted. */
  readonly motions: readonly MeetingMotion[]
}

export interface MeetingMotion extends CertifiedElection {
  /** Counts from 1. */
  readonly number: number
  readonly stage: MotionStage
}

/** `keying` waits for the trustees' key. `lapsed` ended without a result and without a cancellation. */
export type MotionStage =
  'unsigned' | 'keying' | 'ready' | 'open' | 'counting' | 'decided' | 'cancelled' | 'lapsed'

/**
 * Reads a meeting, with corrected copies in the places of their originals. Of the motions that had ended in
 * `before`, it reads only one of each status again, and the others if that one has changed.
 */
export async function followMeeting(
  client: { election(uuid: string): Promise<CertifiedElection> },
  id: string,
  before?: MeetingProceedings,
): Promise<MeetingProceedings> {
  const roster = isSeriesId(id) ? await client.election(memberUuid(id, 0)) : undefined
  if (roster === undefined || !isRoster(roster.record))
    throw new PsephosError('unknown-election', `"${id}" is not the id of a meeting`)

  const uuids = memberUuids(id, membershipOf(roster.record)!.series).slice(1)
  // Load the arithmetic before the count, so that the first verdict does not wait for it.
  if (before === undefined) await loadArithmetic()

  const motions = [...(before?.motions ?? [])]
  const update = async (i: number): Promise<void> => {
    const known = motions[i]
    const first = await unlessUnknown(client.election(known?.record.draft.uuid ?? uuids[i]!))
    if (first === undefined) return
    const { read } = await followCopies(client, first)
    const counts = hasResult(read.record) ? recount(read.record, read.ceremony) : undefined
    if (counts?.ok === false)
      throw new PsephosError('result-wrong', `${read.record.draft.uuid}: ${counts.error.detail}`)
    motions[i] = { ...read, number: i + 1, stage: stageOf(read) }
  }

  // The motion with the oldest read comes first, so that each gets its turn. One request often declares all.
  const unsettled = sortBy(
    motions.filter(({ record }) => isUnsettled(record)),
    ({ height }) => height,
  )
  const unchanged = new Set<ElectionStatus>()
  for (const { number, record } of unsettled) {
    const status = statusOf(record)
    if (unchanged.has(status)) continue
    await update(number - 1)
    if (statusOf(motions[number - 1]!.record) === status) unchanged.add(status)
  }

  for (let i = 0; i < uuids.length && i <= motions.length; i++)
    if (!hasEnded(motions[i]?.record)) await update(i)
  return { id, roster, uuids, motions }
}

const STAGES: Readonly<Record<ElectionStatus, MotionStage>> = {
  draft: 'keying',
  frozen: 'ready',
  open: 'open',
  'on-hold': 'counting',
  closed: 'counting',
  sorting: 'counting',
  decrypting: 'counting',
  tallied: 'decided',
  declared: 'decided',
  abandoned: 'lapsed',
  failed: 'lapsed',
  cancelled: 'cancelled',
}

export function stageOf({ record, time }: CertifiedElection): MotionStage {
  const stage = STAGES[statusOf(record)]
  if (stage === 'keying' && record.roll === undefined) return 'unsigned'
  // A signed closing takes effect after a short notice.
  return stage === 'open' && time + CLOSING_NOTICE_MS >= closingOf(record) ? 'counting' : stage
}

/** Whether the motion is still to be opened or closed. */
export function isOnFloor(motion: MeetingMotion): boolean {
  return !hasEnded(motion.record) && motion.stage !== 'counting'
}

/**
 * Returns the first motion on the floor, or else the last motion. So the administrator cannot push a motion
 * aside by drafting the next one.
 */
export function currentMotion(motions: readonly MeetingMotion[]): MeetingMotion | undefined {
  return motions.find(isOnFloor) ?? motions.at(-1)
}
