/** What became of the e-mails of a mailing, and what the clerk decides about them. */

import { foreign, type Html, html } from '../../office/html.ts'
import { addressesIn, addressKey } from '../../office/mail/addresses.ts'
import type { Recipient } from '../../office/mail/recipients.ts'
import type { MailState } from '../../office/mail/record.ts'
import type { Mailing } from '../../office/mail/text.ts'
import { nameKey } from '../../office/voters/names.ts'
import type { Form } from '../forms.ts'
import { actions, button, facts, field, form } from '../frame/parts.ts'
import { linkTo, type Mistakes, type Visit } from '../page.ts'
import { hiddenFields } from './parts.ts'
import { bookOf } from './store.ts'
import type { MailRoom } from './view.ts'

/** Voters that a page names. */
const NAMES_SHOWN = 50
const FOUND_MAX = 20

/** The voters of a mailing with one state. */
function votersWith(room: MailRoom, mailing: Mailing, what: MailState['what']): readonly Recipient[] {
  return room.recipients.filter(({ voter }) => room.record.stateOf(mailing, voter).what === what)
}

/** Shows what happened until now; nothing before the first e-mail. */
export function outcomes(
  visit: Visit,
  room: MailRoom,
  mailing: Mailing,
  mistakes: Mistakes,
  sent?: Form,
): Html | undefined {
  const t = visit.texts.mail
  const { record } = room
  const count = (what: MailState['what']): number => votersWith(room, mailing, what).length
  const unsure = votersWith(room, mailing, 'sending')
  if (record.progressOf(mailing).settled === 0 && unsure.length === 0) return later(visit, room, mailing)
  const shown = (['handed', 'refused', 'returned'] as const).filter((what) => count(what) > 0)
  return html`${
    unsure.length === 0
      ? undefined
      : html`<section class="part"><h2>${t.unsure({ count: unsure.length })}</h2><p>${t.unsureStory}</p>${names(visit, unsure)}
${form('mailing', html`${hiddenFields(room, mailing)}${actions(button(t.wasSent({ count: unsure.length }), 'was-sent', 'secondary'), button(t.sendAgain({ count: unsure.length }), 'send-again', 'secondary'))}`)}</section>`
  }
<h2>${t.result}</h2>${facts(shown.map((what) => [t.states[what], count(what)]))}<p class="quiet">${t.resultStory}</p>
${later(visit, room, mailing)}${refused(visit, room, mailing)}
${record.isDone(mailing) && (mailing === 'reminder' || mailing === 'absent') ? form('mailing', html`${hiddenFields(room, mailing)}<input type="hidden" name="round" value="${record.roundOf(mailing) + 1}">${button(t.anew, 'anew', 'secondary')}`) : undefined}
<details${mistakes.name === undefined && sent?.text('does') !== 'find' ? undefined : html` open`}><summary>${t.one}</summary><p>${t.oneStory}</p>
${form('mailing', html`${hiddenFields(room, mailing)}${field({ name: 'name', label: t.name, type: 'search', value: sent?.text('name') ?? '' }, mistakes)}${actions(button(t.find, 'find', 'secondary'))}`)}
${sent?.text('does') === 'find' && mistakes.name === undefined ? found(visit, room, mailing, sent.text('name')) : undefined}</details>
<details${mistakes.returned === undefined ? undefined : html` open`}><summary>${t.cameBack}</summary><p>${t.cameBackStory({ address: room.server.from })}</p>
${form('mailing', html`${hiddenFields(room, mailing)}${field({ name: 'returned', label: t.cameBackText, lines: 8, value: sent?.exact('returned') ?? '' }, mistakes)}${actions(button(t.mark, 'returned', 'secondary'))}`)}</details>`
}

function names({ texts }: Visit, voters: readonly Recipient[], about?: (voter: Recipient) => string): Html {
  const rest = voters.length - NAMES_SHOWN
  return html`<ul>${voters.slice(0, NAMES_SHOWN).map((one) => html`<li>${foreign(one.name)} <span class="quiet">${foreign(about?.(one) ?? one.address ?? '')}</span></li>`)}</ul>${rest > 0 ? html`<p>${texts.mail.more({ count: rest })}</p>` : undefined}`
}

