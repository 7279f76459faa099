/** One mailing: a warning if it needs one, its text, an example, sending, and what became of the e-mails. */

import { foreign, type Html, html } from '../../office/html.ts'
import type { Recipient } from '../../office/mail/recipients.ts'
import { waitingAmong } from '../../office/mail/send.ts'
import { faultsOf, type Mailing, type MailText } from '../../office/mail/text.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import { versionOf } from '../folder/json-file.ts'
import { type Form, isOutdated } from '../forms.ts'
import { textLanguageForm } from '../frame/language.ts'
import { actions, button, facts, field, form, hidden } from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { votersTexts } from '../languages.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { decide, needLetters, outcomes } from './outcomes.ts'
import { hiddenFields, passwordField, serverFirst } from './parts.ts'
import { LEFT_TO_RIGHT_MARK, pause, placeOf, progressScreen, startSending, writerOf } from './sending.ts'
import { knownPassword, mailFile, rememberPassword } from './store.ts'
import {
  isEarly,
  isInTime,
  isReady,
  type MailRoom,
  mailingOf,
  needsWarning,
  obstacleText,
  textOf,
  visitMail,
} from './view.ts'

export const mailingPage: Page = {
  path: 'mailing',
  show: async (visit) => {
    const { election = '', mailing: name = '' } = visit.query
    const [room, mailing] = [await visitMail(visit, election), mailingOf(name)]
    if (room === undefined || mailing === undefined) return unknownElection(visit)
    return progressScreen(visit, room, mailing) ?? screenOf(visit, room, mailing)
  },
  take,
}

async function screenOf(
  visit: Visit,
  room: MailRoom,
  mailing: Mailing,
  mistakes: Mistakes = {},
  sent?: Form,
): Promise<Screen> {
  const { texts } = visit
  const { election } = room
  const t = texts.mail
  const common = {
    title: t.mailings[mailing].name,
    back: [linkTo('mail', { election: election.uuid }), t.title] as const,
    mistakes,
  }
  if (room.obstacle === undefined && needsWarning(room, mailing))
    return {
      ...common,
      body: html`<p class="nag">${t.warnings[mailing]}</p>
${form('mailing', html`${hiddenFields(room, mailing)}${actions(button(t.agree[mailing], 'agree'), html`<a class="button secondary" href="${common.back[0]}">${texts.back}</a>`)}`)}`,
    }
  return {
    ...common,
    body: html`${workReport(visit, placeOf(room, mailing))}${outcomes(visit, room, mailing, mistakes, sent)}${mailing === 'codes' ? needLetters(visit, room) : undefined}
${await nextStep(visit, room, mailing, mistakes, sent)}`,
  }
}

/** The way to the next e-mails: the server, the text, an example. */
async function nextStep(
  visit: Visit,
  room: MailRoom,
  mailing: Mailing,
  mistakes: Mistakes,
  sent?: Form,
): Promise<Html> {
  const t = visit.texts.mail
  const { recipients, record, server, settings } = room
  // Only the pass itself finds out who has not voted.
  const isOver = mailing === 'absent' && record.isDone(mailing)
  const waiting = isOver ? [] : waitingAmong(recipients, mailing, record)
  const [first] = waiting
  const hindrance =
    obstacleText(visit, room) ??
    (isInTime(room, mailing) ? undefined : isEarly(room) ? t.notYet : t.isOver) ??
    (first === undefined ? t.nobodyWaits : undefined)
  if (hindrance !== undefined || first === undefined) return html`<p class="panel">${hindrance}</p>`
  if (!server.isTested) return serverFirst(visit.texts, room)
  const isWrong = sent?.text('does') === 'text'
  return settings.texts[mailing] === undefined || isWrong
    ? writing(visit, room, mailing, mistakes, sent)
    : example(visit, room, { mailing, first, count: waiting.length, mistakes })
}

async function writing(
  visit: Visit,
  room: MailRoom,
  mailing: Mailing,
  mistakes: Mistakes,
  sent?: Form,
): Promise<Html> {
  const t = visit.texts.mail
  const ready = await textOf(visit, room, mailing)
  const typed = (name: keyof MailText): string =>
    sent?.names.includes(name) ? sent.exact(name) : ready[name]
  const { election, page, settings } = room
  const isUnchanged = settings.texts[mailing] === undefined
  const isSilent = page === '' && isUnchanged
  const own = await votersTexts(visit, election.journal.letters)
  const query = { election: election.uuid, mailing }
  return html`${isUnchanged ? textLanguageForm(visit.texts, own, { page: 'mailing', id: 'text', query }) : undefined}
${isSilent ? html`<p class="panel">${t.noPage} <a href="${linkTo('letters', { election: election.uuid })}">${t.toLetters}</a></p>` : undefined}
${form(
  'mailing',
  html`${hiddenFields(room, mailing)}${hidden('before', versionOf(settings.texts[mailing] ?? null))}
${field({ name: 'subject', label: t.subject, value: typed('subject') }, mistakes)}
${field({ name: 'text', label: t.text, hint: mailing === 'codes' ? t.codeHint : t.textHint, value: typed('text'), lines: 20 }, mistakes)}
${actions(button(t.toSpecimen, 'text'))}`,
)}`
}

