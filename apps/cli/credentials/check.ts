/**
 * Implements `psephos credentials check`, which checks that a voter's credential is on the roll that a quorum
 * certified. If the credential is missing or was replaced, the voter can ask for a correction before the
 * election opens. The private credential stays on this machine.
 */

import type { Client } from '../../../client/connection/client.ts'
import { invalidText } from '../../../client/queries/status.ts'
import { fromHex } from '../../../core/base/bytes.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import {
  credentialSecret,
  parseCredential,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { hasEndedWithoutResult } from '../../../core/ledger/record/status.ts'
import { OfficeError } from '../../office/base/error.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { mayNamePapers } from '../../office/network/queries/papers.ts'
import { canHaveResult } from '../../office/network/queries/records.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { readCredential } from '../credential.ts'
import { requireOneStdin } from '../passphrase.ts'
import { type EnrolmentFile, enrolmentPath, readEnrolmentFile } from './enrolment-file.ts'

export async function runCheck(
  uuid: string,
  options: ConnectionOptions & PromptOptions & { readonly credential: string },
  context: CommandContext,
): Promise<void> {
  const { credential: file } = options
  requireOneStdin(file, options.passphraseFile)
  const credential = parseCredential(await readCredential(file, uuid, context))
  if (!credential.ok) throw new OfficeError('unknown-credential', credential.error.detail)

  const enrolled = file === '-' ? undefined : await readEnrolmentFile(file)
  const complaint = complaintText(file, enrolled)
  const point = publicCredential(credentialSecret(uuid, credential.value))

  await withVoterNetwork(options, context, async ({ client }) => {
    if (mayNamePapers(uuid))
      return checkPapers(client, { series: uuid, credential: credential.value }, complaint, context)
    const member = await fetchMember(client, uuid)
    if (hasEndedWithoutResult(member)) throw abandonedError(`election ${uuid}`, member.reason)
    if (member.roll === undefined) throw await explainMissingRoll(client, uuid, enrolled, complaint)

    const { whyInvalid } = await client.status(uuid, point)
    if (whyInvalid) throw new OfficeError('code-invalid', invalidText(whyInvalid))
    const standing = await client.voter(uuid, point)
    if (!standing.isOnRoll)
      throw new OfficeError(
        'unknown-credential',
        `this credential is not among the ${member.voters} on the roll of election ${uuid}. ` + complaint,
      )

    const { height, time, weight } = standing
    const weighted = weight === 1n ? '' : `, with weight ${weight}`
    context.say(
      `This credential is on the roll of election ${uuid}${weighted}. ` +
        `Certified at height ${height}, ${localTime(time)}.`,
    )
    context.end({ election: uuid, weight, height })
  })
}

async function checkPapers(
  client: Client,
  letter: Parameters<Client['papers']>[0],
  complaint: string,
  context: CommandContext,
): Promise<void> {
  const { papers, unready, whyInvalid } = await client.papers(letter)
  if (whyInvalid) throw new OfficeError('code-invalid', invalidText(whyInvalid))
  const own = papers.filter(({ status }) => status.isOnRoll).map(({ election }) => election)
  if (own.length === 0)
    throw unready > 0
      ? new OfficeError('roll-missing', 'some ballot papers have no accepted roll yet; try again later')
      : new OfficeError(
          'unknown-credential',
          `this credential is on the roll of no ballot paper. ${complaint}`,
        )

  if (unready > 0) context.warn('some ballot papers have no roll yet, and may be yours')
  context.say(`This credential is on the rolls of: ${own.map(({ name }) => oneLine(name)).join(', ')}.`)
  context.end({ election: letter.series, papers: own.map(({ uuid }) => uuid) })
}

/** Returns the error for a credential that is void because its election or exchange was abandoned. */
function abandonedError(what: string, reason = 'no reason is given'): OfficeError {
  return new OfficeError(
    'abandoned',
    `${what} was abandoned: ${reason}. So this credential is void. ` +
      'If the vote is held anew, enrol again; ask the registrars',
  )
}

/** Returns the advice for a voter who is missing from a roll. */
function complaintText(file: string, enrolled: EnrolmentFile | undefined): string {
  if (enrolled === undefined)
    return (
      'First check it for typing errors: capital and small letters differ. ' +
      'If it is correct, ask a registrar, and show what you handed in'
    )

  const { receipts, registrar, contact } = enrolled
  if (receipts.length === 0)
    return (
      'No enrolment server has given a receipt for it, so you have not enrolled with it. ' +
      `Ask ${registrar}. As long as enrolment is open, you can also repeat \`credentials enrol\` with ` +
      shell`--out ${file}`
    )
  const help = contact === undefined ? '' : ` (${contact})`
  return (
    'Complain at once, while the roll can still be corrected: ' +
    `show ${enrolmentPath(file)} to ${registrar}${help}. ` +
    `It has the receipts of ${receipts.length} servers, and no secret. Never show the credential itself`
  )
}

/**
 * Returns the error for an election that has no accepted roll yet. If the election has exchanges, the message
 * says whether the voter is on the roll of one of them.
 */
async function explainMissingRoll(
  client: Client,
  uuid: string,
  enrolled: EnrolmentFile | undefined,
  complaint: string,
): Promise<OfficeError> {
  const missing = (text: string): OfficeError =>
    new OfficeError('roll-missing', `election ${uuid} has no accepted roll yet; ${text}`)
  if (enrolled === undefined || enrolled.receipts.length === 0) return missing('try again later')
  const notYet = missing(`the registrars make it after ${localTime(enrolled.closesAt)}; look again then`)
  if (!enrolled.hidesWhoVotes) return notYet

  const tickets = await mapAsync(enrolled.entry.tickets, async ({ election, credential }) => {
    const exchange = await fetchMember(client, election)
    return {
      exchange,
      isOnRoll: exchange.roll && (await client.voter(election, fromHex(credential)!)).isOnRoll,
    }
  })

  const held = tickets.filter(({ exchange }) => canHaveResult(exchange))
  if (held.length === 0) throw abandonedError(`the exchange of election ${uuid}`, tickets[0]?.exchange.reason)
  const ticketOnRoll = held.find(({ isOnRoll }) => isOnRoll)
  if (ticketOnRoll !== undefined)
    return missing(
      'but you are enrolled: your entry is on the roll of the exchange, ' +
        `which ends on ${localTime(ticketOnRoll.exchange.closesAt)}. Look again after that`,
    )
  return held.some(({ exchange }) => exchange.roll === undefined)
    ? notYet
    : new OfficeError(
        'unknown-credential',
        `your entry is missing on the rolls of all exchanges of election ${uuid}. ${complaint}`,
      )
}
