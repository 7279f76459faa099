/**
 * The offices of an election whose voters log in: a town with three registrars, an enrolment server of each,
 * and a real identity provider.
 */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import { runCommandLine } from '../../../apps/cli/run.ts'
import { asResult } from '../../../client/error.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { auditArchive } from '../../../core/election/audit/audit.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import type { Phase } from '../../../core/ledger/types.ts'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { BARE_TERMS } from '../office/publication.ts'
import { officialRejections } from '../processes/official-tool.ts'
import {
  type NodeProcess,
  type ProcessRun,
  psephosJson,
  spawnEnrolmentServer,
} from '../processes/processes.ts'
import { DRAFT, type RunningTown } from '../processes/town.ts'
import { forbiddenIn, type LoggedVoter } from './forbidden-in-logs.ts'
import { anIdentityProvider, CLIENT_SECRET, type IdentityProvider, logInByForm } from './identity-provider.ts'

const DESKS: readonly number[] = [1, 2, 3]

export interface LogInOffice {
  readonly town: RunningTown
  readonly provider: IdentityProvider
  /** Names on the list of voters, which are also those at the provider. */
  readonly voters: readonly string[]
  /** The first of three ports for the servers. */
  readonly port: number
  /** Addresses of the voters' page. */
  readonly pages: readonly string[]
  readonly registrars: readonly string[]
  readonly home: readonly string[]
  readonly path: (name: string) => string
}

/** Seconds from the draft on. Servers look every ten seconds whether the exchange is open. */
export interface LogInTimes {
  readonly enrolled: number
  readonly exchange: readonly [opens: number, closes: number]
  readonly vote: readonly [opens: number, closes: number]
}

/** An election under way. */
export interface EnrollingElection {
  readonly uuid: string
  readonly exchange: string
  readonly startedAt: number
  readonly times: LogInTimes
}

export interface SpawnedEnrolmentServer {
  readonly address: string
  readonly config: string
  readonly process: NodeProcess
}

/** The addresses of the servers, from this port on. */
export const enrolmentServersFrom = (port: number): readonly string[] =>
  DESKS.map((desk) => `http://127.0.0.1:${port + desk - 1}/`)

/**
 * Writes the list of voters, and starts the provider. The network must have three registrars. `others` can
 * log in, and are not on the list; `twins` are on two lines.
 */
export async function aLogInOffice(
  town: RunningTown,
  {
    voters,
    others = [],
    twins = [],
    ...more
  }: Pick<LogInOffice, 'voters' | 'port' | 'pages' | 'path'> & {
    readonly others?: readonly string[]
    readonly twins?: readonly string[]
  },
): Promise<LogInOffice> {
  const { path } = more
  const claimsOf = (name: string) => ({ email: `${name}@town.example`, email_verified: true })
  const people = [...voters, ...others, ...twins].map((name) => [name, claimsOf(name)] as const)
  const provider = await anIdentityProvider(Object.fromEntries(people))
  writeFileSync(path('secret.txt'), CLIENT_SECRET, { mode: 0o600 })
  const rows = [...voters, ...twins, ...twins].map((name, i) => `${name} ${i},${name}@town.example`)
  writeFileSync(path('voters.csv'), ['name,email', ...rows].join('\n'))
  const [first] = town.registrarKeys
  const registrars = DESKS.map((desk) => first.replace('registrar-1', `registrar-${desk}`))
  return { ...more, town, provider, voters, registrars, home: ['--home', town.homes[0] ?? ''] }
}

/**
 * Drafts an election with an exchange, and waits until the trustees have made the key of the exchange. `file`
 * has other questions than {@link DRAFT}.
 */
