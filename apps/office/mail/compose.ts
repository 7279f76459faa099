/** Words the e-mails of a mailing, and fills them in for each voter. */

import type { Member } from '../../../client/group/member.ts'
import { writeLink } from '../../../client/links.ts'
import { compact, sortBy } from '../../../core/base/lists.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { isDistrict } from '../../../core/ledger/record/secrecy.ts'
import { parsePageAddress } from '../../../network/page-addresses.ts'
import { createReadCache } from '../base/files/read-cache.ts'
import { announcedEnd } from '../base/format/local-time.ts'
import { shortenDescription } from '../documents/letters/description.ts'
import { createTimeWriter } from '../documents/letters/language.ts'
import { findRollFiles, needsAcceptance } from '../documents/letters/secrecy.ts'
import { phrasesIn, textsIn } from '../documents/letters/texts.ts'
import { listNamedPapers, type NamedPaper, readVotersPapers } from '../documents/letters/voters-papers.ts'
import { announcedPapers } from '../network/queries/papers.ts'
import { isWholeResult } from '../register/codes/weight-report.ts'
import { COMPLAINT_DAYS } from './limits.ts'
import type { MailRecipient, RecipientCodes } from './recipients.ts'
import { disableFields, isInvitation, type Mailing, type MailText, quotedName, writeMail } from './text.ts'

/** The code of examples and trial runs. It looks like a real one, so that people can practise typing. */
export const TRIAL_CODE = 'TRiAL-7nKw4p-Hx9Qd-m3VbYe'

/**
 * An invisible character that goes before a voting code in right-to-left text. Without it, the code's groups would
 * appear in the wrong order if the first has only digits. The voting page ignores the character.
 */
const LEFT_TO_RIGHT_MARK = '\u200e'
const RIGHT_TO_LEFT = /[\p{Script=Arabic}\p{Script=Hebrew}]/u

/** What the e-mails of a mailing say. */
export interface MailContent {
  readonly mailing: Mailing
  /** The id of the election, or of all its ballot papers. */
  readonly id: string
  readonly name: string
  /** The election, or the ballot paper whose times the e-mails announce. */
  readonly member: Member | undefined
  /** Undefined for a plain election. */
  readonly papers: readonly NamedPaper[] | undefined
  /** Whether the ballots of a budget become public, on any ballot paper. */
  readonly hasPublicBallots?: boolean
  /** The directory of the voting codes. */
  readonly directory: string
  readonly timeZone: string
  readonly language: string
  /** The address of the voters' page, and the office that helps voters. Both can be empty. */
  readonly page: string
  readonly contact: string
  readonly isPractice: boolean
  /** Replaces the default subject or text. */
  readonly own: Partial<MailText> | undefined
}

/**
 * Returns what the e-mails say of an election, or of its ballot papers. They announce the paper that
 * closes first, so that a voter who keeps that deadline misses none of them.
 */
export function describeMembers(
  members: readonly Member[],
  hasPapers: boolean,
): Pick<MailContent, 'member' | 'papers' | 'hasPublicBallots'> {
  return {
    member: sortBy(announcedPapers(members), ({ closesAt }) => closesAt)[0],
    papers: hasPapers ? listNamedPapers(members) : undefined,
    hasPublicBallots: members.some((member) => member.hasPublicBallots),
  }
}

/** Composes the e-mail for one voter. */
export type MailWriter = (recipient: MailRecipient) => Promise<MailText>

const lastNeed = createReadCache<boolean>()

/** Returns the text of a mailing. An invitation has the letters' notices about secrecy, also in a clerk's own text. */
export async function loadMailText(content: MailContent): Promise<MailText> {
  const { subject, text } = { ...writeDefaultText(content), ...content.own }
  if (!isInvitation(content.mailing)) return { subject, text }

  const { everyBallot, publicBallots } = phrasesIn(content.language)
  const notices = compact([
    !text.includes(everyBallot) && (await isEveryBallotCounted(content)) && everyBallot,
    !text.includes(publicBallots) && content.hasPublicBallots && publicBallots,
  ])
  return { subject, text: [text, ...notices].join('\n\n') }
}

async function isEveryBallotCounted({ member, directory, papers = [] }: MailContent): Promise<boolean> {
  const record = member?.record
  if (member?.isExchange) return false
  if (member?.countsEveryBallot) return true
  // The ledger has the registrars' decision, and the roll need not be read.
  if (record?.roll && applies('secrecy', record)) return false

  const isWhole = !record || isWholeResult(record, isDistrict(record))
  const files = await findRollFiles(directory, papers)
  return lastNeed.read(files, () => needsAcceptance(files, isWhole), { isWhole })
}

function writeDefaultText({
  mailing,
  member,
  timeZone,
  language,
  page,
  contact,
  ...content
}: MailContent): MailText {
  const { mail, phrases } = textsIn(language)
  const time = createTimeWriter({ tag: language }, timeZone)
  const provisions = member?.terms
  const closes = time(member ? announcedEnd(member.closesAt, timeZone) : 0)
  const facts = {
    election: quotedName(content.name),
    opens: time(member?.opensAt ?? 0),
    closes: provisions?.closing && !provisions.opensByHand ? phrases.movable({ time: closes }) : closes,
    hasCode: mailing === 'codes',
    isAbsent: mailing === 'absent',
    days: COMPLAINT_DAYS,
    page: disableFields(page),
    hasPage: page !== '',
    contact: disableFields(contact),
    hasContact: contact !== '',
  }

  const { subject, text } = mail.ready[mailing === 'absent' ? 'reminder' : mailing]
  // Braces would be taken for fields.
  const about = shortenDescription(member?.description ?? '')
    .replaceAll('{', '(')
    .replaceAll('}', ')')
  const parts = isInvitation(mailing) ? [text(facts), content.papers && mail.papers, about] : [text(facts)]
  return { subject: subject(facts), text: mail.frame({ ...facts, body: parts.filter(Boolean).join('\n\n') }) }
}

/** Returns the writer of a mailing. It writes examples with an invented code, unless it gets the `codes`. */
export async function createMailWriter(content: MailContent, codes?: RecipientCodes): Promise<MailWriter> {
  const { mailing, id, name, directory, page } = content
  const mail = await loadMailText(content)
  const texts = textsIn(content.language)
  const template = content.isPractice
    ? {
        subject: `[${texts.mail.practice}] ${mail.subject}`,
        text: `${texts.phrases.practice}\n\n${mail.text}`,
      }
    : mail
  const { text } = template

  const ofVoters =
    mailing !== 'cast' &&
    text.includes('{papers}') &&
    (await readVotersPapers(directory, id, content.papers ?? []))
  const mark = RIGHT_TO_LEFT.test(text) ? LEFT_TO_RIGHT_MARK : ''
  // Link scanners and the browser's history keep addresses, so the link has no code.
  const address = parsePageAddress(page)
  const link = address.ok ? writeLink({ page: 'vote', id }, address.value) : page
  return async (recipient) => {
    const papers = ofVoters
      ? (ofVoters.get(recipient.first ?? recipient.voter) ?? [name])
      : (recipient.papers ?? [])
    const secret = mailing === 'codes' && {
      link,
      code: codes ? mark + (await codes.of(recipient)) : TRIAL_CODE,
    }
    return writeMail(template, {
      voter: recipient.name,
      papers: papers.map(quotedName).join('\n'),
      ...secret,
    })
  }
}
