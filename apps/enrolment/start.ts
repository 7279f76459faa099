/** Starts an enrolment server from its settings and its database. */

import { setTimeout as wait } from 'node:timers/promises'
import type { Entry } from '../../client/api/enrolment-messages.ts'
import { present } from '../../core/base/present.ts'
import { parseListenAddress } from '../../node/system/listen-address.ts'
import type { Logger } from '../../node/system/log/logger.ts'
import type { Database } from '../../storage/types.ts'
import type { VoterList } from '../office/importing/voters/voter-list.ts'
import { EntryCheck, findNamedVoter } from './entries/entry.ts'
import { EntryStore } from './entries/entry-store.ts'
import { VoterIndex } from './entries/people.ts'
import { buildTerms, type EnrolmentTerms, indexExchanges } from './entries/terms.ts'
import { CANCELLATION_PAUSE_MS, STATE_LENGTH_MAX } from './limits.ts'
import { startKeyCache } from './log-in/key-cache.ts'
import { findImposture } from './log-in/kinds.ts'
import { createLogInStates } from './log-in/log-in-state.ts'
import { providerOf } from './log-in/provider.ts'
import { createFailureLog } from './log-in/provider-failures.ts'
import { logInTime, unverifiedParts } from './log-in/token.ts'
import { type RunningServer, startServer } from './server.ts'
import { type CastState, type SubmitterOptions, submitBallots } from './serving/ballot-submitter.ts'
import { type AddresseeLookup, ConfirmationMailer } from './serving/confirmation-mailer.ts'
import { startDayCount } from './serving/day-count.ts'
import { EnrolmentServer, type EnrolmentSigner } from './serving/enrolment-server.ts'
import { type MeteredServer, serveMetrics } from './serving/metrics.ts'
import { buildMailerOptions } from './serving/notice-text.ts'
import type { EnrolmentSettings } from './settings.ts'

/** The data that an enrolment server needs to start. */
export interface EnrolmentOptions {
  readonly settings: EnrolmentSettings
  /** The network id in hexadecimal. */
  readonly network: string
  /** The name of the enrolment server's registrar. */
  readonly registrar: string
  /** The name of the election, for e-mails. */
  readonly electionName: string
  /**
   * Each exchange as a Belenios election in JSON. Empty if the election has no exchange: the tickets are then
   * the election's credentials.
   */
  readonly exchanges?: readonly string[]
  readonly series?: EnrolmentTerms['series']
  readonly voters: VoterList
  readonly key: EnrolmentSigner
  /** The secret that the identity provider shares with this enrolment server. */
  readonly clientSecret?: string | undefined
  readonly mailPassword?: string | undefined
}

export interface EnrolmentDependencies {
  /**
   * Options for submitting the ballots of exchanges. Without this option, the server leaves that job to the
   * other enrolment servers.
   */
  readonly casting?: Omit<SubmitterOptions, 'exchanges'>
  /** How the server learns that its election is cancelled. */
  readonly cancellation?: CancellationOptions
  /** The database for the entries. The enrolment server closes it when it stops. */
  readonly database: Database
  readonly logger: Logger
  /** Returns the time in milliseconds since 1970. */
  readonly now?: () => number
}

export interface RunningEnrolmentServer {
  readonly address: string
  readonly port: number
  readonly terms: EnrolmentTerms
  readonly book: EntryStore
  /** The number of voters on the list. */
  readonly eligible: number
  /** Stops accepting entries, and waits until all accepted entries are on the disk. */
  stop(): Promise<void>
}

