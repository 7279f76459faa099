/**
 * An enrolment server in the process of a test, for an election without an exchange unless the test gives
 * one. It needs only an identity provider.
 */
import { createHash } from 'node:crypto'
import { writeEvidence } from '../../../apps/enrolment/evidence/file.ts'
import type { EnrolmentSigner } from '../../../apps/enrolment/serving/enrolment-server.ts'
import { type EnrolmentSettings, parseSettings } from '../../../apps/enrolment/settings.ts'
import {
  type EnrolmentDependencies,
  type EnrolmentOptions,
  type RunningEnrolmentServer,
  startEnrolmentServer,
} from '../../../apps/enrolment/start.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { serverKeyBytes } from '../../../client/enrolment/receipts.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { publicKeyOf, sign } from '../../../core/crypto/signatures.ts'
import { createLogger } from '../../../node/system/log/logger.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { reservePorts } from '../processes/ports.ts'
import { CLIENT_SECRET, type IdentityProvider } from './identity-provider.ts'

export interface TestEnrolmentServerOptions
  extends Partial<Omit<EnrolmentOptions, 'settings' | 'voters' | 'key'>> {
  readonly provider: Pick<IdentityProvider, 'issuer'>
  /**
   * The list of voters as CSV. Log-ins are compared with the column `email`, unless the settings say
   * otherwise.
   */
  readonly voters: string
  /** Addresses of pages to which a log-in may return. Programs on this machine need none. */
  readonly pages?: readonly string[]
  /** The private key of the registrar, 32 bytes. */
  readonly registrarKey?: Uint8Array
  /** Further settings under `provider`, as a registrar writes them. */
  readonly written?: object
  readonly settings?: Partial<EnrolmentSettings>
  readonly dependencies?: Partial<EnrolmentDependencies>
  /** The port of the server, if the test must know it before. */
  readonly port?: number
  /** Ports of the other servers of the election. */
  readonly others?: readonly number[]
}

/** The id (UUID) of the election, unless the test gives another one. */
export const SERVER_ELECTION = 'ENroLmentE1ect'

export interface TestEnrolmentServer extends RunningEnrolmentServer {
  /** All lines that it has logged. */
  readonly log: readonly string[]
}

/**
 * Starts a server that is open for an hour. Its number among the servers, from 1, follows from its client id.
 */
export async function anEnrolmentServer(options: TestEnrolmentServerOptions): Promise<TestEnrolmentServer> {
  const {
    provider,
    others = [],
    dependencies,
    settings: changes,
    registrarKey = keyOf('registrar'),
  } = options
  const port = options.port ?? (await reservePorts(1))
  const address = `http://127.0.0.1:${port}/`
  const network = options.network ?? toHex(keyOf('network'))
  const clientId = changes?.provider?.clientId ?? 'desk-1'
  const clients = ['desk-1', 'desk-2', 'desk-3'].filter((one) => one !== clientId)
  const now = dependencies?.now?.() ?? Date.now()
  const settings: EnrolmentSettings = {
    ...parseSettings(
      JSON.stringify({
        election: SERVER_ELECTION,
        genesis: 'genesis.json',
        key: 'desk.json',
        data: 'data',
        opens: new Date(now - 60_000).toISOString(),
        closes: new Date(now + 3_600_000).toISOString(),
        listen: `127.0.0.1:${port}`,
        address,
        contact: 'City clerk, +30 21 0000 0000',
        pages: options.pages ?? [],
        voters: { file: 'voters.csv' },
        person: { email: 'email' },
        provider: { issuer: provider.issuer, name: 'The town account', clientId, ...options.written },
        desks: others.map((other, i) => ({ address: `http://127.0.0.1:${other}/`, clientId: clients[i] })),
        confirmation: 'post',
      }),
      'enrolment.yaml',
    ),
    ...changes,
  }
  const log: string[] = []
  const desk = await startEnrolmentServer(
    {
      registrar: 'Athens',
      electionName: 'The bridge',
      clientSecret: CLIENT_SECRET,
      ...options,
      network,
      settings,
      voters: unwrap(readVoterList(utf8(options.voters))),
      key: anEnrolmentSigner(network, settings.election, registrarKey, settings.closesAt + 86_400_000),
    },
    {
      database: createMemoryDatabase(),
      logger: createLogger('debug', { write: (line) => void log.push(line) }),
      ...dependencies,
    },
  )
  return { ...desk, log }
}

/** Writes a server's evidence to `path`, and returns that path. */
export async function exportEvidenceOf(
  { terms, book }: RunningEnrolmentServer,
  registrarKey: Uint8Array,
  path: string,
  exportedAt: number,
): Promise<string> {
  const key = anEnrolmentSigner(terms.network, terms.election, registrarKey, terms.closesAt + 86_400_000)
  await writeEvidence(
    path,
    { terms, electionName: 'The bridge', registrar: key.registrar.slice(0, 8), exportedAt },
    book,
    key,
  )
  return path
}

/** Returns a server's key, signed by a registrar. */
export function anEnrolmentSigner(
  network: string,
  election: string,
  registrarKey: Uint8Array,
  until: number,
): EnrolmentSigner {
  const privateKey = keyOf(`desk of ${toHex(publicKeyOf(registrarKey))}`)
  const key = {
    publicKey: toHex(publicKeyOf(privateKey)),
    registrar: toHex(publicKeyOf(registrarKey)),
    until,
  }
  const signature = toHex(sign(serverKeyBytes(network, election, key), registrarKey))
  return { ...key, signature, privateKey }
}

function keyOf(name: string): Uint8Array {
  return new Uint8Array(createHash('sha256').update(name).digest())
}
