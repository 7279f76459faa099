/** Changes the desk's drafts: suggests their options, saves and deletes them. */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { MAX_SPARES } from '../../../core/election/rules/index.ts'
import { MAX_REVIEWED, MAX_VOTERS } from '../../../core/ledger/index.ts'
import { fieldTime } from '../../office/format/local-time.ts'
import { readTime } from '../../office/reading/tables/times.ts'
import { deletePrivate } from '../../office/register/codes/forget.ts'
import { accessOf, bareOf, type DraftContent, isCounted, type TypedFields } from '../store/draft.ts'
import { ElectionFolder } from '../store/election.ts'
import type { DeskFolder } from '../store/folder.ts'
import { type JsonFile, versionOf } from '../store/json-file.ts'
import type { DeskElection } from './load-election.ts'

const DAY_MS = 86_400_000
const VOTERS_PER_SPARE = 20
const SPARES_MIN = 5

/** Reads a time as the clerk has typed it into a draft; NaN if it is unfinished. */
export function timeIn({ timeZone }: DraftContent, text: string, now = 0): number {
  const read = readTime(text, now, timeZone)
  return read.ok ? read.value : Number.NaN
}

/**
 * Whether the draft might already have been sent to the network, in which case it must not change. If it is
 * still unpublished when voting is due to open, the clerk can edit it again, because the network would reject
 * the old draft by then.
 */
export function isSent({ progress, slowest, poll }: DeskElection, draft: DraftContent, now: number): boolean {
  return (
    slowest !== undefined ||
    poll !== undefined ||
    (progress.isPublishing && timeIn(draft, draft.opensAt, now) > now)
  )
}

/** Returns the values that the desk suggests for the options of a draft with this number of voters. */
export function suggestedFor(draft: DraftContent, voters = 0): TypedFields {
  const timeAt = (ms: number): string => (Number.isNaN(ms) ? '' : fieldTime(ms, draft.timeZone))
  const opens = timeIn(draft, draft.opensAt)
  const closes = timeIn(draft, draft.closesAt)

  // Spares take places on the roll.
  const counted = draft.questions.map(bareOf).filter(isCounted).length
  const room = Math.min(MAX_VOTERS, Math.floor(MAX_REVIEWED / counted)) - voters
  const spares = Math.min(Math.max(SPARES_MIN, Math.ceil(voters / VOTERS_PER_SPARE)), MAX_SPARES, room)

  return {
    latestClosing: timeAt(closes + DAY_MS),
    earliestClosing: timeAt((opens + closes) / 2),
    spares: accessOf(draft) === 'letters' && spares > 0 ? spares : undefined,
    maker: accessOf(draft) === 'letters' || undefined,
  }
}

/** Lets each option that is on and still has its `earlier` suggestion follow the draft's dates and voters. */
export function withSuggested(draft: DraftContent, earlier: TypedFields, voters?: number): DraftContent {
  const suggested = suggestedFor(draft, voters)
  // A corrected election keeps the spare letters and the maker of its original.
  const keys = [
    'latestClosing',
    'earliestClosing',
    ...(draft.corrects ? [] : (['spares', 'maker'] as const)),
  ] as const
  const following = keys.filter((key) => draft[key] !== undefined && draft[key] === earlier[key])
  return { ...draft, ...Object.fromEntries(following.map((key) => [key, suggested[key]])) }
}

/** Adapts an unsent draft to the list of voters that replaces the list of `election`. */
export async function followVoters(election: DeskElection, voters: number, now: number): Promise<void> {
  const { folder, progress } = election
  const stored = await folder.draft.read()
  if (isSent(election, stored, now) || stored.spares === undefined) return
  await folder.draft.change((draft) =>
    withSuggested(draft, suggestedFor(draft, progress.voters?.voters), voters),
  )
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
  { path, draft }: ElectionFolder,
  groups: readonly string[],
): Promise<void> {
  const others = (await readdir(path)).map((name) => join(path, name)).filter((file) => file !== draft.path)
  // The draft goes last, so that the clerk still finds it if a list of voters cannot be deleted.
  await deletePrivate([...groups.map((id) => new ElectionFolder(desk, id).path), ...others, path])
}
