/** Explains the refusals of enrolment servers to voters. */
import type { DeskFailure } from '../../../client/api/enrolment.ts'

const REASONS: Readonly<Record<DeskFailure['code'], string>> = {
  malformed: 'the enrolment server does not understand this release of psephos; use the newest one',
  'not-open': 'enrolment has not begun, or is over',
  'other-election':
    'the enrolment server is for another election, or its exchange has changed; ' +
    'enrol again with another --out',
  'token-invalid': 'the enrolment server does not accept this log-in; log in again',
  'not-logged-in': 'the log-in was not finished',
  'ticket-invalid': 'the enrolment server does not accept your credential; enrol again with another --out',
  'not-on-list':
    'no name on the list of voters matches your log-in; ask the registrars how your name is written there',
  'several-on-list': 'several people on the list of voters fit your log-in; ask the registrars',
  'newer-entry':
    'you have enrolled again since, perhaps on another device, and that entry counts. ' +
    'If you have not enrolled anywhere else, call the office at once',
  'log-in-used':
    'somebody else has used the same log-in. Another entry in your name may count, and someone else ' +
    'could vote with it. Log in again with another --out, or call the office',
  'provider-down': 'the page for logging in does not answer',
  busy: 'the enrolment server has too much to do',
  unreachable: 'the enrolment server does not answer',
  'receipt-invalid': 'the receipt of the server proves nothing; tell the registrars, and try another server',
}

export const AGAIN = 'To try again, open the same address again'
export const OR_NEXT = '. Or stop the command and repeat it: it then takes the next server'

/**
 * Says what a refusal means, and what to do. An enrolment server may send codes that this release does not
 * know.
 */
export function explainRejection(code: string, message: string = code.slice(0, 40)): string {
  return Object.hasOwn(REASONS, code)
    ? REASONS[code as DeskFailure['code']]
    : `the enrolment server refuses it: ${message}`
}
