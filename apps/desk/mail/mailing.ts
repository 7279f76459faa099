/**
 * The page for one mailing. Here the clerk edits the text, checks a sample e-mail, sends the e-mails, and
 * sees which of them failed. If the mailing is risky, the clerk must first accept a warning.
 */

import { foreign, type Html, html } from '../../office/html.ts'
import type { Recipient } from '../../office/mail/recipients.ts'
import { waitingAmong } from '../../office/mail/send.ts'
import { faultsOf, type Mailing, type MailText } from '../../office/mail/text.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { versionOf } from '../folder/json-file.ts'
import { type Form, isOutdated } from '../forms.ts'
import {
  actions,
  details,
  facts,
  heading,
  linkButton,
  panel,
  paragraph,
  reminder,
  sheet,
  stack,
  withLink,
} from '../frame/components.ts'
import { button, field, hidden } from '../frame/fields.ts'
import { finalNote } from '../frame/final.ts'
import { textLanguageForm } from '../frame/language.ts'
import { seenField, wasSeen } from '../frame/seen.ts'
import { workReport } from '../frame/working.ts'
import { votersTexts } from '../languages.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { TRIAL_CODE } from '../trial/draft.ts'
import { outdatedListHtml } from '../voters/outdated-list.ts'
import { decide, needLetters, outcomes } from './outcomes.ts'
import { mailingForm, serverFirst } from './parts.ts'
import { askForSecret, missingSecret, rememberSecret, secretFrom } from './secret.ts'
import {
  LEFT_TO_RIGHT_MARK,
  pause,
  placeOf,
  progressScreen,
  startSending,
  tryNow,
  writerOf,
} from './sending.ts'
import { mailFile } from './store.ts'
import {
  isEarly,
  isInTime,
  isReady,
  type MailVisit,
  mailingOf,
  needsWarning,
  obstacleText,
  sentTextOf,
  textOf,
  visitMail,
} from './view.ts'

export const mailingPage: Page = electionPage({
  path: 'mailing',
  show: async (visit, election) => {
    const mailing = mailingOf(election, visit.query.mailing ?? '')
    if (mailing === undefined) return unknownElection(visit)
    const mails = await visitMail(visit, election)
    return progressScreen(visit, mails, mailing) ?? screenOf(visit, mails, mailing)
  },
  take,
})

async function screenOf(
  visit: Visit,
  mails: MailVisit,
  mailing: Mailing,
  mistakes: Mistakes = {},
  sent?: Form,
): Promise<Screen> {
  const { texts } = visit
  const { election } = mails
  const t = texts.mail
  const common = {
    title: t.mailings[mailing].name,
    back: [linkTo('mail', { election: election.uuid }), t.title] as const,
    mistakes,
  }
  if (mails.obstacle === undefined && needsWarning(mails, mailing))
    return {
      ...common,
      body: [
        reminder(t.warnings[mailing]),
        mailingForm(mails, mailing, [
          actions(button(t.agree[mailing], 'agree'), linkButton(common.back[0], texts.back, 'secondary')),
        ]),
      ],
    }
  return {
    ...common,
    body: [
      workReport(visit, placeOf(mails, mailing)),
      outdatedListHtml(texts, election),
      outcomes(visit, mails, mailing, mistakes, sent),
      mailing === 'codes' && needLetters(visit, mails),
      await nextStep(visit, mails, mailing, mistakes, sent),
    ],
  }
}

/** Draws the next step towards sending: setting up the server, writing the text, or checking an example. */
async function nextStep(
  visit: Visit,
  mails: MailVisit,
  mailing: Mailing,
  mistakes: Mistakes,
  sent?: Form,
): Promise<Html> {
  const t = visit.texts.mail
  const { recipients, record, server, settings } = mails
  // The `absent` reminder skips voters who have already voted, so their e-mails stay in the state `waiting`.
  // Once the mailing is done, no longer count these voters as waiting.
  const isOver = mailing === 'absent' && record.isDone(mailing)
  const waiting = isOver ? [] : waitingAmong(recipients, mailing, record)
  const [first] = waiting
  const obstacle =
    obstacleText(visit, mails) ??
    (isInTime(mails, mailing) ? undefined : isEarly(mails) ? t.notYet : t.isOver) ??
    (first === undefined ? t.nobodyWaits : undefined)
  if (obstacle !== undefined || first === undefined) return panel(obstacle)
  if (!server.isTested) return serverFirst(visit.texts, mails)
  const isWrong = sent?.text('does') === 'text'
  return settings.texts[mailing] === undefined || isWrong
    ? writing(visit, mails, mailing, mistakes, sent)
    : example(visit, mails, { mailing, first, count: waiting.length, mistakes })
}

