/**
 * The page that resends a mailing's e-mail to one voter. The text stays the same, but the clerk can enter a
 * new address. It answers only forms, so that no address names a voter.
 */

import { userText } from '../../../office/base/format/html.ts'
import { extractAddress } from '../../../office/importing/voters/addresses/mail-addresses.ts'
import type { MailRecipient } from '../../../office/mail/recipients.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { isReady } from '../../model/mail.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { facts, paragraph } from '../frame/components.ts'
import { electionFileForm, hiddenFields } from '../frame/fields.ts'
import { goToPage, submitRow } from '../frame/patterns.ts'
import type { DeskPage, DeskPageRequest, DeskScreen, FieldErrors, PageResponse } from '../page.ts'
import { drawFinality, namedField } from '../parts.ts'
import { loadOpenMailing, type OpenMailing, serverFirst } from './parts.ts'
import { missingSecret, secretFrom, secretPrompt } from './secret.ts'
import { startSending } from './sending.ts'

export const mailVoterPage: DeskPage = electionPage({
  path: 'mail-voter',
  show: (_, { uuid }) => goToPage('mail', uuid),
  submit,
})

function drawForm(
  mails: OpenMailing,
  recipient: MailRecipient,
  errors: FieldErrors = {},
  typed = recipient.address ?? recipient.email ?? '',
): DeskScreen {
  const { request, texts, mailing, log, server } = mails
  const t = texts.mail
  const { name, id, voter } = recipient
  const more = { inputmode: 'email', spellcheck: 'false', autocomplete: 'off' }

  return {
    title: t.one,
    back: [mails.pageUrl, t.mailings[mailing]],
    errors,
    body: [
      facts([
        [texts.voters.name, userText(name)],
        id !== undefined && [texts.voters.id, userText(id)],
        [t.mailings[mailing], t.states[log.stateOf(mailing, voter).what]],
      ]),
      !server.isTested
        ? serverFirst(mails)
        : !isReady(mails)
          ? paragraph(t.notReady)
          : electionFileForm('mail-voter', mails.election.uuid, [
              hiddenFields({ mailing, voter }),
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
  const mails = await loadOpenMailing(request, election, form.text('mailing'))
  const recipient = mails?.recipients.find(({ voter }) => voter === form.text('voter'))
  // Without a recipient, the mailing would go to all voters.
  if (mails === undefined || recipient === undefined) return unknownElection(request)

  const { texts, pageUrl, server, book } = mails
  if (!form.names.includes('address')) return drawForm(mails, recipient)
  if (!isReady(mails) || request.work.isRunningAt(pageUrl)) return { goTo: pageUrl }

  const typed = form.text('address')
  const address = extractAddress(typed)
  const password = await secretFrom(request, server, form)
  const errors = {
    ...(address === undefined && { address: texts.badAddress }),
    ...(password === undefined && missingSecret(request, server)),
  }
  if (address === undefined || password === undefined) return drawForm(mails, recipient, errors, typed)

  if (address !== recipient.address) await book.note({ what: 'address', voter: recipient.voter, address })
  await startSending(mails, password, { ...recipient, address })
  return { goTo: pageUrl }
}
