/** Sends mailings while pages show how far they are. */
import { letterLink } from '../../../client/index.ts'
import { html } from '../../office/html.ts'
import { Codes, type Recipient, registerIn } from '../../office/mail/recipients.ts'
import { sendMailing } from '../../office/mail/send.ts'
import { type Mailing, type MailText, writeMail } from '../../office/mail/text.ts'
import { readParticipation } from '../../office/voters/participation.ts'
import { button, form, hidden } from '../frame/parts.ts'
import { linkTo, type Screen, type Visit } from '../page.ts'
import type { Work } from '../work.ts'
import { withPassword } from './server.ts'
import { bookOf } from './store.ts'
import { isWebPage, type MailRoom, textOf } from './view.ts'

/** The address of a mailing's page, which is also the place of its work. */
export function placeOf({ election }: MailRoom, mailing: Mailing): string {
  return linkTo('mailing', { election: election.uuid, mailing })
}

/** What pauses the work at each place of a running desk. */
const pauses = new WeakMap<Work, Map<string, AbortController>>()

export function pause(work: Work, place: string): void {
  pauses.get(work)?.get(place)?.abort()
}

export interface Order {
  readonly mailing: Mailing
  readonly password: string
  /** A voter who gets the e-mail again; undefined for the whole mailing. */
  readonly only?: Recipient
}

/** Begins to send a mailing, or goes on with it. */
export async function startSending(visit: Visit, room: MailRoom, order: Order): Promise<void> {
  const { folder, work } = visit
  const { mailing, password, only } = order
  const { election, server } = room
  const place = placeOf(room, mailing)
  if (work.at(place)?.state === 'running') return
  const controller = new AbortController()
  pauses.set(work, (pauses.get(work) ?? new Map<string, AbortController>()).set(place, controller))
  const text = await textOf(visit, room, mailing)
  await work.begin(place, async (person) => {
    const recipients = only === undefined ? await recipientsOf(visit, room, mailing, person) : [only]
    const job = {
      mailing,
      book: bookOf(election.folder),
      recipients,
      isSingle: only !== undefined,
      mailTo: await writerOf(room, mailing, text),
      server,
      password,
    }
    await withPassword(folder, () => sendMailing(job, { pause: controller.signal, stop: person.signal() }))
  })
}

/** All voters, or those who have not voted yet. */
async function recipientsOf(
  { town }: Visit,
  { election, recipients }: MailRoom,
  mailing: Mailing,
  person: Parameters<typeof readParticipation>[3],
): Promise<readonly Recipient[]> {
  if (mailing !== 'absent') return recipients
  const register = await registerIn(election.folder.credentials)
  const people = await readParticipation(election.uuid, register, town!.options, person)
  const absent = new Set(people.filter(({ way }) => way === 'none').map(({ credential }) => credential))
  return recipients.filter(({ voter }) => absent.has(voter))
}

/**
 * Stands before codes in a text from right to left: without it, a first group of digits alone would be shown
 * last. The voting page ignores it, and pages of the desk show no such marks.
 */
export const LEFT_TO_RIGHT_MARK = '\u200e'
const RIGHT_TO_LEFT = /[\p{Script=Arabic}\p{Script=Hebrew}]/u

/** Returns a function that writes the e-mail to a voter. Only the mailing with the codes reads them. */
export async function writerOf(
  room: MailRoom,
  mailing: Mailing,
  text: MailText,
): Promise<(recipient: Recipient) => Promise<MailText>> {
  const { election, page } = room
  if (mailing !== 'codes') return async ({ name }) => writeMail(text, { voter: name })
  const codes = await Codes.open(election.uuid, election.folder.credentials)
  const mark = RIGHT_TO_LEFT.test(text.text) ? LEFT_TO_RIGHT_MARK : ''
  return async (recipient) => {
    const code = await codes.of(recipient)
    const link = isWebPage(room) ? letterLink(page, election.uuid, code) : page
    return writeMail(text, { voter: recipient.name, code: mark + code, link })
  }
}

/** Shows how far a mailing is, with a button to pause; undefined if it is not being sent. */
export function progressScreen({ texts, work }: Visit, room: MailRoom, mailing: Mailing): Screen | undefined {
  const place = placeOf(room, mailing)
  if (work.at(place)?.state !== 'running') return undefined
  const t = texts.mail
  const { settled, voters } = room.record.progressOf(mailing)
  return {
    title: t.sending,
    isWaiting: true,
    body: html`<p class="waiting">${t.sendingStory}</p>
<div id="progress" data-live>${voters === 0 ? undefined : html`<p><label for="bar">${t.handedOver({ settled, all: voters })}</label><br><progress id="bar" max="${voters}" value="${settled}"></progress></p>`}</div>
${form('mailing', html`${hidden('election', room.election.uuid)}${hidden('mailing', mailing)}<div class="actions">${button(t.pause, 'pause')}<a class="button secondary" href="${place}">${texts.lookAgain}</a></div>`)}`,
  }
}
