/** Uses `afterwards.json` to record which steps the clerk has completed after the election. */

import * as z from 'zod'
import type { Member } from '../../../client/group/member.ts'
import type { ElectionFigures } from '../../../client/result/figures.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { figuresAfterRecount, mayBeMiscounted, stateOf } from '../../office/documents/report/result-state.ts'
import { deletePrivate } from '../../office/register/codes/forget.ts'
import { CONTEST_MS } from '../limits.ts'
import { ElectionFolder } from './election.ts'
import { FILE_GROUP_IDS, FILE_GROUPS } from './file-groups.ts'
import type { FileGroupId } from './files.ts'
import type { DeskFolder } from './folder.ts'
import {
  electionFile,
  fileSchema,
  OPTIONAL_BOOLEAN,
  OPTIONAL_INT,
  OPTIONAL_STRING,
  STRINGS_BY_NAME,
} from './json-file.ts'
import { deleteUnsent } from './unsent.ts'

const RECOUNT = z.object({
  /** The state of the election when the desk fetched the record ({@link stateOf}). */
  state: z.string(),
  ballots: z.int(),
  /** The fault that the recount found, if any. */
  problem: OPTIONAL_STRING,
  /** The language of the report, and the number of calls that it states. */
  language: OPTIONAL_STRING,
  calls: OPTIONAL_INT,
})

/** The content of `afterwards.json`. Times are in milliseconds since 1970. */
const AFTERWARDS = fileSchema({
  /** The desk's last recount of the public record. */
  record: RECOUNT.optional(),
  /** How many voters have reported wrong or missing check numbers to this desk. */
  calls: z.int().nonnegative().optional(),
  /** The number of calls that the joint report of several ballot papers states. */
  callsInJointReport: OPTIONAL_INT,
  /** The state of each counted paper in that report, by its uuid. */
  statesInJointReport: STRINGS_BY_NAME.optional(),
  /** The time of the latest declaration that the clerk has printed. */
  printedDeclaration: OPTIONAL_INT,
  /** Whether its quorum counted ballots. Missing if release 0.7 or an earlier one printed it. */
  isPrintedByBallots: OPTIONAL_BOOLEAN,
  /** The day until which the election can be contested. */
  contestUntil: z.iso.date().optional(),
  /** When the clerk put the public files into the town's archive. */
  archivedAt: OPTIONAL_INT,
  /** When the clerk deleted each group of private files. The keys are those of {@link FILE_GROUPS}. */
  destroyed: z.record(z.string(), z.int()).default({}),
})
export type ClosingSteps = z.infer<typeof AFTERWARDS>

export const afterwardsFile = electionFile('afterwards.json', AFTERWARDS)

export function loadAfterwards(folder: ElectionFolder): Promise<ClosingSteps> {
  return afterwardsFile(folder).read()
}

/** Returns the time of the latest printed declaration of these elections, unless that print may be wrong. */
export function printedAt(after: ClosingSteps, members: readonly Member[]): number | undefined {
  return after.isPrintedByBallots || !members.some(mayBeMiscounted) ? after.printedDeclaration : undefined
}

/** Whether the last recount and its report are up to date. */
export function isCurrent({ record: recount, calls = 0 }: ClosingSteps, member: Member): boolean {
  return recount?.state === stateOf(member) && (recount.calls ?? 0) === calls
}

/** Whether this desk has recounted each result since it last changed. One that is disposed of needs no recount. */
export async function isRecounted(desk: DeskFolder, members: readonly Member[]): Promise<boolean> {
  for (const member of members) {
    if (!member.isCounted || member.isDisposed) continue
    if (!isCurrent(await loadAfterwards(new ElectionFolder(desk, member.uuid)), member)) return false
  }
  return true
}

/** Returns an election's figures. They give no verdict if the desk's last recount has found a fault. */
export async function loadFigures(folder: ElectionFolder, member: Member): Promise<ElectionFigures> {
  const after = await loadAfterwards(folder)
  return figuresAfterRecount(member, after.record?.problem !== undefined)
}

/**
 * Returns the last day on which the election can be contested. Unless the clerk has set that day, it is
 * `CONTEST_MS` after voting closes.
 */
export function contestDay({ contestUntil }: Partial<ClosingSteps>, member: Member): string {
  const { closesAt, cancelledAt = closesAt } = member
  return contestUntil ?? isoTime(cancelledAt + CONTEST_MS).slice(0, 10)
}

/** Returns the groups of private files ({@link FILE_GROUPS}) that are not deleted yet. */
export async function findFileGroups({ path }: ElectionFolder): Promise<readonly FileGroupId[]> {
  const paths = await mapAsync(FILE_GROUP_IDS, (id) => FILE_GROUPS[id].find(path))
  return FILE_GROUP_IDS.filter((_, i) => paths[i]!.length > 0)
}

/** Whether the clerk has stored the dossier, if there is one, and deleted all private files. */
export async function isArchived(folder: ElectionFolder, hasDossier: boolean): Promise<boolean> {
  const { archivedAt } = await loadAfterwards(folder)
  return (archivedAt !== undefined || !hasDossier) && (await findFileGroups(folder)).length === 0
}

/** Deletes a group of private files. After an interruption, {@link findFileGroups} still lists the group. */
export async function destroyFileGroup(folder: ElectionFolder, id: FileGroupId, now: number): Promise<void> {
  const note = (): Promise<unknown> =>
    afterwardsFile(folder).change((after) => ({ ...after, destroyed: { ...after.destroyed, [id]: now } }))
  // Record the time first, because the desk may be killed. If the disk is full, try again after deleting.
  const noted = await note().catch(ignoreError)

  await deleteUnsent(folder)
  await FILE_GROUPS[id].destroy?.(folder, now)
  await deletePrivate(await FILE_GROUPS[id].find(folder.path))
  if (noted === undefined) await note()
}