/** Who needs a letter, because the codes cannot come by e-mail. */
export function needLetters(visit: Visit, room: MailRoom): Html | undefined {
  const t = visit.texts.mail
  const { recipients, record, election } = room
  const voters = recipients.filter(({ voter, address }) => {
    const { what } = record.stateOf('codes', voter)
    return what === 'refused' || what === 'returned' || (address === undefined && what === 'waiting')
  })
  if (voters.length === 0) return undefined
  return html`<details><summary>${t.needLetters({ count: voters.length })}</summary><p>${t.needLettersStory} <a href="${linkTo('letters', { election: election.uuid })}">${t.toLetters}</a></p>${names(visit, voters)}</details>`
}

/** E-mails that the server did not take now. */
function later({ texts }: Visit, room: MailRoom, mailing: Mailing): Html | undefined {
  const reasons = votersWith(room, mailing, 'waiting').flatMap(({ voter }) => {
    const { reason } = room.record.stateOf(mailing, voter)
    return reason === undefined ? [] : [reason]
  })
  return reasons[0] === undefined
    ? undefined
    : html`<p class="panel" dir="auto">${texts.mail.later({ count: reasons.length, reason: reasons[0] })}</p>`
}

function refused(visit: Visit, room: MailRoom, mailing: Mailing): Html | undefined {
  const t = visit.texts.mail
  const voters = votersWith(room, mailing, 'refused')
  if (voters.length === 0) return undefined
  const reason = ({ voter }: Recipient): string => room.record.stateOf(mailing, voter).reason ?? ''
  return html`<details><summary>${t.refused({ count: voters.length })}</summary>${names(visit, voters, reason)}
${form('mailing', html`${hiddenFields(room, mailing)}${button(t.retry, 'retry', 'secondary')}`)}</details>`
}

/** The voters with a part of a name, each with a link to the page that sends the e-mail again. */
function found({ texts }: Visit, { recipients, election }: MailRoom, mailing: Mailing, name: string): Html {
  const t = texts.mail
  const matches = recipients.filter((one) => nameKey(one.name).includes(nameKey(name)))
  return html`<p role="status">${matches.length > FOUND_MAX ? t.foundMany({ count: matches.length, shown: FOUND_MAX }) : t.found({ count: matches.length })}</p>
<ul class="rows">${matches.slice(0, FOUND_MAX).map((one) => html`<li><a href="${linkTo('mail-voter', { election: election.uuid, mailing, voter: one.voter })}">${foreign(one.name)}</a> <span class="quiet">${foreign(one.address ?? '')} ${foreign(one.id ?? '')}</span></li>`)}</ul>`
}

/** Does what a button of {@link outcomes} says. Returns mistakes, or undefined if the browser can go on. */
export async function decide(
  { texts }: Visit,
  room: MailRoom,
  mailing: Mailing,
  sent: Form,
): Promise<Mistakes | undefined> {
  const t = texts.mail
  const book = bookOf(room.election.folder)
  const noteAll = async (
    voters: readonly Recipient[],
    what: 'handed' | 'waiting' | 'returned',
  ): Promise<undefined> => {
    for (const { voter } of voters) await book.note({ what, mailing, voter })
  }
  switch (sent.text('does')) {
    case 'was-sent':
      return noteAll(votersWith(room, mailing, 'sending'), 'handed')
    case 'send-again':
      return noteAll(votersWith(room, mailing, 'sending'), 'waiting')
    case 'retry':
      return noteAll(votersWith(room, mailing, 'refused'), 'waiting')
    case 'anew':
      await book.note({ what: 'anew', mailing, round: Number(sent.text('round')) })
      return undefined
    case 'find': {
      const name = sent.text('name')
      if (nameKey(name) === '') return { name: t.noName }
      const isKnown = room.recipients.some((one) => nameKey(one.name).includes(nameKey(name)))
      return isKnown ? {} : { name: t.noVoter({ name }) }
    }
    case 'returned': {
      const addresses = addressesIn(sent.exact('returned'))
      const voters = votersWith(room, mailing, 'handed').filter(
        ({ address = '' }) => addresses.has(addressKey(address)) && !isOwn(room, address),
      )
      return voters.length === 0 ? { returned: t.noneFound } : noteAll(voters, 'returned')
    }
    default:
      return undefined
  }
}

/** Whether an address is the office's own, which stands in each returned message. */
function isOwn({ server }: MailRoom, address: string): boolean {
  return [server.from, server.replyTo].some((own) => addressKey(own) === addressKey(address))
}
