/** Follows a meeting from motion to motion, with few enough questions to repeat them every second. */

import { loadArithmetic } from '../../core/crypto/index.ts'
import {
  CLOSING_NOTICE_MS,
  closingOf,
  hasEnded,
  hasResult,
  isRoster,
  isSeriesId,
  membershipOf,
  memberUuid,
  memberUuids,
  recount,
  statusOf,
} from '../../core/ledger/index.ts'
import type { Client } from '../client.ts'
import { PsephosError, unlessUnknown } from '../error.ts'
import type { CertifiedElection } from '../types.ts'

/** A meeting as far as it has come. */
export interface Proceedings {
  readonly id: string
  readonly roster: CertifiedElection
  /** The uuids of all motions that the meeting can have. */
  readonly uuids: readonly string[]
  /** The motions in order, up to the first number that is not drafted. */
  readonly motions: readonly Motion[]
}

export interface Motion extends CertifiedElection {
  /** Counts from 1. */
  readonly number: number
  readonly stage: MotionStage
}

/** `keying` waits for the trustees' key. `lapsed` ended without a result and without a cancellation. */
export type MotionStage =
  | 'unsigned'
  | 'keying'
  | 'ready'
  | 'open'
  | 'counting'
  | 'decided'
  | 'cancelled'
  | 'lapsed'

/** Reads a meeting. Motions that had ended in `before` are not read again. */
export async function followMeeting(
  client: Pick<Client, 'election'>,
  id: string,
  before?: Proceedings,
): Promise<Proceedings> {
  const roster = isSeriesId(id) ? await client.election(memberUuid(id, 0)) : undefined
  if (roster === undefined || !isRoster(roster.record))
    throw new PsephosError('unknown-election', `"${id}" is not the id of a meeting`)
  const uuids = memberUuids(id, membershipOf(roster.record)!.series).slice(1)
  // Load the arithmetic before the count, so that the first verdict does not wait for it.
  if (before === undefined) await loadArithmetic()
  const motions = [...(before?.motions ?? [])]
  for (const [i, uuid] of uuids.entries()) {
    const known = motions[i]
    if (known !== undefined && hasEnded(known.record)) continue
    const read = await unlessUnknown(client.election(uuid))
    if (read === undefined) break
    if (known !== undefined && read.height < known.height) continue
    const counts = hasResult(read.record) ? recount(read.record, read.ceremony) : undefined
    if (counts?.ok === false) throw new PsephosError('result-wrong', `${uuid}: ${counts.error.detail}`)
    motions[i] = { ...read, number: i + 1, stage: stageOf(read) }
  }
  const isOlder = before !== undefined && roster.height < before.roster.height
  return { id, roster: isOlder ? before.roster : roster, uuids, motions }
}

function stageOf({ record, time }: CertifiedElection): MotionStage {
  switch (statusOf(record)) {
    case 'draft':
      return record.roll === undefined ? 'unsigned' : 'keying'
    case 'frozen':
      return 'ready'
    case 'open':
      // A signed closing takes effect after a short notice.
      return time + CLOSING_NOTICE_MS < closingOf(record) ? 'open' : 'counting'
    case 'on-hold':
    case 'sorting':
    case 'decrypting':
      return 'counting'
    case 'tallied':
      return 'decided'
    case 'abandoned':
      return 'lapsed'
    case 'cancelled':
      return 'cancelled'
  }
}

/** Whether the motion is still to be opened or closed. */
export function isOnFloor(motion: Motion): boolean {
  return !hasEnded(motion.record) && motion.stage !== 'counting'
}

/**
 * Returns the first motion on the floor, or else the last motion. So the administrator cannot push a motion
 * aside by drafting the next one.
 */
export function currentMotion(motions: readonly Motion[]): Motion | undefined {
  return motions.find(isOnFloor) ?? motions.at(-1)
}
