/**
 * A network of real processes for end-to-end tests, and its offices: administrator, registrar, voters, a
 * client.
 */
import { strict as assert } from 'node:assert'
import { randomBytes } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from '../../../client/connection/client.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { hasErrorCode } from '../../../core/base/unknown.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import type { Transport } from '../../../network/types.ts'
import { readHome } from '../../../node/home/home.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { MAX_WAIT_MS } from '../basics/max-wait.ts'
import { createClient } from '../client/client.ts'
import { BARE_TERMS } from '../office/publication.ts'
import { reservePorts } from './ports.ts'
import {
  HERE,
  MAIN,
  type NodeProcess,
  type ProcessRunOptions,
  psephosJson,
  startNode,
  until,
} from './processes.ts'

/** Homes, keys and a client of a network; whether its nodes run is another matter. */
export interface TownOffices {
  readonly directory: string
  readonly genesis: string
  readonly trust: TrustRoot
  readonly administratorKey: string
  /** Of two registrars; both must sign a roll. */
  readonly registrarKeys: readonly [string, string]
  readonly homes: readonly string[]
  /** Of the nodes, in the order of their homes. */
  readonly addresses: readonly string[]
  /** Where they serve health and metrics, in the same order. */
  readonly http: readonly string[]
  readonly client: Client
  readonly transport: Transport
}

/** A running network. */
export interface RunningTown extends TownOffices {
  /** Running nodes by their place; a killed one is taken out. */
  readonly nodes: Map<number, NodeProcess>
  start(place: number): Promise<void>
  kill(place: number): Promise<void>
  /** Stops client and nodes; fails where a node does not end in order. */
  close(): Promise<void>
}

/** Changes to the genesis file of a test network. */
interface GenesisChanges {
  readonly protocolVersion?: number
  readonly registrarNames?: readonly string[]
  readonly parameters?: Readonly<Record<string, number>>
  /** The IP address of each validator, in place of the loopback address. */
  readonly hosts?: readonly string[]
  /** Returns the addresses that a validator publishes, in place of the one at which the test reaches it. */
  readonly publish?: (address: string) => readonly string[]
}

/** Returns the arguments of `psephos` that make a network, with reserved ports for its nodes. */
export async function testnet(directory: string, validators: number): Promise<readonly string[]> {
  // One for TCP, one for HTTP, and one for WebSockets if the network has them.
  const port = await reservePorts(3 * validators)
  return ['testnet', directory, '--validators', `${validators}`, '--base-port', `${port}`]
}

/**
 * Makes a network with `psephos testnet` (with more options where it needs them, or with another release's
 * program) and a client of it; nothing runs yet.
 */
export async function someOffices(
  directory: string,
  validators: number,
  options: readonly string[] = [],
  {
    registrarNames,
    parameters,
    hosts,
    publish,
    protocolVersion,
    ...run
  }: ProcessRunOptions & GenesisChanges = {},
): Promise<TownOffices> {
  const made = await psephosJson<{
    genesis: string
    administrator: string
    registrars: string[]
    nodes: { home: string; address: string; http: string }[]
  }>([...(await testnet(directory, validators)), '--registrars', '2', ...options], run)
  let text = readFileSync(made.genesis, 'utf8')
  if (registrarNames !== undefined) text = text.replace(/registrar-(\d)/g, (_, n) => registrarNames[n - 1]!)
  if (parameters !== undefined) text = JSON.stringify({ ...JSON.parse(text), parameters })
  if (protocolVersion !== undefined) text = JSON.stringify({ ...JSON.parse(text), protocolVersion })
  const addresses = made.nodes.map(({ address }, place) =>
    address.replace('127.0.0.1', hosts?.[place] ?? '$&'),
  )
  for (const [place, { address }] of made.nodes.entries()) text = text.replace(address, addresses[place]!)
  if (publish !== undefined)
    for (const address of addresses) text = text.replace(address, publish(address).join('", "'))
  if ((registrarNames ?? parameters ?? hosts ?? publish ?? protocolVersion) !== undefined)
    for (const folder of [directory, ...made.nodes.map(({ home }) => home)])
      writeFileSync(join(folder, 'genesis.json'), text)
  const file = new Uint8Array(readFileSync(made.genesis))
  const trust = { genesis: unwrap(parseGenesis(file)), networkId: networkIdOf(file) }
  const transport = await createLibp2pTransport({
    networkId: trust.networkId,
    listen: [],
    bootstrap: [],
    gossip: false,
  })
  await transport.start()
  const client = createClient(
    { trust, peers: addresses },
    {
      transport,
      random: (length) => new Uint8Array(randomBytes(length)),
      now: Date.now,
      sleep: (ms) => wait(ms).then(() => undefined),
    },
  )
  return {
    directory,
    genesis: made.genesis,
    trust,
    administratorKey: made.administrator,
    registrarKeys: [made.registrars[0] ?? '', made.registrars[1] ?? ''],
    homes: made.nodes.map(({ home }) => home),
    addresses,
    http: made.nodes.map(({ http }) => http),
    client,
    transport,
  }
}

