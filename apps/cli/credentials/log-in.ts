/**
 * Implements `psephos credentials enrol --log-in ADDRESS`. The command makes a credential, lets the voter log
 * in with a browser, and sends the entry to all enrolment servers.
 *
 * The private credential is saved to disk before anything leaves this machine. Repeating the command resumes
 * an interrupted log-in. `client/enrolment/log-in.ts` has the protocol.
 */

import type { DeskNotice } from '../../../client/api/enrolment-messages.ts'
import type { Client } from '../../../client/connection/client.ts'
import { logInAddress } from '../../../client/enrolment/address.ts'
import { type CompletedLogIn, completeLogIn, type LogInResult } from '../../../client/enrolment/log-in.ts'
import { registrarsIn } from '../../../client/enrolment/receipts.ts'
import { readDesk } from '../../../client/enrolment/requests.ts'
import type { Member } from '../../../client/group/member.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { reasonOf } from '../../../core/base/text.ts'
import { printCustody } from '../../office/acts/draft/custody.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { count, oneLine } from '../../office/base/format/text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { fetchThroughProxy } from '../../office/network/proxy-fetch.ts'
import { requireUuid } from '../../office/register/codes/credentials.ts'
import { fetchFirstMember } from '../../office/register/codes/shared-codes.ts'
import { unlessAborted } from '../abort.ts'
import { desktopOpener, openBrowser } from '../browser.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { checkAdvice } from '../credential.ts'
import {
  type EnrolmentFile,
  enrolmentPath,
  loadEarlierEntry,
  readEnrolmentFile,
  writeEnrolmentFile,
} from './enrolment-file.ts'
import {
  AGAIN,
  enrolmentJson,
  explainRejection,
  markAsSent,
  OR_NEXT,
  otherLogInError,
  printEnrolledAs,
  printHandedIn,
  serversAfter,
  setAside,
  UNCONFIRMED_ADVICE,
  unconfirmedError,
} from './hand-in.ts'
import { findLogInResult, OTHER_NONCE, openRedirectServer, type RedirectServer } from './redirect-server.ts'

export interface LogInCommandOptions extends ConnectionOptions {
  readonly election: string
  /** Addresses of enrolment servers. The voter logs in at the first one that answers. */
  readonly logIn: readonly string[]
  readonly out: string
  readonly paper?: string
  readonly port?: number
  readonly open?: boolean
}

/** An enrolment server that answers, and its address. */
interface ChosenServer {
  readonly address: string
  readonly notice: DeskNotice
}

export async function enrolWithLogIn(options: LogInCommandOptions, context: CommandContext): Promise<void> {
  const { election: uuid, out } = options
  requireUuid(uuid)

  const earlier = await readEnrolmentFile(out)
  if (earlier === undefined) await requireFree(out)
  else if (earlier.election !== uuid)
    throw usageError(`${out} is your credential for election ${earlier.election}; give another --out`)
  else if (earlier.paper !== (options.paper ?? earlier.paper))
    throw usageError(
      `${out} is your credential for another choice; to change it, log in again with another --out`,
    )
  if (earlier?.receipts.length && earlier.failedAt === undefined) return printHandedIn(out, earlier, context)

  await withVoterNetwork(options, context, async ({ client, trust }) => {
    const logIn = serversAfter(options.logIn, earlier?.failedAt ?? earlier?.begunAt)
    const server = await chooseServer(logIn, uuid, toHex(trust.networkId), context)
    const resumed =
      earlier?.failedAt === undefined && earlier?.begunAt === server.address ? earlier : undefined
    if (resumed) context.show(`${out} has your credential already, so this log-in goes on with it`)
    else if (earlier) await setAside(out, earlier, context)
    const file = resumed ?? (await prepareEntry(client, options, server, context))

    const first = await fetchFirstMember(client, uuid)
    await printCustody(client, first.uuid, context)
    const { handedIn, isSure } = await enrolAtServer(client, file, server, options, context)

    const { receipts, refusals, hasMajority } = handedIn
    const outcome = hasMajority ? !isSure && { isInDoubt: true } : { failedAt: server.address }
    const enrolled = { ...file, receipts, ...outcome }
    await writeEnrolmentFile(out, enrolled)
    const { contact } = server.notice
    if (!hasMajority) throw unconfirmedError(handedIn, contact === undefined ? '' : `. Help: ${contact}`)

    const advice = isSure ? 'Most servers have, which is enough' : UNCONFIRMED_ADVICE
    for (const { desk: address, message } of refusals)
      context.warn(`server ${address} has not stored your entry: ${message}. ${advice}`)
    printEnrolledAs(handedIn, context)
    printNextSteps(first, enrolled, isSure, out, context)
    context.end({ ...enrolmentJson(out, enrolled), refusals, enrolledAs: handedIn.enrolledAs })
  })
}

/** Finds the first enrolment server that answers and is open for this election. */
async function chooseServer(
  logIn: readonly string[],
  election: string,
  network: string,
  { warn }: CommandContext,
): Promise<ChosenServer> {
  let failure: unknown
  for (const address of logIn) {
    try {
      const notice = await readDesk(address, network, fetchThroughProxy)
      if (notice.election !== election)
        throw new OfficeError('other-election', `server ${address} is for election ${notice.election}`)
      const { opensAt, closesAt, contact, time: now = Date.now() } = notice
      if (now < opensAt)
        throw new OfficeError('not-enrolling', `enrolment begins on ${localTime(opensAt)}; come back then`)
      if (now > closesAt) {
        const help = contact === undefined ? '' : `: ${contact}`
        throw new OfficeError(
          'not-enrolling',
          `enrolment ended on ${localTime(closesAt)}. Ask how else you can vote${help}`,
        )
      }
      return { address, notice }
    } catch (error) {
      // Go on to the next enrolment server, so that one failing server cannot keep the voter from enrolling.
      if (failure !== undefined) warn(reasonOf(failure))
      failure = error
    }
  }
  throw failure
}

