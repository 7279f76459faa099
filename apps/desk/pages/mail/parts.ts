/** Parts that the pages about e-mails share. */

import { isUpcoming } from '../../../../core/ledger/record/status.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { describeMembers, type MailContent } from '../../../office/mail/compose.ts'
import type { Mailing } from '../../../office/mail/text.ts'
import { votersLanguage } from '../../languages.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { type ElectionMail, type ElectionMailing, isInTime, loadMail, mailingsOf } from '../../model/mail.ts'
import { oneOf } from '../../store/lists.ts'
import type { PageContent } from '../frame/components.ts'
import { electionFileForm, hidden } from '../frame/fields.ts'
import { buttonLine } from '../frame/patterns.ts'
import { type DeskPageRequest, linkTo } from '../page.ts'

/** A mailing, as one request sees it. */
export interface OpenMailing extends ElectionMailing {
  readonly request: DeskPageRequest
  readonly texts: Texts
  /** The URL of its page. It also identifies the background job that sends the mailing. */
  readonly pageUrl: string
}

/** Loads the election's mailing with this name; undefined if there is none. */
export async function loadOpenMailing(
  request: DeskPageRequest,
  election: DeskElection,
  name: string,
): Promise<OpenMailing | undefined> {
  const mailing = oneOf(mailingsOf(election), name)
  if (mailing === undefined) return undefined
  const pageUrl = linkTo('mailing', election.uuid, { mailing })
  return { ...(await loadMail(request, election)), request, texts: request.texts, mailing, pageUrl }
}

/** Draws a form for the page of a mailing. */
export function mailingForm({ election, mailing }: OpenMailing, ...content: PageContent[]): Html {
  return electionFileForm('mailing', election.uuid, [hidden('mailing', mailing), content])
}

/** Draws the link to the mail server's settings, which the clerk must enter first. */
export function serverFirst({ texts, election }: OpenMailing): Html {
  return buttonLine('mail-server', election.uuid, texts.mail.setServer)
}

/** Explains why nothing can be sent; undefined if sending is possible. */
export function obstacleText(texts: Texts, { obstacle }: ElectionMail): string | undefined {
  return obstacle === 'others' ? texts.mail.ofOthers : obstacle && texts.elections.obstacles[obstacle]
}

/** Says what a mailing still waits for; undefined if its time has come or is over. */
export function notYetText(texts: Texts, mails: ElectionMail, mailing: Mailing): string | undefined {
  if (isInTime(mails, mailing)) return undefined
  if (mailing === 'cast') return texts.mail.cast.notYet
  return isUpcoming(mails.election.slowest) ? texts.mail.notYet : undefined
}

/** Returns what the e-mails of a mailing say, in the voters' language. */
export function contentOf({ request, election, mailing, settings, page, contact }: OpenMailing): MailContent {
  return {
    mailing,
    id: election.uuid,
    name: election.name,
    ...describeMembers(election.members, election.papers !== undefined),
    directory: election.folder.credentials,
    timeZone: election.timeZone,
    language: votersLanguage(request, election.progress.letters),
    page,
    contact,
    isPractice: request.network?.isPractice === true,
    own: settings.texts[mailing],
  }
}
