/**
 * The trial run of a draft: people vote with the letter of an invented voter. Then the clerk says that it
 * went well, or changes the draft.
 */
import { letterLink } from '../../../client/index.ts'
import { type Html, html } from '../../office/html.ts'
import { accessOf } from '../draft/content.ts'
import { mistakesOf } from '../draft/mistakes.ts'
import { visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import { textLanguageForm } from '../frame/language.ts'
import { actions, button, form, hidden } from '../frame/parts.ts'
import { votersTexts } from '../languages.ts'
import { linkTo, type Page } from '../page.ts'
import { TRIAL_CODE } from './draft.ts'
import { markTried } from './record.ts'
import { VOTERS_PAGE } from './voters-page.ts'

export const trialPage: Page = {
  path: 'trial',
  show: async (visit) => {
    const { texts, now, address } = visit
    const t = texts.trial
    const election = await visitElection(visit, visit.query.election ?? '')
    if (election === undefined) return unknownElection(visit)
    const { uuid, folder, reading, poll } = election
    const tasks = linkTo('election', { election: uuid })
    if (reading.value !== undefined || poll !== undefined) return { goTo: tasks }
    const change = linkTo('draft', { election: uuid })
    const draft = await folder.draft.read()
    if (Object.keys(mistakesOf(draft, now, texts)).length > 0) return { goTo: change }
    const own = await votersTexts(visit, election.journal.letters)
    const letter = linkTo('trial-letter', { election: uuid, language: own.tag })
    const link = letterLink(`${address}${VOTERS_PAGE}`, uuid, TRIAL_CODE)
    const opened = (address: string, text: string, kind = ''): Html =>
      html`<a class="button${kind}" href="${address}" target="_blank" rel="noopener">${text}</a>`
    const beginning =
      accessOf(draft) === 'letters'
        ? html`<p class="lead">${t.story}</p><p>${t.storyOfOthers}</p>
${actions(opened(link, t.vote), opened(letter, t.print, ' secondary'))}
${textLanguageForm(texts, own, { page: 'trial', id: 'letter', query: { election: uuid } })}
<iframe id="letter" class="letter" title="${t.letter}" src="${letter}"></iframe>
<p class="quiet">${t.letterStory}</p>`
        : html`<p class="lead">${t.storyOfKeys}</p><p>${t.storyOfOthers}</p>${actions(opened(link, t.voteWithKey))}`
    return {
      title: t.title,
      back: [tasks, texts.draft.toTasks],
      body: html`${beginning}
<h2>${t.after}</h2>
${form(
  'trial',
  html`${hidden('election', uuid)}${actions(button(t.done), html`<a class="button secondary" href="${change}">${t.change}</a>`)}`,
)}`,
    }
  },
  take: async (visit, sent) => {
    const election = await visitElection(visit, sent.text('election'))
    if (election === undefined) return unknownElection(visit)
    await markTried(election.folder, await election.folder.draft.read())
    return { goTo: linkTo('election', { election: election.uuid }) }
  },
}