/** Makes the credential and writes it to its file. Then writes the enrolment file with the entry to send. */
async function prepareEntry(
  client: Client,
  { election, out, paper }: LogInCommandOptions,
  { address, notice: { registrar, contact, closesAt } }: ChosenServer,
  { progress }: CommandContext,
): Promise<EnrolmentFile> {
  progress('reading the election, and making your credential on this machine')
  const prepared = await client.prepareLogIn(election, await loadEarlierEntry(out, election), paper)
  await writeNewFile(out, `${prepared.credential}\n`, 0o600)

  const { nonce, hidesWhoVotes } = prepared
  const file: EnrolmentFile = {
    election,
    paper,
    hidesWhoVotes,
    nonce,
    entry: JSON.parse(prepared.entry) as EnrolmentFile['entry'],
    registrar,
    contact,
    closesAt,
    begunAt: address,
    receipts: [],
  }
  await writeEnrolmentFile(out, file)
  return file
}

/** Lets the voter try to log in until a token arrives, and then sends the entry exactly once. */
async function enrolAtServer(
  client: Client,
  file: EnrolmentFile,
  { address, notice }: ChosenServer,
  options: LogInCommandOptions,
  context: CommandContext,
): Promise<CompletedLogIn> {
  const redirects = await openRedirectServer(file.nonce, options.port)
  try {
    const logInUrl = logInAddress(address, file.nonce, redirects.address)
    context.show(
      options.open && (await openBrowser(logInUrl))
        ? `Log in with ${notice.provider}: your browser shows the page. This is its address:`
        : `Log in with ${notice.provider}: open this address in a browser on this machine.`,
    )
    context.show(`\n  ${logInUrl}\n`)
    context.show(
      `You can do that until ${localTime(notice.closesAt)}. Ctrl+C stops; the same command goes on later.`,
    )

    const logIn = { entry: JSON.stringify(file.entry), server: address, notice, given: options.logIn }
    return await completeLogIn(logIn, {
      client,
      fetch: fetchThroughProxy,
      awaitLogIn: () => awaitLogIn(redirects, options, context),
      onRefusal: (code) => {
        if (code === OTHER_NONCE) throw otherLogInError(address)
        context.warn(`${explainRejection(code)}. ${AGAIN}${options.logIn.length > 1 ? OR_NEXT : ''}`)
      },
      markAsSent: () => {
        context.progress(`logged in; handing your entry in at ${count(notice.desks.length, 'server')}`)
        return markAsSent(options.out, file, address)
      },
    })
  } finally {
    await redirects.close()
  }
}

/**
 * Waits for the result of the next log-in. If this machine has no browser, the voter can log in on another
 * device, and then paste the URL to which that device's browser was redirected.
 */
async function awaitLogIn(
  redirects: RedirectServer,
  { out }: LogInCommandOptions,
  { signal, terminal }: CommandContext,
): Promise<LogInResult> {
  const done = new AbortController()
  const hasBrowser = desktopOpener(process.platform, process.env) !== undefined
  const askForAddress = async (): Promise<LogInResult> => {
    for (
      let text = PASTE;
      ;
      text = 'That is not the address of a finished log-in. Paste the whole address: '
    ) {
      const result = findLogInResult(await terminal!.ask(text, 'hidden', done.signal), redirects.nonce)
      if (result !== undefined) return result
    }
  }

  const results = terminal && !hasBrowser ? [redirects.next(), askForAddress()] : [redirects.next()]
  const result = await unlessAborted(Promise.race(results), signal()).finally(() => done.abort())
  if (result) return result
  throw new OfficeError(
    'interrupted',
    `stopped before you had logged in. Your credential stays in ${out}; repeat the command to go on`,
  )
}

const PASTE = `This machine shows no browser. Open the address on another device and log in there. Its \
browser ends at a page that it cannot show, because that page is
on this machine: copy the page's whole address, which begins with http://127.0.0.1, and paste it here (it \
stays hidden): `

function printNextSteps(
  { title, series, registrars, opensAt }: Member,
  { election, hidesWhoVotes, closesAt, receipts }: EnrolmentFile,
  isSure: boolean,
  out: string,
  context: CommandContext,
): void {
  const servers = registrarsIn(receipts)
  if (2 * servers <= registrars.length)
    context.warn(
      `the election has ${registrars.length} registrars. If more of them have published a server, ` +
        'enrol again with another --out and all servers after --log-in: one server can conceal the others',
    )

  const state = isSure ? 'You have enrolled' : 'A server has refused your entry, so you may not be enrolled'
  const serversHave = servers === 1 ? 'One server has' : `${servers} servers have`
  context.say(
    `${state} for ${oneLine(series?.name ?? title)}. ${serversHave} stored your entry.`,
    '',
    `${out}  ${context.stress('private')}: your credential. You need it to vote. ` +
      `Keep it secret. It cannot be replaced after ${localTime(closesAt)}.`,
    `${enrolmentPath(out)}  the receipts, in case you are missing on the roll`,
    '',
    hidesWhoVotes
      ? 'The registrars cannot see whether you vote, only that you have enrolled: ' +
          'the trustees shuffle all credentials before they are on the roll.'
      : 'The registrars can see whether you vote, but not what: they know which credential is yours.',
    '',
    `Until ${localTime(closesAt)} you can enrol again, for example if you lose the file. ` +
      'The newest entry that most servers have counts.',
    ...checkAdvice({ uuid: election, opensAt }, out, context),
  )
}
