/** Prepares an election's letters from the clerk's settings. */

import { join } from 'node:path'
import { parsePageAddress } from '../../../../network/page-addresses.ts'
import { LANGUAGES } from '../../../locales/languages.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { createReadCache } from '../../../office/base/files/read-cache.ts'
import {
  type LetterKind,
  type LettersOptions,
  type ReadyLetters,
  readLetters,
} from '../../../office/documents/letters/letters.ts'
import { listNamedPapers } from '../../../office/documents/letters/voters-papers.ts'
import { describeMembers } from '../../../office/mail/compose.ts'
import { credentialsIn } from '../../../office/register/codes/credentials-file.ts'
import { unlessFailed } from '../../model/failures.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { hasDigits } from '../../model/tasks/return-codes.ts'
import type { LetterSettings } from '../../store/election.ts'
import { findPaperPlace } from '../../store/letters.ts'
import type { DeskPageRequest } from '../page.ts'

/** The file with the election's data for the letters, as `psephos election show --json` prints it. */
const ELECTION_FILE = 'election.json'

export async function loadLetters(
  { texts }: DeskPageRequest,
  election: DeskElection,
  spares = false,
): Promise<ReadyLetters> {
  const { folder, progress, slowest, papers } = election
  const { letters } = progress
  if (letters === undefined) throw new Refusal('no-letters', say.letters.unmade)

  const { language, contact, page } = letters
  const isPage = letterKind(letters) === 'page'
  const hasBack = hasDigits(election)
  // Letters announce the same closing as e-mails do.
  const { member: first } = describeMembers(election.members, false)
  const ready = await cachedLetters(folder.credentials, {
    draft: join(folder.path, ELECTION_FILE),
    language,
    timeZone: election.timeZone,
    closesAt: first?.closesAt,
    papers: listNamedPapers(papers?.members ?? []),
    countsEveryBallot: slowest?.countsEveryBallot,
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

/** How long the letters stay in memory after their last use. This is enough time to print one batch. */
const KEPT_MS = 60_000

const cache = createReadCache<ReadyLetters>()
let leaving: NodeJS.Timeout | undefined

/** Caches `readLetters` briefly, because a long list takes seconds to read, but the letters have all codes. */
export async function cachedLetters(
  directory: string,
  options: Omit<LettersOptions, 'out'>,
): Promise<ReadyLetters> {
  const files = [await credentialsIn(directory), join(directory, 'roll.json'), options.draft]
  clearTimeout(leaving)
  leaving = setTimeout(cache.forget, KEPT_MS).unref()
  return cache.read(files, () => readLetters(directory, options), options)
}
