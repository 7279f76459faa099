/** Shows the states of a mailing's e-mails, and lets the clerk correct a state or send an e-mail again. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { addressKey, extractAddresses } from '../../../office/importing/voters/addresses/mail-addresses.ts'
import { findFailedAddresses, findInnocentAddresses } from '../../../office/mail/bounces.ts'
import type { NewMailEntry } from '../../../office/mail/mail-log.ts'
import type { MailRecipient } from '../../../office/mail/recipients.ts'
import type { MailState } from '../../../office/mail/record.ts'
import { classifyReply } from '../../../office/mail/smtp-errors.ts'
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
import { type FieldErrors, linkTo } from '../page.ts'
import { mailingForm, type OpenMailing } from './parts.ts'

/** Maximum number of names in one list. */
const NAMES_SHOWN = 200

/** Returns the voters whose e-mail has this state. */
function votersWith(
  { recipients, log, mailing }: OpenMailing,
  what: MailState['what'],
): readonly MailRecipient[] {
  return recipients.filter(({ voter }) => log.stateOf(mailing, voter).what === what)
}

/** Returns the mail server's answer to a voter's last e-mail, if that has failed. */
function reasonFor({ log, mailing }: OpenMailing, { voter }: MailRecipient): string | undefined {
  return log.stateOf(mailing, voter).reason
}

/** Shows what has happened to a mailing's e-mails. Returns undefined if sending has not begun. */
export function drawOutcomes(
  mails: OpenMailing,
  errors: FieldErrors,
  form?: SubmittedForm,
): Html | undefined {
  const { texts, log, mailing } = mails
  const t = texts.mail
  const count = (what: MailState['what']): number => votersWith(mails, what).length
  const unsure = votersWith(mails, 'sending')
  const refused = votersWith(mails, 'refused')
  if (log.progressOf(mailing).settled + unsure.length + listHeldUp(mails).length === 0) return undefined

  const shown = (['handed', 'refused', 'returned'] as const).filter((what) => count(what) > 0)
  return stack([
    unsure.length > 0 &&
      section({ class: 'part' }, [
        heading(t.unsure({ count: unsure.length })),
        paragraph(t.unsureStory),
        namesHtml(texts, unsure),
        mailingForm(
          mails,
          actions(
            button(t.wasSent({ count: unsure.length }), 'was-sent', 'secondary'),
            button(t.sendAgain({ count: unsure.length }), 'send-again', 'secondary'),
          ),
        ),
      ]),
    heading(t.result),
    shown.length > 0 && facts(shown.map((what) => [t.states[what], count(what)])),
    remark(t.resultStory),
    drawHeldUp(mails),
    refused.length > 0 &&
      details(t.refused({ count: refused.length }), [
        namesHtml(texts, refused, (one) => reasonFor(mails, one)),
        mailingForm(mails, button(t.retry, 'retry', 'secondary')),
      ]),
    log.isDone(mailing) &&
      (mailing === 'reminder' || mailing === 'absent') &&
      mailingForm(mails, [
        hidden('round', String(log.roundOf(mailing) + 1)),
        button(t.anew, 'anew', 'secondary'),
      ]),
    linkLine('all-voters', mails.election.uuid, t.one),
    details(
      t.cameBack,
      [
        paragraph(t.cameBackStory({ address: mails.server.from })),
        mailingForm(mails, [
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
  texts: Texts,
  voters: readonly MailRecipient[],
  about = ({ address, email }: MailRecipient): string | undefined => address ?? email,
): Html {
  const rest = voters.length - NAMES_SHOWN
  return stack([
    list(
      voters.slice(0, NAMES_SHOWN).map((one) => withDetail(userText(one.name), userText(about(one) ?? ''))),
    ),
    rest > 0 && paragraph(texts.mail.more({ count: rest })),
  ])
}

/** Lists the voters who need a letter, because their codes cannot be sent by e-mail. */
export function drawLetterless({ texts, recipients, log, election }: OpenMailing): Html | undefined {
  const t = texts.mail
  const voters = recipients.filter(({ voter, address }) => {
    const { what } = log.stateOf('codes', voter)
    return what === 'refused' || what === 'returned' || (address === undefined && what === 'waiting')
  })
  if (voters.length === 0) return undefined
  return details(t.needLetters({ count: voters.length }), [
    paragraph(withLink(t.needLettersStory, linkTo('letters', election.uuid), t.toLetters)),
    namesHtml(texts, voters),
  ])
}

/** Returns the voters whose e-mails wait again after a failure that is not the fault of their addresses. */
function listHeldUp(mails: OpenMailing): readonly MailRecipient[] {
  return votersWith(mails, 'waiting').filter((one) => reasonFor(mails, one) !== undefined)
}

/** Says which e-mails wait again, and why. A fault of the sender goes first, because it needs action. */
function drawHeldUp(mails: OpenMailing): Html | undefined {
  const { texts } = mails
  const t = texts.mail
  const reason = (one: MailRecipient): string => reasonFor(mails, one)!
  const waiting = listHeldUp(mails)
  const blocked = waiting.filter((one) => classifyReply(reason(one), 'message').cause === 'sender')
  const [voters, text] = blocked.length > 0 ? [blocked, t.blocked] : [waiting, t.later]
  if (voters[0] === undefined) return undefined
  return stack([
    panel(text({ count: voters.length, reason: reason(voters[0]) }), { dir: 'auto' }),
    details(t.whoWaits, [namesHtml(texts, waiting, (one) => `${one.address}: ${reason(one)}`)]),
  ])
}

/** Handles the buttons of {@link drawOutcomes}. Returns the form's errors, if it has any. */
export async function takeOutcome(mails: OpenMailing, form: SubmittedForm): Promise<FieldErrors | undefined> {
  const { mailing, book } = mails
  const noteAll = async (from: MailState['what'], what: 'handed' | 'waiting'): Promise<undefined> => {
    for (const { voter } of votersWith(mails, from)) await book.note({ what, mailing, voter })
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
      return noteReturned(mails, form.exact('returned'))
    default:
      return undefined
  }
}

/** Marks the voters whose addresses are to blame for returned e-mails. The other e-mails wait again. */
async function noteReturned(mails: OpenMailing, text: string): Promise<FieldErrors | undefined> {
  const {
    server,
    settings,
    mailing,
    book,
    texts: { mail: t },
  } = mails
  const quoted = [server.from, server.replyTo, ...Object.values(settings.texts[mailing] ?? {})].join('\n')
  const failed = findFailedAddresses(text, quoted)
  const innocent = findInnocentAddresses(text, quoted)

  // The clerk can also give up an e-mail that is held up again and again.
  const tried = [...votersWith(mails, 'handed'), ...listHeldUp(mails)].map(({ voter, address = '' }) => ({
    voter,
    key: addressKey(address),
  }))
  const returned = tried.filter(({ key }) => failed.has(key) || innocent.has(key))

  for (const { voter, key } of returned) {
    const reason = innocent.get(key)
    await book.note({
      what: reason === undefined ? 'returned' : 'waiting',
      mailing,
      voter,
      reason,
    } as NewMailEntry)
  }

  if (returned.length > 0) return undefined
  const named = extractAddresses(text)
  return { returned: tried.some(({ key }) => named.has(key)) ? t.noneFailed : t.noneFound }
}
