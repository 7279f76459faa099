/**
 * The page that resends a mailing's e-mail to one voter. The text stays the same, but the clerk can enter a
 * new address.
 */

import { foreign } from '../../office/html.ts'
import { addressIn } from '../../office/mail/addresses.ts'
import type { Recipient } from '../../office/mail/recipients.ts'
import type { Mailing } from '../../office/mail/text.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import type { Form } from '../forms.ts'
import { actions, facts, panel } from '../frame/components.ts'
import { button, electionFileForm, field, hidden } from '../frame/fields.ts'
import { finalNote } from '../frame/final.ts'
import type { Answer, Mistakes, Page, Screen, Visit } from '../page.ts'
import { serverFirst } from './parts.ts'
import { askForSecret, missingSecret, rememberSecret, secretFrom } from './secret.ts'
import { placeOf, progressScreen, startSending } from './sending.ts'
import { bookOf } from './store.ts'
import { isReady, type MailVisit, mailingOf, visitMail } from './view.ts'

export const mailVoterPage: Page = electionPage({
  path: 'mail-voter',
  show: async (visit, election) => {
    const { mailing = '', voter = '' } = visit.query
    const found = await find(visit, election, mailing, voter)
    if (found === undefined) return unknownElection(visit)
    return progressScreen(visit, found.mails, found.mailing) ?? screenOf(visit, found)
  },
  take,
})

interface Found {
  readonly mails: MailVisit
  readonly mailing: Mailing
  readonly recipient: Recipient
}

/**
 * Finds a voter in the register. Returns undefined if the voter or the mailing is unknown. The caller must
 * then stop, because a mailing without a specific recipient goes to all voters.
 */
async function find(
  visit: Visit,
  election: ElectionVisit,
  name: string,
  voter: string,
): Promise<Found | undefined> {
  const [mails, mailing] = [await visitMail(visit, election), mailingOf(election, name)]
  const recipient = mails.recipients.find((one) => one.voter === voter)
  return mailing === undefined || recipient === undefined ? undefined : { mails, mailing, recipient }
}

function screenOf(
  visit: Visit,
  { mails, mailing, recipient }: Found,
  mistakes: Mistakes = {},
  typed = recipient.address ?? recipient.email ?? '',
): Screen {
  const { texts } = visit
  const t = texts.mail
  const { record, server } = mails
  const { name, id, voter } = recipient
  const more = { inputmode: 'email', spellcheck: 'false', autocomplete: 'off' }
  return {
    title: t.one,
    back: [placeOf(mails, mailing), t.mailings[mailing].name],
    mistakes,
    body: [
      facts([
        [texts.voters.name, foreign(name)],
        id !== undefined && [texts.voters.id, foreign(id)],
        [t.mailings[mailing].name, t.states[record.stateOf(mailing, voter).what]],
      ]),
      !server.isTested
        ? serverFirst(texts, mails)
        : !isReady(mails, mailing)
          ? panel(t.notReady)
          : electionFileForm('mail-voter', mails.election.uuid, [
              hidden('mailing', mailing),
              hidden('voter', voter),
              field({ name: 'address', label: t.address, hint: t.addressHint, value: typed, more }, mistakes),
              askForSecret(visit, server, mistakes),
              finalNote(texts),
              actions(button(t.sendTo({ name }))),
            ]),
    ],
  }
}

async function take(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer> {
  const { texts, folder, work } = visit
  const found = await find(visit, election, sent.text('mailing'), sent.text('voter'))
  if (found === undefined) return unknownElection(visit)
  const { mails, mailing, recipient } = found
  const { voter } = recipient
  const place = placeOf(mails, mailing)
  if (!isReady(mails, mailing) || work.at(place)?.state === 'running') return { goTo: place }
  const typed = sent.text('address')
  const address = addressIn(typed)
  const password = await secretFrom(visit, mails.server, sent)
  const mistakes = {
    ...(address === undefined && { address: texts.mail.badAddress }),
    ...(password === undefined && missingSecret(visit, mails.server)),
  }
  if (address === undefined || password === undefined) return screenOf(visit, found, mistakes, typed)
  rememberSecret(folder, mails.server, password)
  const book = bookOf(mails.election.folder)
  if (address !== recipient.address) await book.note({ what: 'address', voter, address })
  await book.note({ what: 'waiting', mailing, voter })
  await startSending(visit, mails, { mailing, password, only: { ...recipient, address } })
  return { goTo: place }
}
