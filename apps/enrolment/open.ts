/**
 * Opens an enrolment server: reads all files named in the settings, asks the network about the election, and
 * starts the server.
 */
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from '../../client/connection/client.ts'
import type { TrustRoot } from '../../client/types.ts'
import { toHex } from '../../core/base/bytes.ts'
import { hasEndedWithoutResult } from '../../core/ledger/record/status.ts'
import type { Logger } from '../../node/system/log/logger.ts'
import { openLevelDatabase } from '../../storage/level-database.ts'
import { fetchEnrolled } from '../office/acts/roll/enrolled-papers.ts'
import type { Reporter } from '../office/base/diagnostics/reporter.ts'
import { interrupted, OfficeError } from '../office/base/error.ts'
import { makePrivateDirectory } from '../office/base/files/read-write.ts'
import { unclearText } from '../office/importing/tables/table.ts'
import { rescaleList } from '../office/importing/voters/scale.ts'
import type { VoterList } from '../office/importing/voters/voter-list.ts'
import { readVoters } from '../office/importing/voters/voters-file.ts'
import { loadSecretFile } from '../office/mail/settings.ts'
import { choosePeers, readTrust, withClient } from '../office/network/connection.ts'
import { findMissingColumn } from './entries/people.ts'
import { readEnrolmentKey } from './key.ts'
import { FACTS_PAUSE_MS } from './limits.ts'
import { importClientKey } from './log-in/authentication.ts'
import type { EnrolmentSigner } from './serving/enrolment-server.ts'
import { type ElectionFacts, loadFacts, readFacts, saveFacts } from './serving/facts.ts'
import type { EnrolmentSettings } from './settings.ts'
import { type EnrolmentOptions, type RunningEnrolmentServer, startEnrolmentServer } from './start.ts'

/** The validated contents of all files named in the settings. */
export interface ServerFiles
  extends Pick<EnrolmentOptions, 'network' | 'key' | 'voters' | 'clientSecret' | 'mailPassword'> {
  readonly trust: TrustRoot
}

/** Reads all files named in the settings. If there are errors, throws the first one. */
export async function readServerFiles(settings: EnrolmentSettings): Promise<ServerFiles> {
  const files = await tryServerFiles(settings)
  if ('faults' in files) throw files.faults[0]
  return files
}

/** Reads all files named in the settings. Returns their contents, or all errors. */
export async function tryServerFiles(
  settings: EnrolmentSettings,
): Promise<ServerFiles | { readonly faults: readonly unknown[] }> {
  const { provider, confirmation } = settings
  const faults: unknown[] = []
  const attempt = <T>(reading: Promise<T>): Promise<T | undefined> =>
    reading.catch((error: unknown) => void faults.push(error))

  const keyed = await attempt(readTrustAndKey(settings))
  const voters = await attempt(readPeople(settings))
  const clientSecret = await attempt(loadSecretFile(provider.secretFile))
  if (provider.authentication === 'private_key_jwt' && clientSecret !== undefined)
    await attempt(importClientKey(clientSecret))
  const mailPassword = await attempt(
    loadSecretFile(confirmation === 'post' ? undefined : confirmation.passwordFile),
  )

  if (keyed === undefined || voters === undefined || faults.length > 0) return { faults }
  return { ...keyed, voters, clientSecret, mailPassword }
}

async function readTrustAndKey(
  settings: EnrolmentSettings,
): Promise<Pick<ServerFiles, 'trust' | 'network' | 'key'>> {
  const trust = await readTrust(settings.genesis)
  const network = toHex(trust.networkId)

  const key = await readEnrolmentKey(settings.key, { network, election: settings.election })
  if (key.until < settings.closesAt)
    throw new OfficeError(
      'desk-key-expires',
      `${settings.key} is valid until ${new Date(key.until).toISOString()}, but enrolment ends later: ` +
        'make a new key with a later --until',
    )

  return { trust, network, key }
}

