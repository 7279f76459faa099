/** Changes the desk's drafts: keeps their times together, saves and deletes them. */

import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { objectFrom } from '../../../core/base/collections.ts'
import { without } from '../../../core/base/lists.ts'
import { fieldTime } from '../../office/base/format/local-time.ts'
import { DEFAULT_TERMS } from '../../office/importing/drafts/default-terms.ts'
import { readTime } from '../../office/importing/tables/times.ts'
import { deletePrivate } from '../../office/register/codes/forget.ts'
import type { DraftContent } from '../store/draft.ts'
import { ElectionFolder } from '../store/election.ts'
import type { DeskFolder } from '../store/folder.ts'
import { type JsonFile, versionOf } from '../store/json-file.ts'
import { changeUnsent } from '../store/unsent.ts'
import { valueIn } from './failures.ts'
import type { DeskElection } from './load-election.ts'

/** Reads a time as the clerk has typed it into a draft; NaN if it is unfinished. */
export function timeIn({ timeZone }: DraftContent, text: string, now = 0): number {
  return valueIn(readTime(text, now, timeZone)) ?? Number.NaN
}

/**
 * Whether the draft might already have been sent to the network, in which case it must not change. If it is
 * still unpublished when voting is due to open, the clerk can edit it again, because the network would reject
 * the old draft by then.
 */
export function isSent({ progress, slowest, poll }: DeskElection, draft: DraftContent, now: number): boolean {
  return (slowest ?? poll) !== undefined || (progress.isPublishing && timeIn(draft, draft.opensAt, now) > now)
}

const LIMITS = ['latestClosing', 'earliestClosing'] as const

/** Returns the times that the form shows for the limits of the closing, until the clerk types others. */
export function usualLimitsOf(draft: DraftContent): Readonly<Record<(typeof LIMITS)[number], string>> {
  const timeAt = (ms: number): string => (Number.isNaN(ms) ? '' : fieldTime(ms, draft.timeZone))
  const opens = timeIn(draft, draft.opensAt)
  const closes = timeIn(draft, draft.closesAt)
  return {
    latestClosing: timeAt(closes + DEFAULT_TERMS.extensionMs),
    earliestClosing: timeAt((opens + closes) / 2),
  }
}

/** Lets each limit of the closing that the clerk has not changed follow the draft's new dates. */
export function followDates(draft: DraftContent, before: DraftContent): DraftContent {
  const [earlier, usual] = [usualLimitsOf(before), usualLimitsOf(draft)]
  const following = LIMITS.filter((key) => draft[key] === earlier[key])
  return { ...draft, ...objectFrom(following, (key) => usual[key]) }
}

/**
 * Maps each draft's path to the browser window that saved it last. That window is allowed to send an outdated
 * version, because the clerk may submit the form before the response to an autosave has arrived.
 */
const lastSaved = new Map<string, { readonly window: string; readonly version: string }>()

/** Saves an edit. Returns undefined if another window has saved different content since the version `seen`. */
export async function saveDraft(
  file: JsonFile<DraftContent>,
  { window, seen, isQuiet }: { readonly window: string; readonly seen: string; readonly isQuiet: boolean },
  edit: (draft: DraftContent) => DraftContent,
): Promise<DraftContent | undefined> {
  let isLate = false
  // Compare the versions and save in one step, because an autosave and a button can send the form at the same
  // time.
  const saved = await file.change((current) => {
    const version = versionOf(current)
    const last = lastSaved.get(file.path)
    const wanted = edit(current)
    const isOwn = seen === version || (last?.window === window && last.version === version)
    isLate = !isOwn && versionOf(wanted) !== version
    if (isLate) return current

    // If a button submitted the form, forget the window, so that a delayed autosave from that window cannot
    // overwrite the draft.
    lastSaved.set(file.path, { window: isQuiet ? window : '', version: versionOf(wanted) })
    return wanted
  })
  return isLate ? undefined : saved
}

/** Deletes the folder of a draft, and those of its `groups`. */
export async function deleteDraft(
  desk: DeskFolder,
  { path, uuid, draft }: ElectionFolder,
  groups: readonly string[],
): Promise<void> {
  await changeUnsent(desk.path, ({ election }) => election === uuid)
  const others = without(
    (await readdir(path)).map((name) => join(path, name)),
    [draft.path],
  )
  // The draft goes last, so that the clerk still finds it if a list of voters cannot be deleted.
  await deletePrivate([...groups.map((id) => new ElectionFolder(desk, id).path), ...others, path])
}