async function writing(
  visit: Visit,
  mails: MailVisit,
  mailing: Mailing,
  mistakes: Mistakes,
  sent?: Form,
): Promise<Html> {
  const t = visit.texts.mail
  const ready = await textOf(visit, mails, mailing)
  const typed = (name: keyof MailText): string =>
    sent?.names.includes(name) ? sent.exact(name) : ready[name]
  const { election, page, settings } = mails
  const isUnchanged = settings.texts[mailing] === undefined
  const isSilent = page === '' && isUnchanged
  const own = await votersTexts(visit, election.journal.letters)
  const query = { election: election.uuid, mailing }
  return stack([
    isUnchanged && textLanguageForm(visit.texts, own, { page: 'mailing', id: 'text', query }),
    isSilent && panel(withLink(t.noPage, linkTo('letters', { election: election.uuid }), t.toLetters)),
    mailingForm(mails, mailing, [
      hidden('before', versionOf(settings.texts[mailing] ?? null)),
      field({ name: 'subject', label: t.subject, value: typed('subject') }, mistakes),
      field(
        {
          name: 'text',
          label: t.text,
          hint: mailing === 'codes' ? t.codeHint : t.textHint,
          value: typed('text'),
          lines: 20,
        },
        mistakes,
      ),
      actions(button(t.toSpecimen, 'text')),
    ]),
  ])
}

/** Returns the e-mail's text and the mail server's settings, which the clerk approves with the example. */
async function seenIn(visit: Visit, mails: MailVisit, mailing: Mailing): Promise<unknown> {
  return [await textOf(visit, mails, mailing), mails.server]
}

interface Example {
  readonly mailing: Mailing
  /** The first voter who gets the mailing. */
  readonly first: Recipient
  readonly count: number
  readonly mistakes: Mistakes
}

async function example(
  visit: Visit,
  mails: MailVisit,
  { mailing, first, count, mistakes }: Example,
): Promise<Html> {
  const { texts } = visit
  const { server } = mails
  const t = texts.mail
  const write = await writerOf(mails, mailing, await sentTextOf(visit, mails, mailing), TRIAL_CODE)
  const mail = await write(first)
  return stack([
    heading(t.specimen({ name: first.name })),
    sheet([
      facts([
        [t.from, html`${foreign(server.name)} <bdi>${server.from}</bdi>`],
        [t.to, html`<bdi>${first.address}</bdi>`],
        [t.subject, foreign(mail.subject)],
      ]),
      paragraph(mail.text.replaceAll(LEFT_TO_RIGHT_MARK, ''), { class: 'lines', dir: 'auto' }),
    ]),
    mailing === 'codes' && paragraph(texts.letters.falseCode),
    details(t.changeText, [
      await writing(visit, mails, mailing, mistakes),
      mailingForm(mails, mailing, [button(t.resetText, 'reset', 'plain')]),
    ]),
    finalNote(texts, 'now', t.sendStory({ minutes: Math.max(1, Math.ceil(count / server.pace)) })),
    mailingForm(mails, mailing, [
      seenField(await seenIn(visit, mails, mailing)),
      askForSecret(visit, server, mistakes),
      actions(button(mailing === 'absent' ? t.sendAbsent : t.send({ count, mailing }), 'send')),
    ]),
  ])
}

async function take(visit: Visit, election: ElectionVisit, sent: Form): Promise<Answer> {
  const { work } = visit
  const mailing = mailingOf(election, sent.text('mailing'))
  if (mailing === undefined) return unknownElection(visit)
  const mails = await visitMail(visit, election)
  const file = mailFile(mails.election.folder)
  const place = placeOf(mails, mailing)
  const goOn = { goTo: place }
  const does = sent.text('does')
  // While e-mails are being sent, the page only offers "pause" and "try-now". Any other form comes from an
  // outdated page, so ignore it.
  if (work.at(place)?.state === 'running' && does !== 'pause' && does !== 'try-now') return goOn
  switch (does) {
    case 'agree':
      await file.change((before) => ({ ...before, agreed: [...new Set([...before.agreed, mailing])] }))
      return goOn
    case 'reset':
      await file.change(({ texts: { [mailing]: _, ...texts }, ...before }) => ({ ...before, texts }))
      return goOn
    case 'text': {
      const text = { subject: sent.text('subject'), text: `${sent.text('text')}\n` }
      const mistakes = Object.entries(faultsOf(mailing, text, mails.election.name)).map(
        ([name, fault]) => [name, visit.texts.mail.faults[fault]] as const,
      )
      if (mistakes.length > 0) return screenOf(visit, mails, mailing, Object.fromEntries(mistakes), sent)
      if (isOutdated(sent, mails.settings.texts[mailing] ?? null, text))
        return screenOf(visit, mails, mailing, { '': visit.texts.changedElsewhere }, sent)
      await file.change((before) => ({ ...before, texts: { ...before.texts, [mailing]: text } }))
      return goOn
    }
    case 'pause':
      pause(work, place)
      return goOn
    case 'try-now':
      tryNow(work, place)
      return goOn
    case 'send':
      return send(visit, mails, mailing, sent)
    default: {
      const mistakes = await decide(visit, mails, mailing, sent)
      return mistakes === undefined ? goOn : screenOf(visit, mails, mailing, mistakes, sent)
    }
  }
}

async function send(visit: Visit, mails: MailVisit, mailing: Mailing, sent: Form): Promise<Answer> {
  const { texts, folder } = visit
  if (!isReady(mails, mailing)) return { goTo: placeOf(mails, mailing) }
  if (!wasSeen(sent, await seenIn(visit, mails, mailing)))
    return screenOf(visit, mails, mailing, { '': texts.mail.changedElsewhere })
  const password = await secretFrom(visit, mails.server, sent)
  if (password === undefined) return screenOf(visit, mails, mailing, missingSecret(visit, mails.server))
  rememberSecret(folder, mails.server, password)
  await startSending(visit, mails, { mailing, password })
  return { goTo: placeOf(mails, mailing) }
}
