/** Shows the states of a mailing's e-mails, and lets the clerk correct a state or send an e-mail again. */

import { type Html, userText } from '../../../office/base/format/html.ts'
import { addressKey, extractAddresses } from '../../../office/importing/voters/addresses/mail-addresses.ts'
import { findFailedAddresses, findInnocentAddresses } from '../../../office/mail/bounces.ts'
import type { MailRecipient } from '../../../office/mail/recipients.ts'
import type { MailState } from '../../../office/mail/record.ts'
import { classifyReply } from '../../../office/mail/smtp-errors.ts'
import type { Mailing } from '../../../office/mail/text.ts'
import type { ElectionMail } from '../../model/mail.ts'
import { mailLogOf } from '../../store/mail.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  details,
  facts,
  heading,
  list,
  panel,
  paragraph,
  remark,
  section,
  stack,
  withDetail,
  withLink,
} from '../frame/components.ts'
import { button, field, hidden } from '../frame/fields.ts'
import { linkLine, submitRow } from '../frame/patterns.ts'
import { type DeskPageRequest, type FieldErrors, linkTo } from '../page.ts'
import { type MailingView, mailingForm } from './parts.ts'

/** Maximum number of names in one list. */
const NAMES_SHOWN = 200

/** Returns the voters whose e-mail has this state. */
function votersWith(
  mails: ElectionMail,
  mailing: Mailing,
  what: MailState['what'],
): readonly MailRecipient[] {
  return mails.recipients.filter(({ voter }) => mails.log.stateOf(mailing, voter).what === what)
}

/** Shows what has happened to a mailing's e-mails. Returns undefined if sending has not begun. */
export function drawOutcomes(request: DeskPageRequest, view: MailingView): Html | undefined {
  const { mails, mailing, errors, form } = view
  const t = request.texts.mail
  const { log } = mails
  const count = (what: MailState['what']): number => votersWith(mails, mailing, what).length
  const unsure = votersWith(mails, mailing, 'sending')
  if (log.progressOf(mailing).settled + unsure.length + listHeldUp(mails, mailing).length === 0)
    return undefined

  const shown = (['handed', 'refused', 'returned'] as const).filter((what) => count(what) > 0)
  return stack([
    unsure.length > 0 &&
      section({ class: 'part' }, [
        heading(t.unsure({ count: unsure.length })),
        paragraph(t.unsureStory),
        namesHtml(request, unsure),
        mailingForm(mails, mailing, [
          actions(
            button(t.wasSent({ count: unsure.length }), 'was-sent', 'secondary'),
            button(t.sendAgain({ count: unsure.length }), 'send-again', 'secondary'),
          ),
        ]),
      ]),
    heading(t.result),
    shown.length > 0 && facts(shown.map((what) => [t.states[what], count(what)])),
    remark(t.resultStory),
    drawHeldUp(request, mails, mailing),
    drawRefused(request, mails, mailing),
    log.isDone(mailing) &&
      (mailing === 'reminder' || mailing === 'absent') &&
      mailingForm(mails, mailing, [
        hidden('round', String(log.roundOf(mailing) + 1)),
        button(t.anew, 'anew', 'secondary'),
      ]),
    linkLine('all-voters', mails.election.uuid, t.one),
    details(
      t.cameBack,
      [
        paragraph(t.cameBackStory({ address: mails.server.from })),
        mailingForm(mails, mailing, [
          field(
            { name: 'returned', label: t.cameBackText, lines: 8, value: form?.exact('returned') ?? '' },
            errors,
          ),
          submitRow(t.mark, 'returned', 'secondary'),
        ]),
      ],
      errors.returned !== undefined,
    ),
  ])
}

export function namesHtml(
  { texts }: DeskPageRequest,
  voters: readonly MailRecipient[],
  about = ({ address, email }: MailRecipient): string => address ?? email ?? '',
): Html {
  const rest = voters.length - NAMES_SHOWN
  return stack([
    list(voters.slice(0, NAMES_SHOWN).map((one) => withDetail(userText(one.name), userText(about(one))))),
    rest > 0 && paragraph(texts.mail.more({ count: rest })),
  ])
}

/** Lists the voters who need a letter, because their codes cannot be sent by e-mail. */
export function drawLetterless(request: DeskPageRequest, mails: ElectionMail): Html | undefined {
  const t = request.texts.mail
  const { recipients, log, election } = mails
  const voters = recipients.filter(({ voter, address }) => {
    const { what } = log.stateOf('codes', voter)
    return what === 'refused' || what === 'returned' || (address === undefined && what === 'waiting')
  })
  if (voters.length === 0) return undefined
  return details(t.needLetters({ count: voters.length }), [
    paragraph(withLink(t.needLettersStory, linkTo('letters', election.uuid), t.toLetters)),
    namesHtml(request, voters),
  ])
}