export async function draftExchanged(
  { town, home, path, voters }: LogInOffice,
  times: LogInTimes,
  file: object = DRAFT,
): Promise<EnrollingElection> {
  const startedAt = Date.now()
  const at = (seconds: number): string => new Date(startedAt + seconds * 1000).toISOString()
  const [[opensAt, closesAt], [from, to]] = [times.exchange, times.vote]
  const exchange = { opensAt: at(opensAt), closesAt: at(closesAt), voters: voters.length, reserve: false }
  writeFileSync(
    path('draft.json'),
    JSON.stringify({ ...BARE_TERMS, ...file, opensAt: at(from), closesAt: at(to), exchange }),
  )
  const args = ['election', 'draft', path('draft.json'), '--key', town.administratorKey, ...home, '--yes']
  const made = await psephosJson<{ election: string; exchanges: readonly { uuid: string }[] }>(args)
  assert.equal(made.exchanges.length, 1)
  const { uuid } = made.exchanges[0]!
  await town.client.waitFor(uuid, (_, { step }) => step === 'done', times.enrolled * 1000)
  return { uuid: made.election, exchange: uuid, startedAt, times }
}

/** Starts a server for each registrar. All of them know each other. */
export async function openEnrolmentServers(
  { provider, registrars, home, town, path, port, pages }: LogInOffice,
  { uuid, startedAt, times }: EnrollingElection,
  program?: string,
): Promise<readonly SpawnedEnrolmentServer[]> {
  const addresses = enrolmentServersFrom(port)
  const clientOf = (desk: number): string => `desk-${desk}`
  return Promise.all(
    DESKS.map(async (desk) => {
      const key = path(`desk-${desk}-${uuid}.key`)
      const registrar = registrars[desk - 1] ?? ''
      await psephosJson(['enrolment', 'key', uuid, '--key', registrar, '--out', key, ...home])
      const config = path(`desk-${desk}-${uuid}.yaml`)
      const address = addresses[desk - 1]!
      const settings = {
        election: uuid,
        genesis: town.genesis,
        peers: town.addresses,
        key,
        data: path(`desk-${desk}-${uuid}`),
        opens: new Date(startedAt - 1000).toISOString(),
        closes: new Date(startedAt + times.enrolled * 1000).toISOString(),
        listen: new URL(address).host,
        address,
        pages,
        contact: 'the town hall',
        voters: { file: path('voters.csv') },
        person: { email: 'email' },
        provider: {
          issuer: provider.issuer,
          name: 'The town account',
          clientId: clientOf(desk),
          secretFile: path('secret.txt'),
        },
        desks: DESKS.filter((other) => other !== desk).map((other) => ({
          address: addresses[other - 1]!,
          clientId: clientOf(other),
        })),
        confirmation: 'post',
      }
      // JSON is YAML, too.
      writeFileSync(config, JSON.stringify(settings))
      return { address, config, process: await spawnEnrolmentServer(config, program) }
    }),
  )
}

/** Enrols by the command, and logs in with a browser at the address that it prints. */
export async function enrolByCommand(
  { home }: Pick<LogInOffice, 'home'>,
  name: string,
  options: readonly string[],
): Promise<ProcessRun> {
  let [stdout, stderr] = ['', '']
  let browsing: Promise<void> | undefined
  const exitCode = await runCommandLine(['credentials', 'enrol', ...options, ...home], {
    stdout: { write: (text) => (stdout += text) },
    stderr: {
      write: (text) => {
        stderr += text
        const door = /http\S+\/log-in\?\S+/.exec(text)?.[0]
        if (door !== undefined) browsing = browse(door, name)
      },
    },
    stdin: (async function* () {})(),
    signal: () => AbortSignal.timeout(MAX_WAIT_MS),
    self: ['psephos'],
    version: '1.2.3',
  })
  await browsing
  return { exitCode, stdout, stderr }
}

async function browse(door: string, name: string): Promise<void> {
  const { origin, pathname, hash } = await logInByForm(door, name)
  assert.ok((await fetch(origin + pathname, { method: 'POST', body: hash })).ok)
}

/**
 * After the end of enrolment, every registrar makes the exchange's roll from the evidence of these servers,
 * and all get the same.
 */
