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
import { valueIn } from '../../model/failures.ts'
import { contactOf } from '../../store/profile.ts'
import { electionPage } from '../elections/election-page.ts'
import { printable } from '../frame/downloads.ts'
import type { DeskPage } from '../page.ts'
import { trialElection } from './draft.ts'
import { VOTERS_PAGE } from './voters-page.ts'

export const trialLetterPage: DeskPage = electionPage({
  path: 'trial-letter',
  show: async (request, { folder, progress }) => {
    const draft = await folder.draft.read()
    const { letters, letterTexts } = progress
    const texts = await votersTexts(request, letters)
    const { uuid, name, questions, opensAt, closesAt, provisions } = trialElection(draft, request.now, texts)
    const tag = votersLanguage(request, letters)
    const language = readLanguage(tag, provisions)
    const contact = letters?.contact || (await contactOf(request.folder, draft))

    // The made-up voter has no columns, so a text that prints one gives way to the usual text.
    const custom = valueIn(readTemplate(letterTexts?.[`${tag} page`] ?? ''))
    const text = custom ?? orFail(readTemplate(requireDefaultTemplate(language, 'page')))
    const template = addPaperLine(text, tag, paperLocationOf(draft))

    const { timeZone } = draft
    const writeTime = createTimeWriter(language, timeZone)
    const { trial, trialVoter } = phrasesIn(tag)
    const content: LetterContent = {
      language,
      uuid,
      election: name,
      description: shortenDescription(draft.description),
      papers: draft.paperHeads?.flatMap((head) => head.name || []) ?? [],
      where: '',
      template: contact ? template : dropLinesOf(template, 'contact'),
      opens: writeTime(opensAt),
      closes: writeTime(announcedEnd(closesAt, timeZone)),
      pages: readPages([request.address + VOTERS_PAGE]),
      ...(contact && { contact }),
      ...(provisions?.returnCodes && {
        back: { papers: [{ name, questions: questions as readonly Question[] }] },
      }),
      trial,
      head: {
        ...(await loadOrganiser(ORGANISER.safeParse(draft.organiser).data, folder.path)),
        sender: letters?.sender || undefined,
        date: letterDate(language, timeZone),
      },
    }
    const letter = drawLetter(content, { name: trialVoter, credential: TRIAL_CODE })
    return printable([lettersHead(content, 1), letter, LETTERS_END].join(''), 'self')
  },
})
