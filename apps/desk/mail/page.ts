/** The e-mails to the voters of an election: who has an address, what can be sent, and what was sent. */

import { foreign, type Html, html } from '../../office/html.ts'
import { MAILINGS, type Mailing } from '../../office/mail/text.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { Form } from '../forms.ts'
import { facts, form, hidden } from '../frame/parts.ts'
import { type Answer, linkTo, type Page, type Screen, type Visit } from '../page.ts'
import { serverFirst } from './parts.ts'
import { placeOf } from './sending.ts'
import { bookOf } from './store.ts'
import { isEarly, isInTime, type MailRoom, obstacleText, visitMail } from './view.ts'

export const mailPage: Page = {
  path: 'mail',
  show: async (visit) => {
    const room = await visitMail(visit, visit.query.election ?? '')
    return room === undefined ? unknownElection(visit) : screenOf(visit, room)
  },
}

/** Voters that a page names. */
const NAMES_SHOWN = 200

function screenOf(visit: Visit, room: MailRoom): Screen {
  const { texts, work } = visit
  const { election, recipients, record, server } = room
  const t = texts.mail
  const common = {
    title: t.title,
    back: [linkTo('election', { election: election.uuid }), texts.draft.toTasks] as const,
  }
  const obstacle = obstacleText(visit, room)
  if (obstacle !== undefined) return { ...common, body: html`<p class="panel">${obstacle}</p>` }
  const without = recipients.filter(({ address }) => address === undefined)
  if (without.length === recipients.length)
    return { ...common, body: html`<p class="panel">${t.noAddresses}</p>` }
  const standing = (mailing: Mailing): string => {
    const { settled, voters } = record.progressOf(mailing)
    if (work.at(placeOf(room, mailing))?.state === 'running' || (voters > 0 && !record.isDone(mailing)))
      return t.progress({ settled, all: voters })
    return record.isDone(mailing) ? t.done : isInTime(room, mailing) || !isEarly(room) ? t.notSent : t.notYet
  }
  return {
    ...common,
    body: html`<p>${t.story}</p>
${server.isTested ? html`<p><bdi>${t.through({ host: server.host, from: server.from })}</bdi> <a href="${linkTo('mail-server', { election: election.uuid })}">${t.changeServer}</a></p>` : serverFirst(texts, room)}
${facts([
  [t.withAddress, recipients.length - without.length],
  [t.without, without.length],
])}
${without.length === 0 ? undefined : html`<details><summary>${t.withoutNames}</summary><ul>${without.slice(0, NAMES_SHOWN).map(({ name, email = '' }) => html`<li>${foreign(name)} <span class="quiet">${foreign(email)}</span></li>`)}</ul>${without.length > NAMES_SHOWN ? html`<p>${t.more({ count: without.length - NAMES_SHOWN })}</p>` : undefined}</details>`}
<ul class="rows tasks">${MAILINGS.map(
      (
        mailing,
      ) => html`<li><a href="${placeOf(room, mailing)}"><span>${t.mailings[mailing].name}</span> <span class="quiet">${standing(mailing)}</span></a><p class="quiet">${t.mailings[mailing].about}</p></li>
`,
    )}</ul>
${record.unreached === 0 ? undefined : html`<p><a class="button secondary" href="${linkTo('unreached', { election: election.uuid })}">${t.unreached}: ${record.unreached}</a></p>`}`,
  }
}

/**
 * Lists voters whose e-mail was refused or returned. The clerk marks each one as reached after a call or a
 * letter.
 */
export const unreachedPage: Page = {
  path: 'unreached',
  show: async (visit) => {
    const room = await visitMail(visit, visit.query.election ?? '')
    return room === undefined ? unknownElection(visit) : unreachedScreen(visit, room)
  },
  take: async (visit: Visit, sent: Form): Promise<Answer> => {
    const room = await visitMail(visit, sent.text('election'))
    if (room === undefined) return unknownElection(visit)
    const voter = sent.text('voter')
    if (room.record.failures.has(voter)) await bookOf(room.election.folder).note({ what: 'reached', voter })
    return { goTo: linkTo('unreached', { election: room.election.uuid }) }
  },
}

function unreachedScreen({ texts }: Visit, { election, recipients, record }: MailRoom): Screen {
  const t = texts.mail
  const { uuid } = election
  const rows = recipients.flatMap(({ name, id, voter, address = '' }): readonly Html[] => {
    const failure = record.failures.get(voter)
    if (failure === undefined || failure.isReached) return []
    const { state, mailing } = failure
    const again = linkTo('mail-voter', { election: uuid, mailing, voter })
    return [
      html`<li class="batch"><span>${foreign(name)} <span class="quiet">${foreign(id ?? '')} ${foreign(address)}<br>${t.states[state.what]}${state.reason === undefined ? undefined : html`: ${foreign(state.reason)}`}</span></span>
${form('unreached', html`${hidden('election', uuid)}${hidden('voter', voter)}<a href="${again}" aria-label="${t.otherAddressOf({ name })}">${t.otherAddress}</a> <button type="submit" class="plain" aria-label="${t.reachedName({ name })}">${t.reached}</button>`)}</li>
`,
    ]
  })
  return {
    title: t.unreached,
    back: [linkTo('election', { election: uuid }), texts.draft.toTasks],
    body:
      rows.length === 0
        ? html`<p class="panel">${t.allReached}</p>`
        : html`<p>${t.unreachedStory}</p><ul class="rows">${rows}</ul>`,
  }
}