/** Reads the list of voters, and checks that it has the columns needed to match a log-in to a voter. */
export async function readPeople({
  voters: { file, ...options },
  person,
  confirmation,
}: Pick<EnrolmentSettings, 'voters' | 'person' | 'confirmation'>): Promise<VoterList> {
  const list = await readVoters(file, { ...options, isInUse: true })

  const missing = findMissingColumn(list, person)
  if (missing !== undefined)
    throw new OfficeError(
      'column-missing',
      `${file} has no column "${missing}", which the setting person compares with the log-in`,
    )

  if (confirmation !== 'post' && list.layout.columns.email === undefined)
    throw new OfficeError(
      'column-missing',
      `${file} has no column with e-mail addresses; add one, or set confirmation: post`,
    )
  return list
}

/**
 * Opens the enrolment server. First waits until the trustees have made the encryption key of each exchange,
 * because voters' devices need these keys.
 */
export async function openEnrolmentServer(
  settings: EnrolmentSettings,
  reporter: Pick<Reporter, 'signal'>,
  logger: Logger,
): Promise<RunningEnrolmentServer> {
  const files = await readServerFiles(settings)
  const { unclear = [] } = files.voters
  if (unclear[0] !== undefined)
    logger.warn('the list of voters has unclear cells', {
      cells: unclear.length,
      first: unclearText(unclear[0]),
    })

  await makePrivateDirectory(settings.data)
  const withNetwork: WithNetwork = (use) => withNodes(settings, files, reporter, use)
  const facts = await fetchFacts(settings, withNetwork, reporter, logger)
  const registrar = registrarOf(facts, files.key)
  const options = { ...files, ...facts, voters: scaleVoters(facts, files), settings, registrar }

  const database = await openLevelDatabase(join(settings.data, 'entries'))
  const ask = (): Promise<boolean> =>
    withNetwork(async (client) =>
      (await fetchEnrolled(client, settings.election)).every(hasEndedWithoutResult),
    )

  return startEnrolmentServer(options, {
    cancellation: { ask },
    database,
    logger,
    casting: { withNetwork, directory: settings.data },
  })
}

/** Connects to the nodes named in the settings, and calls `use` with a client. */
export function withNodes<T>(
  { peers }: Pick<EnrolmentSettings, 'peers'>,
  { trust }: Pick<ServerFiles, 'trust'>,
  { signal }: Pick<Reporter, 'signal'>,
  use: (client: Client) => Promise<T>,
): Promise<T> {
  const { peers: addresses, ...following } = choosePeers(trust, peers)
  return withClient(trust, addresses, { signal, warn: () => {} }, ({ client }) => use(client), following)
}

/** Returns the list with its weights in the scale of the election and its exchanges. */
export function scaleVoters({ weightScale, exchanges }: ElectionFacts, { voters }: ServerFiles): VoterList {
  return rescaleList(voters, weightScale ?? (exchanges.length > 0 ? 1 : undefined))
}

export function registrarOf({ registrars }: ElectionFacts, key: EnrolmentSigner): string {
  const [, name] = registrars.find(([publicKey]) => publicKey === key.registrar) ?? []
  if (name !== undefined) return name
  throw new OfficeError(
    'unknown-registrar',
    'the key of this server was signed by no registrar of the election',
  )
}

type WithNetwork = <T>(use: (client: Client) => Promise<T>) => Promise<T>

async function fetchFacts(
  { data, election }: EnrolmentSettings,
  withNetwork: WithNetwork,
  reporter: Pick<Reporter, 'signal'>,
  logger: Logger,
): Promise<ElectionFacts> {
  const saved = await loadFacts(data, election)
  for (let isTold = false; ; isTold = true) {
    const facts = await withNetwork((client) => readFacts(client, election)).catch((error: unknown) => {
      // The client's failures are no `OfficeError`. Saved facts never overrule a refusal of the present ones.
      const isRefused = error instanceof OfficeError && error.code !== 'no-peer'
      if (saved === undefined || isRefused) throw error
      logger.warn('no node of the network answers; the server opens with what it knew before')
      return saved
    })
    if (facts !== undefined) {
      await saveFacts(data, facts)
      return facts
    }
    if (!isTold) logger.info('waiting for the trustees, who are still making the keys of the exchange')
    await wait(FACTS_PAUSE_MS, undefined, { signal: reporter.signal() }).catch(interrupted)
  }
}
