/**
 * The page for a draft's trial run. People vote with the letter of a made-up voter. The clerk then either
 * confirms that the trial went well or changes the draft.
 */

import { letterLink } from '../../../../client/voting/letter-link.ts'
import { html } from '../../../office/base/format/html.ts'
import { TRIAL_CODE } from '../../../office/mail/compose.ts'
import { votersLanguage } from '../../languages.ts'
import { draftProblems } from '../../model/draft.ts'
import { markTried } from '../../store/checks.ts'
import { accessOf } from '../../store/draft.ts'
import { electionPage } from '../elections/election-page.ts'
import { actions, heading, lead, linkButton, NEW_TAB, paragraph, remark } from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import { textLanguageForm } from '../frame/language.ts'
import { goToPage } from '../frame/patterns.ts'
import { type DeskPage, linkTo } from '../page.ts'
import { sideButton } from '../parts.ts'
import { VOTERS_PAGE } from './voters-page.ts'

export const trialPage: DeskPage = electionPage({
  path: 'trial',
  show: async (request, election) => {
    const { texts, now, address } = request
    const t = texts.trial
    const { uuid, folder, slowest, poll } = election
    if (slowest ?? poll) return goToPage('election', uuid)

    const draft = await folder.draft.read()
    if (draftProblems(draft, now).length > 0) return goToPage('draft', uuid, { check: 'yes' })

    const tag = votersLanguage(request, election.progress.letters)
    const letter = linkTo('trial-letter', uuid, { language: tag })
    const voting = letterLink(address + VOTERS_PAGE, uuid, TRIAL_CODE)
    const beginning =
      accessOf(draft) === 'letters'
        ? [
            lead(t.story),
            paragraph(t.storyOfOthers),
            actions(
              linkButton(voting, t.vote, 'primary', NEW_TAB),
              linkButton(letter, t.print, 'secondary', NEW_TAB),
            ),
            textLanguageForm(
              texts,
              { tag },
              { page: 'trial', id: 'letter', query: { election: uuid }, isLetter: true },
            ),
            html`<iframe id="letter" class="letter" title="${t.letter}" src="${letter}"></iframe>`,
            remark(t.letterStory),
          ]
        : [
            lead(t.storyOfKeys),
            paragraph(t.storyOfOthers),
            actions(linkButton(voting, t.voteWithKey, 'primary', NEW_TAB)),
          ]

    return {
      title: texts.elections.tasks.trial,
      body: [
        beginning,
        heading(t.after),
        electionForm('trial', uuid, actions(button(t.done), sideButton('draft', uuid, t.change))),
      ],
    }
  },
  submit: async (_, { folder, uuid }) => {
    await markTried(folder, await folder.draft.read())
    return goToPage('election', uuid)
  },
})