/** Returns the voters whose e-mails wait again after a failure that is not the fault of their addresses. */
function listHeldUp(mails: ElectionMail, mailing: Mailing): readonly MailRecipient[] {
  return votersWith(mails, mailing, 'waiting').filter(
    (one) => mails.log.stateOf(mailing, one.voter).reason !== undefined,
  )
}

/** Says which e-mails wait again, and why. A fault of the sender goes first, because it needs action. */
function drawHeldUp(request: DeskPageRequest, mails: ElectionMail, mailing: Mailing): Html | undefined {
  const t = request.texts.mail
  const reason = (one: MailRecipient): string => mails.log.stateOf(mailing, one.voter).reason ?? ''
  const waiting = listHeldUp(mails, mailing)
  const blocked = waiting.filter((one) => classifyReply(reason(one), 'message').cause === 'sender')
  const [voters, text] = blocked.length > 0 ? [blocked, t.blocked] : [waiting, t.later]
  if (voters[0] === undefined) return undefined
  return stack([
    panel(text({ count: voters.length, reason: reason(voters[0]) }), { dir: 'auto' }),
    details(t.whoWaits, [namesHtml(request, waiting, (one) => `${one.address}: ${reason(one)}`)]),
  ])
}

function drawRefused(request: DeskPageRequest, mails: ElectionMail, mailing: Mailing): Html | undefined {
  const t = request.texts.mail
  const voters = votersWith(mails, mailing, 'refused')
  if (voters.length === 0) return undefined
  const reason = (one: MailRecipient): string => mails.log.stateOf(mailing, one.voter).reason ?? ''
  return details(t.refused({ count: voters.length }), [
    namesHtml(request, voters, reason),
    mailingForm(mails, mailing, [button(t.retry, 'retry', 'secondary')]),
  ])
}

/**
 * Handles the buttons that {@link outcomes} draws. Returns the form errors to show, or undefined if the page
 * should be reloaded.
 */
export async function takeOutcome(
  { texts }: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
  form: SubmittedForm,
): Promise<FieldErrors | undefined> {
  const book = mailLogOf(mails.election.folder)
  const noteAll = async (from: MailState['what'], what: 'handed' | 'waiting'): Promise<undefined> => {
    for (const { voter } of votersWith(mails, mailing, from)) await book.note({ what, mailing, voter })
  }

  switch (form.does) {
    case 'was-sent':
      return noteAll('sending', 'handed')
    case 'send-again':
      return noteAll('sending', 'waiting')
    case 'retry':
      return noteAll('refused', 'waiting')
    case 'anew':
      await book.note({ what: 'anew', mailing, round: Number(form.text('round')) })
      return undefined
    case 'returned':
      return noteReturned(texts.mail, mails, mailing, form.exact('returned'))
    default:
      return undefined
  }
}

/** Marks the voters whose addresses are to blame for returned e-mails. The other e-mails wait again. */
async function noteReturned(
  t: DeskPageRequest['texts']['mail'],
  mails: ElectionMail,
  mailing: Mailing,
  text: string,
): Promise<FieldErrors | undefined> {
  const { server, settings, election } = mails
  const book = mailLogOf(election.folder)
  const quoted = [server.from, server.replyTo, ...Object.values(settings.texts[mailing] ?? {})].join('\n')
  const failed = findFailedAddresses(text, quoted)
  const innocent = findInnocentAddresses(text, quoted)

  // The clerk can also give up an e-mail that is held up again and again.
  const tried = [...votersWith(mails, mailing, 'handed'), ...listHeldUp(mails, mailing)].map(
    ({ voter, address = '' }) => ({ voter, key: addressKey(address) }),
  )
  const returned = tried.filter(({ key }) => failed.has(key) || innocent.has(key))

  for (const { voter, key } of returned) {
    const reason = innocent.get(key)
    await book.note(
      reason === undefined
        ? { what: 'returned', mailing, voter }
        : { what: 'waiting', mailing, voter, reason },
    )
  }

  if (returned.length > 0) return undefined
  const named = extractAddresses(text)
  return { returned: tried.some(({ key }) => named.has(key)) ? t.noneFailed : t.noneFound }
}
