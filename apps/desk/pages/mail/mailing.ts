/**
 * The page for one mailing. Here the clerk edits the text, checks a sample e-mail, sends the e-mails, and
 * sees which of them failed. If the mailing is risky, the clerk must first accept a warning.
 */

import { unique } from '../../../../core/base/lists.ts'
import { wordParts } from '../../../office/acts/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { loadMailText } from '../../../office/mail/compose.ts'
import { viewMailing } from '../../../office/mail/preview.ts'
import type { MailRecipient } from '../../../office/mail/recipients.ts'
import { waitingAmong } from '../../../office/mail/send.ts'
import { listMailFaults, type Mailing, type MailText } from '../../../office/mail/text.ts'
import { votersLanguage } from '../../languages.ts'
import type { DeskElection } from '../../model/load-election.ts'
import {
  type ElectionMail,
  isForSome,
  isInTime,
  isReady,
  loadMail,
  mailingOf,
  needsWarning,
} from '../../model/mail.ts'
import { versionOf } from '../../store/json-file.ts'
import { mailFile } from '../../store/mail.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import { isOutdated, type SubmittedForm } from '../forms.ts'
import {
  actions,
  details,
  linkButton,
  panel,
  paragraph,
  sheet,
  stack,
  withLink,
} from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { button, field, hidden, PROPOSED } from '../frame/fields.ts'
import { textLanguageForm } from '../frame/language.ts'
import { translate } from '../frame/message.ts'
import { submitRow } from '../frame/patterns.ts'
import { drawParts, loadViewLocale } from '../frame/view.ts'
import { workReport } from '../frame/working.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { namedField } from '../parts.ts'
import { drawOutdatedList } from '../voters/outdated-list.ts'
import { drawLetterless, drawOutcomes, takeOutcome } from './outcomes.ts'
import { contentOf, type MailingView, mailingForm, notYetText, obstacleText, serverFirst } from './parts.ts'
import { missingSecret, rememberSecret, secretFrom, secretPrompt } from './secret.ts'
import { drawProgress, mailingUrl, startSending, steerMailing } from './sending.ts'

export const mailingPage: DeskPage = electionPage({
  path: 'mailing',
  show: async (request, election) => {
    const mailing = mailingOf(election, request.query.mailing ?? '')
    if (mailing === undefined) return unknownElection(request)
    const mails = await loadMail(request, election)
    return drawProgress(request, mails, mailing) ?? drawMailing(request, mails, mailing)
  },
  submit,
})

async function drawMailing(
  request: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.mail
  const common = {
    title: t.mailings[mailing],
    back: [linkTo('mail', mails.election.uuid), texts.elections.tasks.mail] as const,
    errors,
  }
  if (mails.obstacle === undefined && needsWarning(mails, mailing))
    return {
      ...common,
      body: [
        drawMessage(texts, say.mail.warnings[mailing]),
        mailingForm(mails, mailing, [
          actions(button(t.agree[mailing], 'agree'), linkButton(common.back[0], texts.back, 'secondary')),
        ]),
      ],
    }

  return {
    ...common,
    body: [
      workReport(request, mailingUrl(mails, mailing)),
      drawOutdatedList(texts, mails.election),
      mailing === 'cast' && paragraph(t.cast.complaints),
      drawOutcomes(request, { mails, mailing, errors, form }),
      mailing === 'codes' && drawLetterless(request, mails),
      await drawNextStep(request, { mails, mailing, errors, form }),
    ],
  }
}

/** Draws the next step towards sending: setting up the server, writing the text, or checking an example. */
async function drawNextStep(request: DeskPageRequest, view: MailingView): Promise<Html> {
  const { mails, mailing, form } = view
  const t = request.texts.mail
  const { recipients, log, server, settings } = mails
  // The e-mails of the voters that a mailing skips stay in the state `waiting`. Once the mailing is done, no
  // longer count these voters as waiting.
  const isOver = isForSome(mailing) && log.isDone(mailing)
  const waiting = isOver ? [] : waitingAmong(recipients, mailing, log)
  const [first] = waiting

  const obstacle =
    obstacleText(request, mails) ??
    (isInTime(mails, mailing) ? undefined : (notYetText(request, mails, mailing) ?? t.isOver)) ??
    (first === undefined ? t.nobodyWaits : undefined)
  if (obstacle !== undefined || first === undefined) return paragraph(obstacle)
  if (!server.isTested) return serverFirst(request.texts, mails)

  const isWrong = form?.does === 'text'
  return settings.texts[mailing] === undefined || isWrong
    ? drawEditor(request, view)
    : drawExample(request, view, first, waiting.length)
}

