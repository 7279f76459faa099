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
import { listMailFaults, type MailText, type RiskyMailing } from '../../../office/mail/text.ts'
import { votersLanguage } from '../../languages.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { isForSome, isInTime, isReady, needsWarning } from '../../model/mail.ts'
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
import {
  contentOf,
  loadOpenMailing,
  mailingForm,
  notYetText,
  type OpenMailing,
  obstacleText,
  serverFirst,
} from './parts.ts'
import { missingSecret, secretFrom, secretPrompt } from './secret.ts'
import { drawProgress, startSending, steerMailing } from './sending.ts'

export const mailingPage: DeskPage = electionPage({
  path: 'mailing',
  show: async (request, election) => {
    const mails = await loadOpenMailing(request, election, request.query.mailing ?? '')
    return mails ? (drawProgress(mails) ?? drawMailing(mails)) : unknownElection(request)
  },
  submit,
})

async function drawMailing(
  mails: OpenMailing,
  errors: FieldErrors = {},
  form?: SubmittedForm,
): Promise<DeskScreen> {
  const { request, texts, election, mailing } = mails
  const t = texts.mail
  const common = {
    title: t.mailings[mailing],
    back: [linkTo('mail', election.uuid), texts.elections.tasks.mail] as const,
    errors,
  }
  if (mails.obstacle === undefined && needsWarning(mails))
    return {
      ...common,
      body: [
        drawMessage(texts, say.mail.warnings[mailing as RiskyMailing]),
        mailingForm(
          mails,
          actions(
            button(t.agree[mailing as RiskyMailing], 'agree'),
            linkButton(common.back[0], texts.back, 'secondary'),
          ),
        ),
      ],
    }

  return {
    ...common,
    body: [
      workReport(request, mails.pageUrl),
      drawOutdatedList(texts, election),
      mailing === 'cast' && paragraph(t.cast.complaints),
      drawOutcomes(mails, errors, form),
      mailing === 'codes' && drawLetterless(mails),
      await drawNextStep(mails, errors, form),
    ],
  }
}

/** Draws the next step towards sending: setting up the server, writing the text, or checking an example. */
async function drawNextStep(mails: OpenMailing, errors: FieldErrors, form?: SubmittedForm): Promise<Html> {
  const { texts, mailing, recipients, log, server, settings } = mails
  const t = texts.mail
  // The e-mails of the voters that a mailing skips stay in the state `waiting`. Once the mailing is done, no
  // longer count these voters as waiting.
  const isOver = isForSome(mailing) && log.isDone(mailing)
  const waiting = isOver ? [] : waitingAmong(recipients, mailing, log)

  const obstacle =
    obstacleText(texts, mails) ??
    (isInTime(mails, mailing) ? undefined : (notYetText(texts, mails, mailing) ?? t.isOver))
  if (obstacle !== undefined || waiting.length === 0) return paragraph(obstacle ?? t.nobodyWaits)
  if (!server.isTested) return serverFirst(mails)

  const isWrong = form?.does === 'text'
  return settings.texts[mailing] === undefined || isWrong
    ? drawEditor(mails, errors, form)
    : drawExample(mails, errors, waiting)
}

async function drawEditor(mails: OpenMailing, errors: FieldErrors, form?: SubmittedForm): Promise<Html> {
  const { request, texts, election, mailing, page, settings } = mails
  const t = texts.mail
  const ready = await loadMailText(contentOf(mails))
  const typed = (name: keyof MailText): string =>
    form?.names.includes(name) ? form.exact(name) : ready[name]
  const isUnchanged = settings.texts[mailing] === undefined
  const isSilent = page === '' && isUnchanged && mailing !== 'cast'
  const tag = votersLanguage(request, election.progress.letters)
  const query = { election: election.uuid, mailing }

  return stack([
    isUnchanged && textLanguageForm(texts, { tag }, { page: 'mailing', id: 'text', query, isLetter: true }),
    isSilent && panel(withLink(t.noPage, linkTo('letters', election.uuid), t.toLetters)),
    mailingForm(mails, [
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
async function loadSeenVersion(mails: OpenMailing): Promise<string> {
  return versionOf([await loadMailText(contentOf(mails)), mails.server])
}

async function drawExample(
  mails: OpenMailing,
  errors: FieldErrors,
  waiting: readonly MailRecipient[],
): Promise<Html> {
  const { request, texts, election, mailing, server } = mails
  const view = await viewMailing({
    content: contentOf(mails),
    server,
    specimen: { ...waiting[0]!, papers: election.members.map(({ title }) => title) },
    count: waiting.length,
    isCountExact: !isForSome(mailing),
  })
  const locale = await loadViewLocale(texts)
  const [title = '', ...example] = wordParts(view.parts, locale)

  return stack([
    drawParts([title]),
    sheet(drawParts(example)),
    details(texts.mail.changeText, [
      await drawEditor(mails, errors),
      mailingForm(mails, button(texts.resetText, 'reset', 'plain')),
    ]),
    drawParts(wordParts(view.details, locale)),
    mailingForm(mails, [
      hidden('seen', await loadSeenVersion(mails)),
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
  const mails = await loadOpenMailing(request, election, form.text('mailing'))
  if (mails === undefined) return unknownElection(request)

  const { work } = request
  const { pageUrl } = mails
  const { does } = form
  // While e-mails are being sent, the page only offers "pause" and "try-now". Any other form comes from an
  // outdated page, so ignore it.
  if (does === 'pause' || does === 'try-now')
    steerMailing(work, pageUrl, does === 'pause' ? 'pause' : 'retry')
  else if (!work.isRunningAt(pageUrl)) {
    const errors = await takeForm(mails, form)
    if (errors) return drawMailing(mails, errors, does === 'send' ? undefined : form)
  }
  return { goTo: pageUrl }
}

/** Returns the errors of a form, if it has any. */
async function takeForm(mails: OpenMailing, form: SubmittedForm): Promise<FieldErrors | undefined> {
  const { request, texts, election, mailing, settings, server } = mails
  const file = mailFile(election.folder)
  switch (form.does) {
    case 'agree':
      await file.change((before) => ({ ...before, agreed: unique([...before.agreed, mailing]) }))
      return
    case 'reset':
      await file.change(({ texts: { [mailing]: _, ...texts }, ...before }) => ({ ...before, texts }))
      return
    case 'text': {
      const text = { subject: form.text('subject'), text: `${form.text('text')}\n` }
      const faults = listMailFaults(mailing, text, election.name)
      if (faults.length > 0)
        return Object.fromEntries(faults.map(([name, words]) => [name, translate(words, texts.tag)]))
      if (isOutdated(form, settings.texts[mailing] ?? null, text)) return { '': texts.changedElsewhere }
      await file.change((before) => ({ ...before, texts: { ...before.texts, [mailing]: text } }))
      return
    }
    case 'send': {
      if (!isReady(mails)) return
      if (form.text('seen') !== (await loadSeenVersion(mails))) return { '': texts.mail.changedElsewhere }
      const password = await secretFrom(request, server, form)
      return password === undefined ? missingSecret(request, server) : startSending(mails, password)
    }
    default:
      return takeOutcome(mails, form)
  }
}
