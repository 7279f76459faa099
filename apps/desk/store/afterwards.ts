/** Uses `afterwards.json` to record which steps the clerk has completed after the election. */

import { join } from 'node:path'
import * as z from 'zod'
import { type Figures, recordFigures } from '../../../client/index.ts'
import { isoTime, toHex } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import { agreedTotals, closingOf, type ElectionRecord } from '../../../core/ledger/index.ts'
import { CONTEST_MS } from '../limits.ts'
import { ElectionFolder } from './election.ts'
import type { DeskFolder } from './folder.ts'
import { JsonFile } from './json-file.ts'
import { PLACES, type PlaceId } from './places.ts'

/** The result of the desk's last recount of the public record. */
export interface KeptRecord {
  /** The state of the election when the desk fetched the record ({@link stateOf}). */
  readonly state: string
  readonly ballots: number
  /** The fault that the recount found, if any. */
  readonly problem?: string | undefined
  /** The language of the report. */
  readonly language?: string | undefined
  /** The number of calls that the report states. */
  readonly calls?: number | undefined
}

/** The content of `afterwards.json`. Times are in milliseconds since 1970. */
export interface Afterwards {
  readonly version: 1
  readonly record?: KeptRecord | undefined
  /** How many voters have reported wrong or missing check numbers to this desk. */
  readonly calls?: number | undefined
  /** The number of calls that the joint report of several ballot papers states. */
  readonly callsInJointReport?: number | undefined
  /** The day until which the election can be contested, such as `2027-06-14`. */
  readonly contestUntil?: string | undefined
  /** When the clerk put the public files into the town's archive. */
  readonly archivedAt?: number | undefined
  /**
   * The time at which the clerk deleted each group of private files. The keys are those of {@link PLACES}.
   */
  readonly destroyed: Readonly<Record<string, number>>
}

const AFTERWARDS = z.looseObject({
  version: z.literal(1),
  record: z
    .object({
      state: z.string(),
      ballots: z.int(),
      problem: z.string().optional(),
      language: z.string().optional(),
      calls: z.int().optional(),
    })
    .optional(),
  calls: z.int().nonnegative().optional(),
  callsInJointReport: z.int().optional(),
  contestUntil: z.iso.date().optional(),
  archivedAt: z.int().optional(),
  destroyed: z.record(z.string(), z.int()).default({}),
}) as z.ZodType<Afterwards>

export function afterwardsFile({ path }: ElectionFolder): JsonFile<Afterwards> {
  return new JsonFile(join(path, 'afterwards.json'), AFTERWARDS, { version: 1 })
}

/**
 * Returns a string that identifies the state of a closed election. The string changes when the result
 * changes, or when the agreed totals of the paper ballots change.
 */
export function stateOf(record: ElectionRecord): string {
  const agreed = agreedTotals(record)
  if (agreed === undefined) return record.phase
  const state = `${record.phase} ${agreed.ballots}:${agreed.counts.join('|')}`
  if (agreed.details === undefined) return state
  const { weight, invalid, numbers } = agreed.details
  return `${state} ${weight}:${invalid}:${toHex(sha256(JSON.stringify(numbers)))}`
}

/** Whether the last recount and its report are up to date. */
export function isCurrent({ record: kept, calls = 0 }: Afterwards, record: ElectionRecord): boolean {
  return kept?.state === stateOf(record) && (kept.calls ?? 0) === calls
}

/** Whether this desk has recounted each result of these elections since it last changed. */
export async function isRecounted(
  desk: DeskFolder,
  elections: readonly { readonly record: ElectionRecord }[],
): Promise<boolean> {
  for (const { record } of elections) {
    if (record.result === undefined) continue
    const after = await afterwardsFile(new ElectionFolder(desk, record.draft.uuid)).read()
    if (!isCurrent(after, record)) return false
  }
  return true
}

/** Returns an election's figures. They give no verdict if the desk's last recount has found a fault. */
export async function checkedFigures(folder: ElectionFolder, record: ElectionRecord): Promise<Figures> {
  const after = await afterwardsFile(folder).read()
  return { ...recordFigures(record), ...(after.record?.problem !== undefined && { gap: 'unverified' }) }
}

/**
 * Returns the last day on which the election can be contested. Unless the clerk has set that day, it is
 * `CONTEST_MS` after voting closes.
 */
export function contestDay({ contestUntil }: Afterwards, record: ElectionRecord): string {
  return contestUntil ?? isoTime((record.course?.cancelledAt ?? closingOf(record)) + CONTEST_MS).slice(0, 10)
}

/** Returns the groups of private files ({@link PLACES}) that are not deleted yet. */
export async function placesLeft({ path }: ElectionFolder): Promise<readonly PlaceId[]> {
  const ids = Object.keys(PLACES) as readonly PlaceId[]
  const found = await Promise.all(ids.map((id) => PLACES[id].find(path)))
  return ids.filter((_, i) => found[i]!.length > 0)
}

/** Whether the clerk has archived the public files and deleted all private ones. */
export async function isPutAway(folder: ElectionFolder): Promise<boolean> {
  const { archivedAt } = await afterwardsFile(folder).read()
  return archivedAt !== undefined && (await placesLeft(folder)).length === 0
}
