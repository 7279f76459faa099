/**
 * Keeps what a clerk types for the letters. The polling place belongs to one election, so it is a field of the
 * draft. Only a desk without the draft keeps it with the other settings, which each copy of the election gets.
 */
import { existsSync } from 'node:fs'
import { parsePageAddress } from '../../../network/page-addresses.ts'
import type { DraftContent } from './draft.ts'
import type { ElectionFolder, ElectionProgress, LetterSettings } from './election.ts'
import { fileIn } from './files.ts'

type LetterWording = Pick<ElectionProgress, 'letters' | 'letterTexts'>

/** Returns where and until when people vote on paper. */
export function findPaperPlace(
  folder: ElectionFolder,
  { letters }: ElectionProgress,
  draft: DraftContent,
): string | undefined {
  // Earlier desks also stored a place beside a draft's. It is the original's until the letters have been made.
  const isOwn = letters?.paperPlace !== undefined && hasLetters(folder)
  return isOwn ? letters.paperPlace : draft.paperPlace
}

/** Returns the stored contact, unless it is an earlier election's and lacks this election's `telephone`. */
export function findContact(
  folder: ElectionFolder,
  { letters }: ElectionProgress,
  telephone = '',
): string | undefined {
  return hasLetters(folder) || letters?.contact.includes(telephone) ? letters?.contact : undefined
}

/** Whether the clerk has made this election's letters. Until then, the settings are an earlier election's. */
export function hasLetters({ path }: ElectionFolder): boolean {
  return existsSync(fileIn(path, 'election.json'))
}

export async function saveLetterSettings(folder: ElectionFolder, settings: LetterSettings): Promise<void> {
  const { paperPlace, ...others } = settings
  const { hasDraft } = folder
  if (hasDraft && (await folder.draft.read()).paperPlace !== paperPlace)
    await folder.draft.set({ paperPlace })

  await folder.progress.change((progress) => ({
    ...progress,
    letters: hasDraft ? others : settings,
    // Letters with another address must be printed again.
    printed: (progress.letters?.page || settings.page) === settings.page ? progress.printed : [],
  }))
}

/** Returns the wording and the settings for a copy, which has its own date and place. */
export function lettersForCopy({ letters, letterTexts }: ElectionProgress): LetterWording {
  // Unless it is a web address, "Where people vote" is a place, too.
  const page = letters && parsePageAddress(letters.page).ok ? letters.page : ''
  return { letters: letters && { ...letters, page, date: '', paperPlace: undefined }, letterTexts }
}

/** Gives a copy the wording and the settings of the first of `earlier` that has any, unless it has its own. */
export async function copyLetters(earlier: readonly ElectionFolder[], copy: ElectionFolder): Promise<void> {
  for (const folder of earlier) {
    if ((await copy.progress.read()).letters) return
    const wording = lettersForCopy(await folder.progress.read())
    if (wording.letters) await copy.progress.change((progress) => ({ ...wording, ...progress }))
  }
}
