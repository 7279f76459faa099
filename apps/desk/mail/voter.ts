/** Sends the e-mail of a mailing to one voter again, with the same words, perhaps to another address. */

import { foreign, html } from '../../office/html.ts'
import { addressIn } from '../../office/mail/addresses.ts'
import type { Recipient } from '../../office/mail/recipients.ts'
import type { Mailing } from '../../office/mail/text.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { Form } from '../forms.ts'
import { actions, button, facts, field, form, hidden } from '../frame/parts.ts'
import type { Answer, Mistakes, Page, Screen, Visit } from '../page.ts'
import { passwordFrom } from './mailing.ts'
import { hiddenFields, passwordField, serverFirst } from './parts.ts'
import { placeOf, progressScreen, startSending } from './sending.ts'
import { bookOf, knownPassword, rememberPassword } from './store.ts'
import { isReady, type MailRoom, mailingOf, visitMail } from './view.ts'

export const mailVoterPage: Page = {
  path: 'mail-voter',
  show: async (visit) => {
    const { election = '', mailing = '', voter = '' } = visit.query
    const found = await find(visit, election, mailing, voter)
    if (found === undefined) return unknownElection(visit)
    return progressScreen(visit, found.room, found.mailing) ?? screenOf(visit, found)
  },
  take,
}

interface Found {
  readonly room: MailRoom
  readonly mailing: Mailing
  readonly recipient: Recipient
}

/** Finds a voter. A voter who is not in the register is an error, and never all voters. */
async function find(visit: Visit, uuid: string, name: string, voter: string): Promise<Found | undefined> {
  const [room, mailing] = [await visitMail(visit, uuid), mailingOf(name)]
  const recipient = room?.recipients.find((one) => one.voter === voter)
  return room === undefined || mailing === undefined || recipient === undefined
    ? undefined
    : { room, mailing, recipient }
}

function screenOf(
  { texts, folder }: Visit,
  { room, mailing, recipient }: Found,
  mistakes: Mistakes = {},
  typed = recipient.address ?? recipient.email ?? '',
): Screen {
  const t = texts.mail
  const { record, server } = room
  const { name, id, voter } = recipient
  const more = { inputmode: 'email', spellcheck: 'false', autocomplete: 'off' }
  return {
    title: t.one,
    back: [placeOf(room, mailing), t.mailings[mailing].name],
    mistakes,
    body: html`${facts([
      [texts.voters.name, foreign(name)],
      ...(id === undefined ? [] : [[texts.voters.id, foreign(id)] as const]),
      [t.mailings[mailing].name, t.states[record.stateOf(mailing, voter).what]],
    ])}
${
  !server.isTested
    ? serverFirst(texts, room)
    : !isReady(room, mailing)
      ? html`<p class="panel">${t.notReady}</p>`
      : form(
          'mail-voter',
          html`${hiddenFields(room, mailing)}${hidden('voter', voter)}
${field({ name: 'address', label: t.address, hint: t.addressHint, value: typed, more }, mistakes)}
${server.user !== '' && knownPassword(folder) === undefined ? passwordField(texts, false, mistakes) : undefined}
${actions(button(t.sendTo({ name })))}`,
        )
}`,
  }
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, folder, work } = visit
  const found = await find(visit, sent.text('election'), sent.text('mailing'), sent.text('voter'))
  if (found === undefined) return unknownElection(visit)
  const { room, mailing, recipient } = found
  const { voter } = recipient
  const place = placeOf(room, mailing)
  if (!isReady(room, mailing) || work.at(place)?.state === 'running') return { goTo: place }
  const typed = sent.text('address')
  const address = addressIn(typed)
  const password = passwordFrom(visit, room, sent)
  const mistakes = {
    ...(address === undefined && { address: texts.mail.badAddress }),
    ...(password === undefined && { password: texts.mailServer.faults.password }),
  }
  if (address === undefined || password === undefined) return screenOf(visit, found, mistakes, typed)
  if (password !== '') rememberPassword(folder, password)
  const book = bookOf(room.election.folder)
  if (address !== recipient.address) await book.note({ what: 'address', voter, address })
  await book.note({ what: 'waiting', mailing, voter })
  await startSending(visit, room, { mailing, password, only: { ...recipient, address } })
  return { goTo: place }
}