/**
 * Makes a network (with options of `psephos testnet`), starts its nodes and waits until all have finalised a
 * block.
 */
export async function aTown(
  directory: string,
  validators: number,
  options: readonly string[] = [],
): Promise<RunningTown> {
  return aStartedTown(await someOffices(directory, validators, options))
}

/** Like {@link aTown}, but the nodes run {@link HERE}, except those at the places of `processes`. */
export async function aTownHere(
  directory: string,
  validators: number,
  options: readonly string[] = [],
  processes: readonly number[] = [],
): Promise<RunningTown> {
  const offices = await someOffices(directory, validators, options)
  return aStartedTown(
    offices,
    offices.homes.map((_, place) => (processes.includes(place) ? MAIN : HERE)),
  )
}

/** Starts one validator {@link HERE} with a short heartbeat and notice, for a test that waits for heights. */
export async function aQuickTownHere(directory: string): Promise<RunningTown> {
  const parameters = { noticeBlocks: 2, heartbeatMs: 300 }
  return aStartedTown(await someOffices(directory, 1, [], { parameters }), [HERE])
}

/**
 * Starts the nodes of a network, each with the program of its place if it has one there, and waits until all
 * have finalised a block.
 */
export async function aStartedTown(
  offices: TownOffices,
  programs: readonly string[] = [],
): Promise<RunningTown> {
  const { homes, transport } = offices
  const nodes = new Map<number, NodeProcess>()
  const town: RunningTown = {
    ...offices,
    nodes,
    start: async (place) => {
      nodes.set(place, await startNode(homes[place] ?? '', [], programs[place]))
    },
    kill: async (place) => {
      await nodes.get(place)?.kill()
      nodes.delete(place)
    },
    close: async () => {
      await transport.stop()
      const codes = await Promise.all([...nodes.values()].map((node) => node.stop()))
      nodes.clear()
      assert.ok(
        codes.every((code) => code === 0),
        `nodes ended with ${codes.join(', ')}`,
      )
    },
  }
  await Promise.all(homes.map((_, place) => town.start(place)))
  for (const home of homes)
    await until(`${home} finalises`, async () => ((await statusOf(home)).height > 0 ? true : undefined))
  return town
}

/**
 * What a node says of itself: over HTTP where it serves that, since a process each time takes a second of a
 * core; else by the command.
 */
export async function statusOf(home: string): Promise<Diagnostics> {
  const { settings } = await readHome(home)
  if (settings.httpListen === undefined) return psephosJson<Diagnostics>(['status', '--home', home])
  // A node closes a connection that is idle, also if that is because this process was busy.
  const answer = await until(`the status of ${home}`, () =>
    fetch(`http://${settings.httpListen}/status`, { headers: { connection: 'close' } }).catch(
      ({ cause }: Error) =>
        hasErrorCode(cause, 'UND_ERR_SOCKET', 'ECONNRESET')
          ? undefined
          : assert.fail(`${home} gives no status: ${cause}`),
    ),
  )
  assert.equal(answer.status, 200)
  return (await answer.json()) as Diagnostics
}

