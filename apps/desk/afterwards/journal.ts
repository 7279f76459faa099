/** What the desk remembers of the time after the vote, beside the files themselves. */

import { join } from 'node:path'
import * as z from 'zod'
import { calendarTime } from '../../../core/base/index.ts'
import { agreedTotals, type ElectionRecord } from '../../../core/ledger/index.ts'
import type { ElectionFolder } from '../folder/election.ts'
import { JsonFile } from '../folder/json-file.ts'
import { CONTEST_MS } from '../limits.ts'
import { PLACES, type PlaceId } from './places.ts'

/** The public record as the desk has fetched and recounted it. */
export interface KeptRecord {
  /** Which state of the election the files show, as {@link stateOf} names it. */
  readonly state: string
  readonly ballots: number
  /** What is wrong with it, in English. */
  readonly problem?: string | undefined
}

/** The content of `afterwards.json`. Times are in milliseconds since 1970. */
export interface Afterwards {
  readonly version: 1
  readonly record?: KeptRecord | undefined
  /** The day until which the election can be contested, such as `2027-06-14`. */
  readonly contestUntil?: string | undefined
  /** When the clerk has put the files into the town's archive. */
  readonly archivedAt?: number | undefined
  /** When the clerk has deleted the files of each place. */
  readonly destroyed: Readonly<Record<string, number>>
}

const AFTERWARDS = z.looseObject({
  version: z.literal(1),
  record: z.object({ state: z.string(), ballots: z.int(), problem: z.string().optional() }).optional(),
  contestUntil: z.iso.date().optional(),
  archivedAt: z.int().optional(),
  destroyed: z.record(z.string(), z.int()).default({}),
}) as z.ZodType<Afterwards>

export function afterwardsFile({ path }: ElectionFolder): JsonFile<Afterwards> {
  return new JsonFile(join(path, 'afterwards.json'), AFTERWARDS, { version: 1 })
}

/** Names the state of a closed election. It changes with the result and with the agreed paper totals. */
export function stateOf(record: ElectionRecord): string {
  const agreed = agreedTotals(record)
  return agreed === undefined ? record.phase : `${record.phase} ${agreed.ballots}:${agreed.counts.join('|')}`
}

/** The day until which the election can be contested: the clerk's choice, or a usual one. */
export function contestDay({ contestUntil }: Afterwards, { draft }: ElectionRecord): string {
  return contestUntil ?? new Date(calendarTime(draft.closesAt + CONTEST_MS)).toISOString().slice(0, 10)
}

/** Returns the places that still have files. */
export async function placesLeft({ path }: ElectionFolder): Promise<readonly PlaceId[]> {
  const ids = Object.keys(PLACES) as readonly PlaceId[]
  const found = await Promise.all(ids.map((id) => PLACES[id].find(path)))
  return ids.filter((_, i) => found[i]!.length > 0)
}

/** Whether everything is kept and destroyed as it must be. */
export async function isPutAway(folder: ElectionFolder): Promise<boolean> {
  const { archivedAt } = await afterwardsFile(folder).read()
  return archivedAt !== undefined && (await placesLeft(folder)).length === 0
}
