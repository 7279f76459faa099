/** Says what holds up a mailing, and collects what its e-mails say. */
import { publishesBallots } from '../../../../core/ledger/record/companion.ts'
import type { MailContent } from '../../../office/mail/compose.ts'
import type { Mailing } from '../../../office/mail/text.ts'
import { votersLanguage } from '../../languages.ts'
import { listPapers } from '../../model/letters.ts'
import { type ElectionMail, isEarly, isInTime } from '../../model/mail.ts'
import type { DeskPageRequest } from '../page.ts'

/** Explains why nothing can be sent; undefined if sending is possible. */
export function obstacleText({ texts }: DeskPageRequest, { obstacle }: ElectionMail): string | undefined {
  return obstacle === 'others' ? texts.mail.ofOthers : obstacle && texts.elections.obstacles[obstacle]
}

/** Says what a mailing still waits for; undefined if its time has come or is over. */
export function notYetText(
  { texts }: DeskPageRequest,
  mails: ElectionMail,
  mailing: Mailing,
): string | undefined {
  if (isInTime(mails, mailing)) return undefined
  if (mailing === 'cast') return texts.mail.cast.notYet
  return isEarly(mails) ? texts.mail.notYet : undefined
}

/** Returns what the e-mails of a mailing say, in the voters' language. */
export function contentOf(request: DeskPageRequest, mails: ElectionMail, mailing: Mailing): MailContent {
  const { election, settings, page, contact } = mails
  return {
    mailing,
    id: election.uuid,
    name: election.name,
    record: election.slowest?.record,
    papers: election.papers && listPapers(election),
    hasPublicBallots: election.members.some(({ record }) => publishesBallots(record)),
    directory: election.folder.credentials,
    timeZone: election.timeZone,
    language: votersLanguage(request, election.progress.letters),
    page,
    contact,
    isPractice: request.network?.isPractice === true,
    own: settings.texts[mailing],
  }
}