async function drawEditor(
  request: DeskPageRequest,
  { mails, mailing, errors, form }: MailingView,
): Promise<Html> {
  const t = request.texts.mail
  const ready = await loadMailText(contentOf(request, mails, mailing))
  const typed = (name: keyof MailText): string =>
    form?.names.includes(name) ? form.exact(name) : ready[name]
  const { election, page, settings } = mails
  const isUnchanged = settings.texts[mailing] === undefined
  const isSilent = page === '' && isUnchanged && mailing !== 'cast'
  const tag = votersLanguage(request, election.progress.letters)
  const query = { election: election.uuid, mailing }

  return stack([
    isUnchanged &&
      textLanguageForm(request.texts, { tag }, { page: 'mailing', id: 'text', query, isLetter: true }),
    isSilent && panel(withLink(t.noPage, linkTo('letters', election.uuid), t.toLetters)),
    mailingForm(mails, mailing, [
      hidden('before', versionOf(settings.texts[mailing] ?? null)),
      namedField(t, 'subject', typed('subject'), errors, PROPOSED),
      field(
        {
          name: 'text',
          label: t.text,
          hint: mailing === 'codes' ? t.codeHint : mailing === 'cast' ? t.cast.hint : t.textHint,
          value: typed('text'),
          lines: 20,
          ...PROPOSED,
        },
        errors,
      ),
      submitRow(t.toSpecimen, 'text'),
    ]),
  ])
}

/** Returns the version of the e-mail's text and the mail server's settings, which the clerk approves with the example. */
async function loadSeenVersion(
  request: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
): Promise<string> {
  return versionOf([await loadMailText(contentOf(request, mails, mailing)), mails.server])
}

async function drawExample(
  request: DeskPageRequest,
  { mails, mailing, errors }: MailingView,
  first: MailRecipient,
  count: number,
): Promise<Html> {
  const { texts } = request
  const { server } = mails
  const specimen = { ...first, papers: mails.election.members.map(({ title }) => title) }
  const content = contentOf(request, mails, mailing)
  const view = await viewMailing({ content, server, specimen, count, isCountExact: !isForSome(mailing) })
  const locale = await loadViewLocale(texts)
  const [title = '', ...example] = wordParts(view.parts, locale)

  return stack([
    drawParts([title]),
    sheet(drawParts(example)),
    details(texts.mail.changeText, [
      await drawEditor(request, { mails, mailing, errors }),
      mailingForm(mails, mailing, [button(texts.resetText, 'reset', 'plain')]),
    ]),
    drawParts(wordParts(view.details, locale)),
    mailingForm(mails, mailing, [
      hidden('seen', await loadSeenVersion(request, mails, mailing)),
      secretPrompt(request, server, errors),
      submitRow(`${wordParts(view.title, locale)}`, 'send'),
    ]),
  ])
}

async function submit(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const { work } = request
  const mailing = mailingOf(election, form.text('mailing'))
  if (mailing === undefined) return unknownElection(request)

  const mails = await loadMail(request, election)
  const file = mailFile(election.folder)
  const pageUrl = mailingUrl(mails, mailing)
  const goOn = { goTo: pageUrl }
  const does = form.does
  // While e-mails are being sent, the page only offers "pause" and "try-now". Any other form comes from an
  // outdated page, so ignore it.
  if (work.isRunningAt(pageUrl) && does !== 'pause' && does !== 'try-now') return goOn

  switch (does) {
    case 'agree':
      await file.change((before) => ({ ...before, agreed: unique([...before.agreed, mailing]) }))
      return goOn
    case 'reset':
      await file.change(({ texts: { [mailing]: _, ...texts }, ...before }) => ({ ...before, texts }))
      return goOn
    case 'text': {
      const text = { subject: form.text('subject'), text: `${form.text('text')}\n` }
      const errors = listMailFaults(mailing, text, mails.election.name).map(
        ([name, words]) => [name, translate(words, request.texts.tag)] as const,
      )
      if (errors.length > 0) return drawMailing(request, mails, mailing, Object.fromEntries(errors), form)
      if (isOutdated(form, mails.settings.texts[mailing] ?? null, text))
        return drawMailing(request, mails, mailing, { '': request.texts.changedElsewhere }, form)
      await file.change((before) => ({ ...before, texts: { ...before.texts, [mailing]: text } }))
      return goOn
    }
    case 'pause':
    case 'try-now':
      steerMailing(work, pageUrl, does === 'pause' ? 'pause' : 'retry')
      return goOn
    case 'send':
      return send(request, mails, mailing, form)
    default: {
      const errors = await takeOutcome(request, mails, mailing, form)
      return errors === undefined ? goOn : drawMailing(request, mails, mailing, errors, form)
    }
  }
}

async function send(
  request: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
  form: SubmittedForm,
): Promise<PageResponse> {
  if (!isReady(mails, mailing)) return { goTo: mailingUrl(mails, mailing) }
  if (form.text('seen') !== (await loadSeenVersion(request, mails, mailing)))
    return drawMailing(request, mails, mailing, { '': request.texts.mail.changedElsewhere })

  const password = await secretFrom(request, mails.server, form)
  if (password === undefined)
    return drawMailing(request, mails, mailing, missingSecret(request, mails.server))
  rememberSecret(request.folder, mails.server, password)
  await startSending(request, mails, { mailing, password })
  return { goTo: mailingUrl(mails, mailing) }
}