export async function rollOfTickets(
  { path, voters }: LogInOffice,
  { uuid, exchange, startedAt, times }: EnrollingElection,
  desks: readonly SpawnedEnrolmentServer[],
): Promise<string> {
  await wait(Math.max(0, startedAt + times.enrolled * 1000 - Date.now()))
  const evidence = await Promise.all(
    desks.map(async ({ config }, i) => {
      const out = path(`desk-${i + 1}-${uuid}.evidence`)
      await psephosJson(['enrolment', 'export', '--config', config, '--out', out])
      return out
    }),
  )
  const rolls = await Promise.all(
    DESKS.map(async (registrar) => {
      const out = ['--out', path(`tickets-${registrar}-${uuid}`)]
      const list = ['--voters', path('voters.csv')]
      const made = await psephosJson<{
        readonly enrolled: number
        readonly rolls: readonly { readonly election: string; readonly roll: string }[]
      }>(['enrolment', 'roll', ...evidence, ...list, ...out])
      assert.equal(made.enrolled, voters.length)
      assert.deepEqual(
        made.rolls.map(({ election }) => election),
        [exchange],
      )
      return made.rolls[0]!.roll
    }),
  )
  const [first, ...others] = rolls.map((roll) => readFileSync(roll, 'utf8'))
  for (const other of others) assert.equal(other, first)
  return rolls[0]!
}

/** One registrar publishes a roll, and others sign it until enough have. */
export async function signRoll({ registrars, home }: LogInOffice, uuid: string, roll: string): Promise<void> {
  for (const [i, key] of registrars.entries()) {
    const command = i === 0 ? 'publish' : 'sign'
    const args = ['roll', command, uuid, roll, '--key', key, ...home]
    if ((await psephosJson<{ accepted: boolean }>(args)).accepted) return
  }
  assert.fail('all registrars have signed, but the roll is not accepted')
}

/** Waits until an election has come to this phase, or is abandoned. */
export async function settled({ town }: LogInOffice, uuid: string, phase: Phase): Promise<Phase> {
  const read = await asResult(town.client.waitFor(uuid, (record) => record.phase === phase, 2 * MAX_WAIT_MS))
  if (!read.ok) assert.match(read.error.detail, /abandoned/)
  return read.ok ? phase : 'abandoned'
}

/**
 * The official tool accepts both archives, half of the voters said yes, and the exchange's has no public
 * credential with which somebody votes.
 */
export async function checkArchives(
  { town, voters }: LogInOffice,
  { uuid, exchange }: EnrollingElection,
  credentials: readonly string[],
): Promise<void> {
  const archives = await Promise.all(
    [uuid, exchange].map(async (one) => (await town.client.export(one)).archive),
  )
  for (const [i, one] of [uuid, exchange].entries()) {
    assert.deepEqual(officialRejections(archives[i]!, one), [])
    assert.ok(auditArchive(archives[i]!).ok)
  }
  const yes = Math.ceil(voters.length / 2)
  const { record } = await town.client.election(uuid)
  assert.deepEqual(record.result, [[BigInt(yes), BigInt(voters.length - yes)]])
  const boards = archives.map((archive) => Buffer.from(archive).toString('latin1'))
  for (const credential of credentials) {
    const own = toHex(publicCredential(credentialSecret(uuid, credential)))
    assert.deepEqual(
      boards.map((board) => board.includes(own)),
      [true, false],
    )
  }
}

/** No log of a node or server says who enrolled, or what they handed in. */
export function checkLogs(
  { town }: LogInOffice,
  desks: readonly SpawnedEnrolmentServer[],
  voters: readonly LoggedVoter[],
): void {
  const processes = [...town.nodes.values(), ...desks.map((desk) => desk.process)]
  assert.deepEqual(
    forbiddenIn(
      processes.map((one) => one.log()),
      voters,
    ),
    [],
  )
}
