/** The texts that all pages share, in English. The other languages have the same form. */
import type { PsephosErrorCode } from '../../../../client/pages.ts'

/** Each says what happened, then what to do. */
const ERRORS: Readonly<Record<PsephosErrorCode, string>> = {
  'genesis-invalid':
    'This site is not set up correctly: its description of the network is damaged. Tell the office that runs this site.',
  'wrong-network':
    'This belongs to another voting network than this site. Compare the address of this page with your letter, letter by letter. If it is the same, call the office.',
  'no-peer': 'No server answers. Check whether this device is connected to the internet, then try again.',
  'untrusted-answer':
    'The servers answer, but their answers cannot be verified. Try again in a few minutes. If it happens again, call the office.',
  fork: 'The institutions that keep this vote have signed two versions that contradict each other. Do not rely on anything that this page shows, and call the office.',
  expired:
    'This device has not seen the network for a long time. Open this page in another browser or on another device.',
  'upgrade-needed':
    'This page is too old for the network. Load it again. If that does not help, call the office.',
  rewritten:
    'Ballots that were already final are missing from the published list. Do not rely on the result, and call the office.',
  'result-wrong':
    'The published result does not follow from the ballots. Do not rely on it, and call the office.',
  'urn-wrong':
    'The counted ballots are not those that voters cast. Do not rely on the result, and call the office.',
  'not-tallied': 'There is no result yet. Come back after the end of the vote.',
  'unknown-election':
    'There is no such vote here. Check whether the address is complete, or choose the vote from the list.',
  'not-open': 'This vote does not accept ballots now. Look when it begins and ends.',
  'not-enrolling': 'Nobody can enrol in this vote now. Look when enrolment begins and ends.',
  'exchange-invalid':
    'Do not enrol: this vote was set up wrongly, and others could see who votes. Call the office.',
  'desk-failed': 'The server where voters enrol does not answer. Try again in a few minutes.',
  'unknown-credential':
    'This voting code is not on the list of voters. Compare it with your letter, group by group: capital and small letters differ.',
  'struck-off':
    'You have voted on paper, so no electronic ballot of yours counts. If you have not voted on paper, call the office at once.',
  'answers-invalid': 'Your choices do not fit the questions. Go back to the questions and choose again.',
  refused: 'The servers do not accept this. Try again. If it happens again, call the office.',
  'not-final-in-time': 'It is not known yet whether your ballot has arrived. Look again.',
  'earlier-not-final':
    'An earlier ballot of yours is still on its way, so the new one was not sent. Try again in a minute.',
  'receipt-malformed':
    'This is not a complete receipt. Choose the file that you saved when you voted, or copy the whole text.',
  'bad-proof':
    'This receipt is false: its proofs are not valid. Use the file that you saved when you voted, and if it is that one, call the office.',
  'no-quorum':
    'This receipt is false: the institutions that keep this vote have not signed it. Use the file that you saved when you voted, and if it is that one, call the office.',
  'store-damaged':
    'What this browser has stored for this page is damaged. Delete the data of this site in the settings of the browser, then load the page again.',
  'store-in-use': 'This page is open in another window. Close the other one, then try again.',
  'store-failed':
    'This browser cannot store what this page needs. Free some space on this device, or use another browser.',
  closed: 'The connection was closed. Load this page again.',
}

/** Texts by name. */
export const TEXTS = {
  language: 'Language',
  help: 'Help',
  /** Begins the title of a page on which something must be corrected. */
  errorTitle: (title: string) => `Error: ${title}`,
  tryAgain: 'Try again',
  /** Opens the exact message, which is in English. */
  details: 'Details for the office that helps you',
  /** For errors that are none of the network's. */
  unknownError:
    'Something went wrong on this page. Load it again. If that does not help, use another browser or another device.',
  errors: ERRORS as Readonly<Record<PsephosErrorCode, string>>,
}

/** The form of the texts in every language. */
export type CommonTexts = typeof TEXTS