/** Names what the clerk has seen, so that nothing else is sent. */
async function seenIn(visit: Visit, room: MailRoom, mailing: Mailing): Promise<string> {
  return versionOf([await textOf(visit, room, mailing), room.server])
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
  room: MailRoom,
  { mailing, first, count, mistakes }: Example,
): Promise<Html> {
  const { texts, folder } = visit
  const { server } = room
  const t = texts.mail
  const write = await writerOf(room, mailing, await textOf(visit, room, mailing))
  const mail = await write(first)
  const isAsked = server.user !== '' && knownPassword(folder) === undefined
  return html`<h2>${t.specimen({ name: first.name })}</h2>
<div class="sheet">${facts([
    [t.from, html`${foreign(server.name)} <bdi>${server.from}</bdi>`],
    [t.to, html`<bdi>${first.address}</bdi>`],
    [t.subject, foreign(mail.subject)],
  ])}<p class="lines" dir="auto">${mail.text.replaceAll(LEFT_TO_RIGHT_MARK, '')}</p></div>
<details><summary>${t.changeText}</summary>${await writing(visit, room, mailing, mistakes)}
${form('mailing', html`${hiddenFields(room, mailing)}${button(t.resetText, 'reset', 'plain')}`)}</details>
<p>${t.sendStory({ minutes: Math.max(1, Math.ceil(count / server.pace)) })}</p>
${form(
  'mailing',
  html`${hiddenFields(room, mailing)}${hidden('seen', await seenIn(visit, room, mailing))}
${isAsked ? passwordField(texts, false, mistakes) : undefined}
${actions(button(mailing === 'absent' ? t.sendAbsent : t.send({ count, mailing }), 'send'))}`,
)}`
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { work } = visit
  const [room, mailing] = [await visitMail(visit, sent.text('election')), mailingOf(sent.text('mailing'))]
  if (room === undefined || mailing === undefined) return unknownElection(visit)
  const file = mailFile(room.election.folder)
  const place = placeOf(room, mailing)
  const goOn = { goTo: place }
  const does = sent.text('does')
  // What a page showed before the work began is not true any more.
  if (work.at(place)?.state === 'running' && does !== 'pause') return goOn
  switch (does) {
    case 'agree':
      await file.change((before) => ({ ...before, agreed: [...new Set([...before.agreed, mailing])] }))
      return goOn
    case 'reset':
      await file.change(({ texts: { [mailing]: _, ...texts }, ...before }) => ({ ...before, texts }))
      return goOn
    case 'text': {
      const text = { subject: sent.text('subject'), text: `${sent.text('text')}\n` }
      const mistakes = Object.entries(faultsOf(mailing, text, room.election.name)).map(
        ([name, fault]) => [name, visit.texts.mail.faults[fault]] as const,
      )
      if (mistakes.length > 0) return screenOf(visit, room, mailing, Object.fromEntries(mistakes), sent)
      if (isOutdated(sent, room.settings.texts[mailing] ?? null, text))
        return screenOf(visit, room, mailing, { '': visit.texts.changedElsewhere }, sent)
      await file.change((before) => ({ ...before, texts: { ...before.texts, [mailing]: text } }))
      return goOn
    }
    case 'pause':
      pause(work, place)
      return goOn
    case 'send':
      return send(visit, room, mailing, sent)
    default: {
      const mistakes = await decide(visit, room, mailing, sent)
      return mistakes === undefined ? goOn : screenOf(visit, room, mailing, mistakes, sent)
    }
  }
}

async function send(visit: Visit, room: MailRoom, mailing: Mailing, sent: Form): Promise<Answer> {
  const { texts, folder } = visit
  if (!isReady(room, mailing)) return { goTo: placeOf(room, mailing) }
  if (sent.text('seen') !== (await seenIn(visit, room, mailing)))
    return screenOf(visit, room, mailing, { '': texts.mail.changedElsewhere })
  const password = passwordFrom(visit, room, sent)
  if (password === undefined)
    return screenOf(visit, room, mailing, { password: texts.mailServer.faults.password })
  if (password !== '') rememberPassword(folder, password)
  await startSending(visit, room, { mailing, password })
  return { goTo: placeOf(room, mailing) }
}

/** The password in a form, or the one that the desk knows. Undefined if one is needed and missing. */
export function passwordFrom({ folder }: Visit, { server }: MailRoom, sent: Form): string | undefined {
  const password = sent.exact('password') || (knownPassword(folder) ?? '')
  return server.user !== '' && password === '' ? undefined : password
}
