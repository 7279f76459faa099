/**
 * Serves a sample letter for a made-up voter. The letter is marked as a trial. Its QR code opens the draft on
 * the voters' page that this desk serves.
 */

import type { Question } from '../../../../core/election/types.ts'
import { orFail } from '../../../office/base/error.ts'
import { announcedEnd } from '../../../office/base/format/local-time.ts'
import { shortenDescription } from '../../../office/documents/letters/description.ts'
import { createTimeWriter, letterDate, readLanguage } from '../../../office/documents/letters/language.ts'
import { requireDefaultTemplate } from '../../../office/documents/letters/letters.ts'
import { loadOrganiser, ORGANISER } from '../../../office/documents/letters/organiser.ts'
import {
  drawLetter,
  LETTERS_END,
  type LetterContent,
  lettersHead,
} from '../../../office/documents/letters/page.ts'
import { addPaperLine, dropLinesOf, readTemplate } from '../../../office/documents/letters/template.ts'
import { phrasesIn } from '../../../office/documents/letters/texts.ts'
import { paperLocationOf } from '../../../office/importing/drafts/provisions.ts'
import { TRIAL_CODE } from '../../../office/mail/compose.ts'
import { readPages } from '../../../office/register/codes/voters-page.ts'
import { votersLanguage, votersTexts } from '../../languages.ts'
import type { DraftContent } from '../../store/draft.ts'
import type { ElectionProgress } from '../../store/election.ts'
import { contactOf } from '../../store/profile.ts'
import { electionPage } from '../elections/election-page.ts'
import { printable } from '../frame/downloads.ts'
import type { DeskPage, DeskPageRequest } from '../page.ts'
import { trialElection } from './draft.ts'
import { VOTERS_PAGE } from './voters-page.ts'

export const trialLetterPage: DeskPage = electionPage({
  path: 'trial-letter',
  show: async (request, election) => {
    const { folder, progress } = election
    const draft = await folder.draft.read()
    const texts = await votersTexts(request, progress.letters)
    const tag = votersLanguage(request, progress.letters)
    const content = await composeLetter(
      request,
      tag,
      progress,
      trialElection(draft, request.now, texts),
      draft,
    )

    const voter = { name: phrasesIn(tag).trialVoter, credential: TRIAL_CODE }
    const organiser = await loadOrganiser(ORGANISER.safeParse(draft.organiser).data, folder.path)
    const headed = {
      ...content,
      head: {
        ...organiser,
        sender: progress.letters?.sender || undefined,
        date: letterDate(content.language, draft.timeZone),
      },
    }
    return printable([lettersHead(headed, 1), drawLetter(headed, voter), LETTERS_END].join(''), 'self')
  },
})

async function composeLetter(
  { folder, address }: DeskPageRequest,
  tag: string,
  { letters, letterTexts }: ElectionProgress,
  { uuid, name, questions, opensAt, closesAt, provisions }: ReturnType<typeof trialElection>,
  draft: DraftContent,
): Promise<LetterContent> {
  const language = readLanguage(tag, provisions)
  const contact = letters?.contact || (await contactOf(folder, draft))

  // The made-up voter has no columns, so a text that prints one gives way to the usual text.
  const custom = readTemplate(letterTexts?.[`${tag} page`] ?? '')
  const template = addPaperLine(
    custom.ok ? custom.value : orFail(readTemplate(requireDefaultTemplate(language, 'page'))),
    tag,
    paperLocationOf(draft),
  )

  const writeTime = createTimeWriter(language, draft.timeZone)
  return {
    language,
    uuid,
    election: name,
    description: shortenDescription(draft.description),
    papers: draft.paperHeads?.flatMap((head) => head.name || []) ?? [],
    where: '',
    template: contact === '' ? dropLinesOf(template, 'contact') : template,
    opens: writeTime(opensAt),
    closes: writeTime(announcedEnd(closesAt, draft.timeZone)),
    pages: readPages([`${address}${VOTERS_PAGE}`]),
    ...(contact !== '' && { contact }),
    ...(provisions?.returnCodes && {
      back: { papers: [{ name, questions: questions as readonly Question[] }] },
    }),
    trial: phrasesIn(tag).trial,
  }
}
