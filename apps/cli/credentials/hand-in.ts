/**
 * Handles failures when `credentials enrol --log-in` sends an entry. Ensures that no credential is sent
 * twice.
 */

import type { DeskFailure, HandedIn } from '../../../client/api/enrolment.ts'
import { registrarsIn } from '../../../client/enrolment/receipts.ts'
import { rotate } from '../../../core/base/lists.ts'
import { moveDurably } from '../../../node/system/files/create-files.ts'
import { OfficeError } from '../../office/base/error.ts'
import { count, oneLine } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'
import { type EnrolmentFile, enrolmentPath, readEnrolmentFile, writeEnrolmentFile } from './enrolment-file.ts'

const NEXT = 'Repeat the command with all servers after --log-in: it logs in at the next one'

export const UNCONFIRMED_ADVICE =
  'Enrol again with another --out, and another server first after --log-in, or your entry may not count'

/**
 * Returns the error for an entry that too few enrolment servers have stored. `help` is appended to the
 * message.
 */
export function unconfirmedError({ receipts, refusals, needed }: HandedIn, help: string): OfficeError {
  const [{ code, message } = { code: 'receipt-invalid', message: '' }] = refusals
  const reason = explainRejection(code, message)
  const servers = count(registrarsIn(receipts), 'server')
  const stored = `${servers} of the ${needed} that are needed stored your entry`
  const what = receipts.length === 0 ? reason : `only ${stored}, so it may not count: ${reason}`
  return new OfficeError(code, `${what}. ${NEXT}${help}`)
}

/**
 * Tells the voter under which name the enrolment servers have stored the entry, and what to do if the name is
 * wrong.
 */
export function printEnrolledAs({ enrolledAs }: HandedIn, { say, warn }: CommandContext): void {
  const again =
    'enrol again with another --out and another server first after --log-in, and tell the registrars'
  if (enrolledAs === 'unconfirmed')
    warn(`too few servers have confirmed that the entry is in your name. To be sure, ${again}`)
  else if (enrolledAs !== undefined)
    say(
      `Your entry is in the name of ${oneLine(enrolledAs.name)}. ` +
        `Number of votes: ${oneLine(enrolledAs.votes)}.`,
      `If that is not you, another person may have your vote. Do not vote with this credential: ${again}.`,
      '',
    )
}

/** Returns the error for a log-in that was made for a different credential than the voter's. */
export function otherLogInError(server: string): OfficeError {
  return new OfficeError(
    'token-invalid',
    `the log-in through ${server} was not made for your credential, so nothing was sent. ` +
      'Tell the registrars, and repeat the command with another server first after --log-in',
  )
}

/**
 * Records the attempt as failed before the entry is sent, so that repeating an interrupted command does not
 * send the entry again.
 */
export async function markAsSent(out: string, file: EnrolmentFile, server: string): Promise<void> {
  const stored = await readEnrolmentFile(out)
  if (stored?.nonce !== file.nonce || stored.failedAt !== undefined || stored.receipts.length > 0)
    throw new OfficeError(
      'interrupted',
      `another run of this command has used ${out}, so this one sent nothing`,
    )
  await writeEnrolmentFile(out, { ...file, failedAt: server })
}

/**
 * Tells the voter that an earlier run has already enrolled the credential. The message cannot show the name
 * under which it was enrolled, because the enrolment file does not record that name.
 */
export function printHandedIn(out: string, file: EnrolmentFile, context: CommandContext): void {
  if (file.isInDoubt)
    context.warn(`a server has refused your entry, so you may not be enrolled. ${UNCONFIRMED_ADVICE}`)
  context.say(
    `The credential in ${out} was handed in before, ` +
      `and ${count(registrarsIn(file.receipts), 'server')} stored it. ` +
      'Nothing was sent now.',
    'This run cannot tell in whose name. If the first run did not show your own name, or gave a warning, ' +
      'another person may have your vote.',
    'To enrol again, repeat the command with another --out, and another server first after --log-in.',
  )

  context.end({ ...enrolmentJson(out, file), refusals: [] })
}

/** Returns the fields that `--json` has for an entry that is handed in. */
export function enrolmentJson(
  out: string,
  { election, hidesWhoVotes, closesAt, receipts }: EnrolmentFile,
): object {
  return {
    election,
    out,
    receipts: enrolmentPath(out),
    hidesWhoVotes,
    closesAt,
    desks: receipts.map(({ desk }) => desk),
  }
}

/**
 * Renames a credential's files, to make room for a new credential. The old files are kept, because the old
 * credential might still end up on the roll.
 *
 * The old credential must not be used again, for two reasons:
 * - An enrolment server that has seen the entry could submit it under another person's log-in before the
 *   voter does, and then replace it.
 * - A server that has seen the nonce could already hold a token for that nonce, older than the voter's token.
 */
export async function setAside(
  out: string,
  { nonce }: EnrolmentFile,
  { warn }: CommandContext,
): Promise<void> {
  const aside = `${out}.unconfirmed-${nonce.slice(0, 8)}`
  await moveDurably(out, aside)
  await moveDurably(enrolmentPath(out), enrolmentPath(aside))
  warn(
    'the last try failed, so this one makes a new credential. ' +
      `Keep the old one until you have found the new one on the roll: ${aside}`,
  )
}

/** Orders the enrolment servers so that the one after `last` comes first. */
export function serversAfter(servers: readonly string[], last: string | undefined): readonly string[] {
  return rotate(servers, servers.indexOf(last ?? '') + 1)
}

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
