/**
 * Creates and opens a test network on this machine: a genesis file, a home for each node, and keys for an
 * administrator and for registrars.
 */

import { join, resolve } from 'node:path'
import { TESTNET_NOTICE_BLOCKS } from '../../../client/governance/intent.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import { countFrom, countWhere } from '../../../core/base/lists.ts'
import { DEFAULT_PARAMETERS, genesisFile } from '../../../core/ledger/genesis.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import type { Card, OfficeCard } from '../../../node/home/card.ts'
import { genesisPath, pathExists, readHome } from '../../../node/home/home.ts'
import type { KeyProtection } from '../../../node/keys/files/keystore.ts'
import type { LogLevel } from '../../../node/system/log/levels.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { makePrivateDirectory, requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { createFounderHome, joinNetwork } from '../../office/founding/founder-home.ts'
import { foundNetwork } from '../../office/founding/founding.ts'
import { createOfficeKey } from '../../office/founding/officer-keys.ts'
import { findFreePorts } from '../ports.ts'

export interface TestnetOptions {
  readonly validators: number
  readonly registrars: number
  readonly basePort?: number
  /** Whether each node also listens on WebSockets, for browsers. */
  readonly websockets?: boolean
  /** Whether each node also serves the web pages. The pages then query all nodes. */
  readonly pages?: boolean
  readonly name: string
  /**
   * The protocol version that the network starts with. Defaults to the newest version, because all nodes of a
   * test network run this release.
   */
  readonly protocol?: number
}

export interface Testnet {
  readonly directory: string
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  readonly genesisPath: string
  readonly administratorKey: string
  readonly registrarKeys: readonly string[]
  readonly nodes: readonly TestnetNode[]
}

export interface TestnetNode {
  readonly name: string
  readonly home: string
  readonly address: string
  /** The address of the node's HTTP endpoints for health, status and metrics; empty if they are off. */
  readonly http: string
  readonly websocket?: string | undefined
  /** The address of the node's web pages. */
  readonly pages?: string | undefined
}

/** Reads a network that {@link createTestnet} has made, with the present settings of its nodes. */
export async function loadTestnet(path: string): Promise<Testnet> {
  const directory = resolve(path)
  const refusal = (why: string): OfficeError =>
    new OfficeError(
      'not-a-testnet',
      `${path} is not a complete test network, because ${why}; choose a new directory`,
    )
  const loadHome = async (name: string): ReturnType<typeof readHome> => {
    const file = join(name, 'genesis.json')
    if (!(await pathExists(join(directory, file)))) throw refusal(`${file} is missing`)
    return readHome(join(directory, name))
  }

  const { genesis, networkId } = await loadHome('node-1')
  const nodes: TestnetNode[] = []
  for (let i = 1; i <= genesis.validators.length; i++) {
    const name = `node-${i}`
    const home = await loadHome(name)
    const validator = genesis.validators.find((candidate) => candidate.name === name)
    if (validator === undefined || !equalBytes(home.networkId, networkId))
      throw refusal(`${name} belongs to another network`)
    const { httpListen, pages } = home.settings
    const [address = '', websocket] = validator.addresses
    const http = httpListen === undefined ? '' : `http://${httpListen}`
    nodes.push({ name, home: home.directory, address, http, websocket, pages: pages && siteAt(pages.listen) })
  }

  return {
    directory,
    genesis,
    networkId,
    genesisPath: genesisPath(directory),
    administratorKey: join(directory, 'administrator.key'),
    registrarKeys: genesis.registrars.map((_, i) => join(directory, `registrar-${i + 1}.key`)),
    nodes,
  }
}

/**
 * Creates keys, homes and the genesis file; refuses a directory that already has a network. Without
 * `protection`, all keys are unencrypted.
 */
export async function createTestnet(
  path: string,
  options: TestnetOptions,
  logLevel: LogLevel = 'info',
  protection?: KeyProtection,
): Promise<Testnet> {
  const directory = resolve(path)
  await makePrivateDirectory(directory)
  await requireFree(genesisPath(directory))

  const ports = await choosePorts(options)
  const sites = options.pages
    ? ports.splice(-options.validators).map((port) => siteAt(`127.0.0.1:${port}`))
    : []
  const homes: string[] = []
  const cards: Card[] = []
  for (let i = 0; i < options.validators; i++) {
    const name = `node-${i + 1}`
    const home = join(directory, name)
    // The first port is for TCP, and the last for HTTP. If there are three, the middle one is for WebSockets.
    const own = ports.filter((_, index) => index % options.validators === i)
    const httpListen = `127.0.0.1:${own.pop()}`
    const listen = own.map((port, k) => `/ip4/127.0.0.1/tcp/${port}${k === 0 ? '' : '/ws'}`)
    // The pages ask the other nodes, too.
    const pages = sites[i] && { pages: { listen: new URL(sites[i]!).host, hosts: sites.toSpliced(i, 1) } }
    const settings = { name, listen, peers: [], verifierThreads: 1, httpListen, logLevel, ...pages }
    cards.push(await createFounderHome(home, { settings, addresses: listen, now: Date.now() }, protection))
    homes.push(home)
  }

  const createKey = async (office: OfficeCard['office'], name: string): Promise<unknown> =>
    cards.push(await createOfficeKey(join(directory, `${name}.key`), { office, name }, protection))
  await createKey('administrator', 'administrator')
  for (let i = 1; i <= options.registrars; i++) await createKey('registrar', `registrar-${i}`)

  const { protocol } = options
  const parameters = { ...DEFAULT_PARAMETERS, noticeBlocks: TESTNET_NOTICE_BLOCKS }
  const genesis = orFail(foundNetwork(options.name, cards, Date.now(), { parameters, protocol }))
  const file = genesisFile(genesis)
  await writeNewFile(genesisPath(directory), file, 0o644)
  for (const home of homes) await joinNetwork(home, file)
  return loadTestnet(directory)
}

function siteAt(listen: string): string {
  return `http://${listen}/`
}

/**
 * Picks one port per node for each service, in this order: TCP, WebSockets (if requested), HTTP, and web
 * pages (if requested).
 */
export async function choosePorts({
  validators,
  basePort,
  websockets,
  pages,
}: TestnetOptions): Promise<number[]> {
  const count = (2 + countWhere([websockets, pages], Boolean)) * validators
  if (basePort === undefined) return [...(await findFreePorts(count))]
  if (basePort + count - 1 > 65_535) throw usageError(`${count} ports from ${basePort} on go beyond 65535`)
  return countFrom(basePort, count)
}