/** Waits until a node has more blocks, or rests while it hears a quorum. */
export async function untilBlocksOrRest(home: string, blocks: number): Promise<void> {
  const target = (await statusOf(home)).height + blocks
  await until(`height ${target} or a rest`, async () => {
    const { height, isResting } = await statusOf(home)
    return height >= target || isResting || undefined
  })
}

/** A trustee that is no validator: its home, and the card by which drafts name it. */
export interface TrusteeHome {
  readonly home: string
  readonly card: { readonly name: string; readonly publicKey: string }
}

/** Makes the home of a trustee in the town's network; its keys lie as the options say. */
export async function aTrusteeHome(
  town: TownOffices,
  name: string,
  options: readonly string[] = ['--unencrypted'],
): Promise<TrusteeHome> {
  const home = join(town.directory, name)
  const init = ['trustee', 'init', '--home', home, '--name', name, '--genesis', town.genesis, ...options]
  const { card } = await psephosJson<Pick<TrusteeHome, 'card'>>(init)
  return { home, card }
}

/** The fields that tests change. */
export interface TownDraftFile {
  readonly name: string
  readonly questions: readonly object[]
  readonly opensAt: string
  readonly closesAt: string
}

/** An election's draft as a file; times are written as people write them. */
export const DRAFT: TownDraftFile = {
  name: 'The bridge',
  questions: [{ question: 'Shall it be built?', answers: ['Yes', 'No'], blank: false, min: 1, max: 1 }],
  opensAt: '+1h',
  closesAt: '+2h',
}

/** What the offices of a town made for one election. */
export interface PreparedTownElection {
  readonly uuid: string
  readonly credentials: readonly string[]
  readonly letters: readonly string[]
  readonly roll: string
}

export interface OpenTownElection extends PreparedTownElection {
  readonly closesAt: number
}

/** Replaces the time for which a command waits until its act is final. */
const TIMEOUT = ['--timeout', `${MAX_WAIT_MS / 1000}`]

/** Drafts an election with the commands. It has only the terms that the file states. */
export async function draft(town: TownOffices, file: object = DRAFT): Promise<string> {
  const path = join(town.directory, 'draft.json')
  // Without an id, the same file would find its earlier election.
  const id = 'papers' in file || 'electorates' in file ? {} : { uuid: createUuid(randomBytes) }
  writeFileSync(path, JSON.stringify({ ...BARE_TERMS, ...id, ...file }))
  const args = ['election', 'draft', path, '--key', town.administratorKey, '--home', town.homes[0] ?? '']
  return (await psephosJson<{ election: string }>([...args, ...TIMEOUT])).election
}

/**
 * Makes credentials and publishes the roll of a drafted election with the commands; both registrars sign it.
 */
export async function aRoll(town: TownOffices, uuid: string, voters: number): Promise<PreparedTownElection> {
  const list = join(town.directory, 'voters.csv')
  const out = join(town.directory, `letters-${uuid}`)
  writeFileSync(list, Array.from({ length: voters }, (_, i) => `voter ${i + 1}\n`).join(''))
  const generate = ['credentials', 'generate', '--voters', list, '--election', uuid, '--out', out]
  const { roll } = await psephosJson<{ roll: string }>([...generate, '--spares', '0'])
  await publish(town, uuid, roll)
  const letters = readdirSync(join(out, 'voters'))
    .sort()
    .map((name) => join(out, 'voters', name))
  const credentials = letters.map((path) => readFileSync(path, 'utf8').trim())
  return { uuid, credentials, letters, roll }
}

