/** Prepares an election's letters from the clerk's settings. */

import { join } from 'node:path'
import { closingOf, provisionsOf } from '../../../../core/ledger/record/course.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import { parsePageAddress } from '../../../../network/page-addresses.ts'
import { LANGUAGES } from '../../../locales/languages.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { LetterKind, ReadyLetters } from '../../../office/documents/letters/letters.ts'
import { unlessFailed } from '../../model/failures.ts'
import { cachedLetters, listPapers } from '../../model/letters.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import type { LetterSettings } from '../../store/election.ts'
import { findPaperPlace } from '../../store/letters.ts'
import type { DeskPageRequest } from '../page.ts'

/** The file with the election's data for the letters, as `psephos election show --json` prints it. */
export const ELECTION_FILE = 'election.json'

export async function loadLetters(
  { texts }: DeskPageRequest,
  election: DeskElection,
  spares = false,
): Promise<ReadyLetters> {
  const { folder, progress } = election
  const { letters } = progress
  if (letters === undefined) throw new Refusal('no-letters', say.letters.unmade)

  const record = election.slowest?.record
  const { language, contact, page } = letters
  const isPage = letterKind(letters) === 'page'
  const hasBack = hasDigits(election)
  const ready = await cachedLetters(folder.credentials, {
    draft: join(folder.path, ELECTION_FILE),
    language,
    timeZone: election.timeZone,
    closesAt: record && provisionsOf(record).closing && closingOf(record),
    papers: listPapers(election),
    countsEveryBallot: record && countsEveryBallot(record),
    paperPlace: findPaperPlace(folder, progress, await folder.draft.read()),
    spares,
    isMappingSeen: progress.voters?.options.mapping !== undefined,
    text: progress.letterTexts?.[textKey(letters)],
    date: letters.date || undefined,
    ...(letters.isPreprinted ? { letterhead: false } : { sender: letters.sender || undefined }),
    ...(isPage ? { page: [page] } : { where: page }),
    // Only letters for a web page, and the back with check numbers, have the office's contact details.
    ...((isPage || hasBack) && contact !== '' && { contact }),
  })

  const notice = {
    language: { tag: texts.tag, direction: LANGUAGES[texts.tag].direction },
    heading: texts.letters.private,
    text: ready.content.back ? texts.digits.letters.privateStory : texts.letters.privateStory,
  }
  return { ...ready, content: { ...ready.content, notice } }
}

/** Returns undefined if the letters cannot be made. Opening a batch shows the reason. */
export async function lettersIfAny(
  request: DeskPageRequest,
  election: DeskElection,
): Promise<ReadyLetters | undefined> {
  return unlessFailed(loadLetters(request, election))
}

export function letterKind({ page }: LetterSettings): LetterKind {
  return parsePageAddress(page).ok ? 'page' : 'plain'
}

/** Returns the key of the clerk's own text. A text fits only its language and its kind of letter. */
export function textKey(letters: LetterSettings): string {
  return `${letters.language} ${letterKind(letters)}`
}
