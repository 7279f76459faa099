/**
 * The texts of the desk in English. The other languages have the same form. Each room has a file of its own.
 */
import type { Language } from '../../pages/index.ts'
import { AFTERWARDS } from './en/afterwards.ts'
import { CLOSING } from './en/closing.ts'
import { DRAFT, PUBLISH } from './en/draft.ts'
import { ELECTIONS } from './en/elections.ts'
import { ENROLMENT } from './en/enrolment.ts'
import { ERRORS } from './en/errors.ts'
import { KEYS } from './en/keys.ts'
import { LETTERS } from './en/letters.ts'
import { MAIL, MAIL_ERRORS, MAIL_SERVER } from './en/mail.ts'
import { NETWORK } from './en/network.ts'
import { PAPER_CODES } from './en/paper-codes.ts'
import { ATTENDANCE, PAPER, POLLING_ERRORS, VOTING } from './en/polling.ts'
import { TRIAL } from './en/trial.ts'
import { CODES, COMPARE, VOTERS } from './en/voters.ts'

/** What all pages share. */
const COMMON = {
  /** The language of these texts (BCP 47). Times are written in it. */
  tag: 'en' as Language,
  language: 'Language',
  choose: 'Choose',
  /** Beside a text for voters or newspapers. */
  textLanguage: 'Language of this text',
  desk: "The clerk's desk",
  rooms: { label: 'Rooms', elections: 'Elections', keys: 'My keys', network: 'Network' },
  /** Before the path of the folder. */
  folder: 'Everything that you do here is in this folder:',
  /** Begins the title of a page on which something must be corrected. */
  errorTitle: (title: string) => `Error: ${title}`,
  changedElsewhere:
    'This was changed in another window. You see what you typed here. Save it to replace the other version, or go back to keep the other one.',
  mistakes: 'Something must be corrected',
  copy: 'Copy the text',
  copied: 'The text is copied.',
  save: 'Save',
  continue: 'Continue',
  back: 'Back',
  /** Opens the exact message, which is in English. */
  details: 'Details for the person who helps you',

  working: 'One moment',
  workingStory:
    'The desk is at work. This usually takes less than a minute. You can leave this page; the work goes on.',
  lookAgain: 'Look again',
  failedAt: (time: string) => `This did not work at ${time}:`,

  locked: 'This desk is closed to this window',
  lockedStory:
    'Open the desk again in the way you first opened it. Each time it starts, it has a new address, and the old one no longer works.',
  noPage: 'There is no such page',
  noPageStory: 'Begin again with the list of elections.',
  problem: 'Something went wrong',
  passphrase: 'Passphrase of your key',
  passphraseHint: 'The desk asks each time, and does not keep it.',
}

/** The form of the texts in every language. */
export type Texts = typeof COMMON & {
  readonly errors: typeof ERRORS
  readonly keys: typeof KEYS
  readonly network: typeof NETWORK
  readonly elections: typeof ELECTIONS
  readonly draft: typeof DRAFT
  readonly publish: typeof PUBLISH
  readonly trial: typeof TRIAL
  readonly voters: typeof VOTERS
  readonly codes: typeof CODES
  readonly compare: typeof COMPARE
  readonly letters: typeof LETTERS
  readonly enrolment: typeof ENROLMENT
  readonly voting: typeof VOTING
  readonly paper: typeof PAPER
  readonly paperCodes: typeof PAPER_CODES
  readonly attendance: typeof ATTENDANCE
  readonly afterwards: typeof AFTERWARDS
  readonly mail: typeof MAIL
  readonly mailServer: typeof MAIL_SERVER
  readonly closing: typeof CLOSING
}

/** Texts by name; functions where a name or a number comes in. */
export const TEXTS: Texts = {
  ...COMMON,
  ...{ errors: { ...ERRORS, ...MAIL_ERRORS, ...POLLING_ERRORS }, keys: KEYS, network: NETWORK },
  ...{ elections: ELECTIONS, draft: DRAFT, publish: PUBLISH, trial: TRIAL },
  ...{ voters: VOTERS, codes: CODES, compare: COMPARE, letters: LETTERS, enrolment: ENROLMENT },
  ...{ voting: VOTING, paper: PAPER, attendance: ATTENDANCE },
  paperCodes: PAPER_CODES,
  ...{ afterwards: AFTERWARDS },
  ...{ mail: MAIL, mailServer: MAIL_SERVER },
  closing: CLOSING,
}