/** Has one registrar publish a roll, and both sign it. */
export async function publish(town: TownOffices, uuid: string, roll: string): Promise<void> {
  const sign = (command: string, key: string): Promise<{ accepted: boolean; signatures: number }> =>
    psephosJson(['roll', command, uuid, roll, '--key', key, '--home', town.homes[0] ?? '', ...TIMEOUT])
  const [first, second] = town.registrarKeys
  const published = await sign('publish', first)
  assert.deepEqual([published.accepted, published.signatures], [false, 1], 'one of two has signed')
  assert.equal((await sign('sign', second)).accepted, true)
}

/** Waits until an election has its key and its roll, so that a test may skip to its opening. */
export async function untilFrozen({ client }: TownOffices, uuid: string): Promise<void> {
  await client.waitFor(uuid, ({ phase }) => phase === 'frozen', MAX_WAIT_MS)
}

/** Skips to the opening of an election as soon as it has its key and its roll, and waits until it is open. */
export async function skipToOpening(
  town: TownOffices,
  uuid: string,
  skipTo: (time: number) => unknown,
): Promise<void> {
  await untilFrozen(town, uuid)
  await skipTo((await town.client.election(uuid)).record.draft.opensAt)
  await town.client.waitFor(uuid, ({ phase }) => phase === 'open', MAX_WAIT_MS)
}

/** Drafts an election, publishes its roll with the commands, and skips to its opening. */
export async function anElectionOpenAtOnce(
  town: TownOffices,
  voters: number,
  skipTo: (time: number) => unknown,
  file: object = DRAFT,
): Promise<OpenTownElection> {
  const uuid = await draft(town, file)
  const prepared = await aRoll(town, uuid, voters)
  await skipToOpening(town, uuid, skipTo)
  return { ...prepared, closesAt: (await town.client.election(uuid)).record.draft.closesAt }
}

/** Drafts an election without a roll, and skips to its opening, at which it is abandoned. Returns its id. */
export async function anAbandonedElection(
  town: TownOffices,
  skipTo: (time: number) => unknown,
): Promise<string> {
  const uuid = await draft(town, { ...DRAFT, name: 'Abandoned vote', opensAt: '+10m' })
  await skipTo((await town.client.election(uuid)).record.draft.opensAt)
  await town.client.waitFor(uuid, ({ phase }) => phase === 'abandoned', MAX_WAIT_MS)
  return uuid
}

/** How long before a closing the last block is made. A gap of this length is no standstill. */
const BEFORE_CLOSING_MS = 6000

/**
 * Skips to a closing, but lets the network make a block shortly before it. One jump would be a standstill
 * over the closing, after which the count waits for the registrars. `blockTime` reads the time of the newest
 * block.
 */
export async function skipToClosingAt(
  closesAt: number,
  blockTime: () => Promise<number>,
  skipTo: (time: number) => unknown,
): Promise<void> {
  const before = closesAt - BEFORE_CLOSING_MS
  if (Date.now() < before) {
    await skipTo(before)
    await until('a block shortly before the closing', async () => {
      // Hold the clock, so that a slow machine does not reach the closing first.
      if (Date.now() > closesAt - BEFORE_CLOSING_MS / 3) await skipTo(before)
      return (await blockTime()) >= before || undefined
    })
  }
  if (Date.now() < closesAt) await skipTo(closesAt)
}

/** Like {@link skipToClosingAt}, for the closing of an election. */
export async function skipToClosing(
  { client }: { readonly client: Pick<Client, 'election'> },
  uuid: string,
  skipTo: (time: number) => unknown,
): Promise<void> {
  const closesAt = closingOf((await client.election(uuid)).record)
  await skipToClosingAt(closesAt, async () => (await client.election(uuid)).time, skipTo)
}

/** Skips to the closing of an election, and returns its record as soon as it has a result. */
export async function skipToResult(
  town: TownOffices,
  uuid: string,
  skipTo: (time: number) => unknown,
): Promise<ElectionRecord> {
  await skipToClosing(town, uuid, skipTo)
  return (await town.client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)).record
}