/** Starts an enrolment server, even if the identity provider or the mail server is unreachable. */
export async function startEnrolmentServer(
  options: EnrolmentOptions,
  { database, logger, casting, cancellation, now = Date.now }: EnrolmentDependencies,
): Promise<RunningEnrolmentServer> {
  const { settings, key } = options
  const { address, contact, confirmation, provider: idp } = settings
  const terms = buildTerms(settings, options)
  const people = new VoterIndex(options.voters, terms.person, terms.assignsAddresses)
  const book = await openStore(database, people, terms, logger)

  const imposture = findImposture(idp, Object.keys(terms.person))
  // The server cannot see whether the provider has locked the names, so it still starts.
  if (imposture !== undefined) logger.warn('users may choose their names', { reason: imposture })

  const provider = providerOf(settings, options)
  const keys = await startKeyCache(book, provider, logger)

  const { registrar, mailPassword: password } = options
  const { network, election, opensAt, closesAt, acceptsSessions } = terms
  const messages = buildMailerOptions(confirmation, { ...options, contact, password, acceptsSessions })
  const addressee: AddresseeLookup = async (id) => {
    const stored = await book.get(id)
    const index = stored && voterIndexOf(people, stored.entry)
    return index === undefined ? undefined : { ...people.all[index]!, hasReplaced: book.hasReplaced(index) }
  }
  const mailer = messages && new ConfirmationMailer(messages, book, addressee, logger)

  const count = startDayCount(logger, now)
  const faults = createFailureLog(count, logger, now)
  const stateLengthMax = idp.kind === 'digital-authentication-app' ? STATE_LENGTH_MAX : undefined
  const enrolment = new EnrolmentServer({
    notice: {
      version: 1,
      network,
      election,
      opensAt,
      closesAt,
      desks: [settings, ...settings.desks].map((server) => new URL(server.address).href),
      registrar,
      provider: idp.name,
      ...present({ contact }),
    },
    clientId: idp.clientId,
    key,
    pages: settings.pages,
    check: new EntryCheck(terms, people, keys.keys),
    book,
    keys,
    provider,
    faults,
    logInStates: createLogInStates(key.privateKey, now, settings.pages, stateLengthMax),
    now,
    ...(mailer && { onEntry: (id) => mailer.add(id) }),
  })

  const eligible = people.all.length
  const exchanges: Record<string, CastState> = {}
  const metered: MeteredServer = {
    terms,
    eligible,
    exchanges,
    count,
    now,
    enrolled: () => book.enrolled,
    isProviderUp: () => keys.isUp() && !faults.isRefused(),
    isMailUp: () => mailer?.isUp,
  }

  let submitting: Promise<void> | undefined
  const stopAll = async (): Promise<void> => {
    await Promise.all([mailer?.stop(), submitting])
    keys.stop()
    count.stop()
    await book.close()
  }
  const server = await serve(enrolment, settings, metered, logger).catch(async (error: unknown) => {
    await stopAll()
    throw error
  })

  await mailer?.start()
  const stopping = new AbortController()
  const parts = { book, logger, signal: stopping.signal }
  const uuids = [...indexExchanges(terms).keys()]
  if (casting !== undefined && uuids.length > 0)
    submitting = submitBallots({ ...casting, exchanges: uuids }, exchanges, parts)
  const watch = cancellation && watchForCancellation(cancellation, enrolment, parts)

  logger.info('the enrolment server is open', { enrolled: book.enrolled, eligible })
  return {
    address,
    port: server.port,
    terms,
    book,
    eligible,
    stop: async () => {
      stopping.abort()
      await server.stop()
      await Promise.all([stopAll(), watch])
      logger.info('the enrolment server is closed')
    },
  }
}

/** Opens the stored entries, and logs how many no longer count because the list or a setting has changed. */
async function openStore(
  database: Database,
  people: VoterIndex,
  terms: EnrolmentTerms,
  logger: Logger,
): Promise<EntryStore> {
  let unfit = 0
  let unverified = 0
  const { book, strangers } = await EntryStore.open(database, (entry) => {
    const parts = unverifiedParts(entry.token)
    if (parts.length !== (terms.signedUserinfo ? 2 : 1) || !logInTime(parts[0]!, terms).ok) unfit++
    if (people.isUnverified(parts.at(-1)!)) unverified++
    return voterIndexOf(people, entry)
  })

  const unlisted = strangers - unverified
  if (unlisted > 0)
    logger.warn('some enrolled people are no longer on the list of voters', { entries: unlisted })
  const logLost = (entries: number, reason: string): void => {
    if (entries > 0)
      logger.error('stored entries will not get on the roll with these settings', { entries, reason })
  }
  logLost(
    unverified,
    'their tokens do not say that the e-mail address is verified; ' +
      'if people cannot choose their addresses, set provider.assignsAddresses: true at all servers',
  )
  logLost(
    unfit,
    'provider.kind, acceptsSessions or signedUserinfo has changed; undo that, or have voters enrol again',
  )

  return book
}

/** Starts the HTTP server for voters, and the metrics server if the settings name an address for it. */
async function serve(
  enrolment: EnrolmentServer,
  settings: EnrolmentSettings,
  metered: MeteredServer,
  logger: Logger,
): Promise<RunningServer> {
  const { metrics } = settings
  const observed = metrics === undefined ? undefined : await serveMetrics(metrics, metered)
  try {
    const options = { ...settings, listen: parseListenAddress(settings.listen)! }
    const { port, stop } = await startServer(enrolment, options, { count: metered.count, logger })
    return { port, stop: async () => void (await Promise.all([stop(), observed?.stop()])) }
  } catch (error) {
    await observed?.stop()
    throw error
  }
}

/**
 * Finds the person to whom an entry belongs, and returns their index in the list of voters. The entry's token
 * must already be verified.
 */
export function voterIndexOf(people: VoterIndex, { token }: Pick<Entry, 'token'>): number | undefined {
  return findNamedVoter(people, token)?.place
}

export interface CancellationOptions {
  /** Asks the network whether the election is cancelled. If it fails, voters can still enrol. */
  readonly ask: () => Promise<boolean>
  readonly pauseMs?: number
}

/** Asks at intervals until the election is cancelled, and then tells the server. `signal` ends the watch. */
async function watchForCancellation(
  { ask, pauseMs = CANCELLATION_PAUSE_MS }: CancellationOptions,
  enrolment: EnrolmentServer,
  { logger, signal }: { readonly logger: Logger; readonly signal: AbortSignal },
): Promise<void> {
  while (await wait(pauseMs, true, { signal }).catch(() => false)) {
    if (!(await ask().catch(() => false))) continue
    logger.error('the election is cancelled or abandoned, so the server enrols no more voters; stop it')
    return enrolment.cancel()
  }
}
