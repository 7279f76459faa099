/**
 * The page that resends a mailing's e-mail to one voter. The text stays the same, but the clerk can enter a
 * new address. It answers only forms, so that no address names a voter.
 */

import { userText } from '../../../office/base/format/html.ts'
import { extractAddress } from '../../../office/importing/voters/addresses/mail-addresses.ts'
import type { MailRecipient } from '../../../office/mail/recipients.ts'
import type { Mailing } from '../../../office/mail/text.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { type ElectionMail, isReady, loadMail, mailingOf } from '../../model/mail.ts'
import { mailLogOf } from '../../store/mail.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { facts, paragraph } from '../frame/components.ts'
import { electionFileForm, hidden } from '../frame/fields.ts'
import { goToPage, submitRow } from '../frame/patterns.ts'
import type { DeskPage, DeskPageRequest, DeskScreen, FieldErrors, PageResponse } from '../page.ts'
import { drawFinality, namedField } from '../parts.ts'
import { serverFirst } from './parts.ts'
import { missingSecret, rememberSecret, secretFrom, secretPrompt } from './secret.ts'
import { mailingUrl, startSending } from './sending.ts'

export const mailVoterPage: DeskPage = electionPage({
  path: 'mail-voter',
  show: (_, { uuid }) => goToPage('mail', uuid),
  submit,
})

interface Resend {
  readonly mails: ElectionMail
  readonly mailing: Mailing
  readonly recipient: MailRecipient
}

/**
 * Finds a voter in the register. Returns undefined if the voter or the mailing is unknown. The caller must
 * then stop, because a mailing without a specific recipient goes to all voters.
 */
async function findRecipient(
  request: DeskPageRequest,
  election: DeskElection,
  name: string,
  voter: string,
): Promise<Resend | undefined> {
  const mails = await loadMail(request, election)
  const mailing = mailingOf(election, name)
  const recipient = mails.recipients.find((one) => one.voter === voter)
  return mailing === undefined || recipient === undefined ? undefined : { mails, mailing, recipient }
}

function drawForm(
  request: DeskPageRequest,
  { mails, mailing, recipient }: Resend,
  errors: FieldErrors = {},
  typed = recipient.address ?? recipient.email ?? '',
): DeskScreen {
  const { texts } = request
  const t = texts.mail
  const { log, server } = mails
  const { name, id, voter } = recipient
  const more = { inputmode: 'email', spellcheck: 'false', autocomplete: 'off' }

  return {
    title: t.one,
    back: [mailingUrl(mails, mailing), t.mailings[mailing]],
    errors,
    body: [
      facts([
        [texts.voters.name, userText(name)],
        id !== undefined && [texts.voters.id, userText(id)],
        [t.mailings[mailing], t.states[log.stateOf(mailing, voter).what]],
      ]),
      !server.isTested
        ? serverFirst(texts, mails)
        : !isReady(mails, mailing)
          ? paragraph(t.notReady)
          : electionFileForm('mail-voter', mails.election.uuid, [
              hidden('mailing', mailing),
              hidden('voter', voter),
              namedField(t, 'address', typed, errors, { more }),
              secretPrompt(request, server, errors),
              drawFinality(texts),
              submitRow(t.sendTo({ name })),
            ]),
    ],
  }
}

async function submit(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { texts, folder, work } = request
  const resend = await findRecipient(request, election, form.text('mailing'), form.text('voter'))
  if (resend === undefined) return unknownElection(request)

  const { mails, mailing, recipient } = resend
  const pageUrl = mailingUrl(mails, mailing)
  if (!form.names.includes('address')) return drawForm(request, resend)
  if (!isReady(mails, mailing) || work.isRunningAt(pageUrl)) return { goTo: pageUrl }

  const typed = form.text('address')
  const address = extractAddress(typed)
  const password = await secretFrom(request, mails.server, form)
  const errors = {
    ...(address === undefined && { address: texts.badAddress }),
    ...(password === undefined && missingSecret(request, mails.server)),
  }
  if (address === undefined || password === undefined) return drawForm(request, resend, errors, typed)

  rememberSecret(folder, mails.server, password)
  const book = mailLogOf(mails.election.folder)
  if (address !== recipient.address) await book.note({ what: 'address', voter: recipient.voter, address })
  await startSending(request, mails, { mailing, password, only: { ...recipient, address } })
  return { goTo: pageUrl }
}
