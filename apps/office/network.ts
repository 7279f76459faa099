/**
 * Connects to a network. The command-line options identify the network either by a node's home directory, or
 * by a genesis file and a list of peers.
 */
import { setTimeout as wait } from 'node:timers/promises'
import type { Client, ClientDependencies, ClientOptions, Trust } from '../../client/index.ts'
import { clientOf, connect, createClientTransport, validatorAddresses } from '../../client/index.ts'
import type { Genesis } from '../../core/ledger/index.ts'
import type { Transport } from '../../network/index.ts'
import { isWebSocket, withoutWebSockets } from '../../network/multiaddrs.ts'
import { openHome, type PublicHome, readHome, requireGenesis } from '../../node/home/home.ts'
import { interrupted, OfficeError, usageError } from './error.ts'
import { readInput } from './files.ts'
import { GENESIS_BYTES_MAX } from './limits.ts'
import type { Prompter } from './prompter.ts'

export interface NetworkOptions {
  readonly home?: string
  readonly genesis?: string
  readonly peer?: readonly string[]
}

export interface Connection {
  readonly trust: Trust
  readonly client: Client
  readonly transport: Transport
}

/**
 * Reads the genesis file and the peers' addresses for the network that the options identify. If the options
 * give a node's home, that node's addresses come first in `peers`, and are also returned as `ownPeers`.
 */
export async function networkOf(
  options: NetworkOptions,
  prompter: Pick<Prompter, 'passphrase'>,
): Promise<{
  readonly trust: Trust
  readonly peers: readonly string[]
  readonly ownPeers: readonly string[]
}> {
  if (options.home === undefined || options.genesis !== undefined) {
    const trust = await trustOf(options)
    return { trust, peers: options.peer ?? genesisPeers(trust.genesis), ownPeers: [] }
  }
  const home = await readHome(options.home)
  const { genesis, networkId, settings } = home
  const ownPeers = await ownAddresses(home, prompter)
  const known = [...ownPeers, ...settings.peers, ...genesisPeers(genesis)]
  return { trust: { genesis, networkId }, peers: options.peer ?? known, ownPeers }
}

export async function trustOf({ home, genesis }: NetworkOptions): Promise<Trust> {
  if (home !== undefined && genesis !== undefined) throw usageError('give --home or --genesis, not both')
  if (genesis !== undefined) return readTrust(genesis)
  if (home === undefined) throw usageError('name the network: --home DIR, or --genesis FILE')
  const read = await readHome(home)
  return { genesis: read.genesis, networkId: read.networkId }
}

export async function readTrust(path: string): Promise<Trust> {
  return requireGenesis(await readInput(path, GENESIS_BYTES_MAX), path)
}

export async function withNetwork<T>(
  options: NetworkOptions,
  prompter: Prompter,
  use: (connection: Connection) => Promise<T>,
  more: Pick<ClientDependencies, 'shelf'> = {},
): Promise<T> {
  const { trust, peers } = await networkOf(options, prompter)
  // With `canDial`, the client may also ask validators that joined later. Leave it unset if the user names
  // peers, so that the client asks only those peers.
  const canDial = options.peer === undefined ? (address: string) => !isWebSocket(address) : undefined
  return withClient(trust, peers, prompter, use, { ...more, ...(canDial && { canDial }) })
}

type MoreOptions = Partial<
  Pick<ClientDependencies, 'store' | 'shelf' | 'wallClock'> &
    Pick<ClientOptions, 'trustingPeriodMs' | 'canDial'>
>

/** Like {@link withNetwork}, for a caller that has already read the genesis file and the peers' addresses. */
export async function withClient<T>(
  trust: Trust,
  peers: readonly string[],
  prompter: Pick<Prompter, 'signal' | 'warn'>,
  use: (connection: Connection) => Promise<T>,
  more: MoreOptions = {},
): Promise<T> {
  const connection = await openClient(trust, peers, prompter, more)
  try {
    return await use(connection)
  } finally {
    await connection.close()
  }
}

/** Connects like {@link withClient}. The caller closes the connection. */
export async function openClient(
  trust: Trust,
  peers: readonly string[],
  prompter: Pick<Prompter, 'signal' | 'warn'>,
  more: MoreOptions = {},
): Promise<Connection & { close(): Promise<void> }> {
  if (peers.length === 0)
    throw new OfficeError('no-peer', 'the genesis file has no address of a peer; give one with --peer')
  const signal = prompter.signal()
  const { trustingPeriodMs, canDial, ...dependencies } = more
  const { reader, transport, close } = await connect(
    { trust, peers, canDial, trustingPeriodMs },
    {
      ...dependencies,
      createTransport: createClientTransport,
      sleep: (ms) => wait(ms, undefined, { signal }).catch(interrupted),
      onWarning: prompter.warn,
    },
  )
  return { trust, client: clientOf(reader), transport, close }
}

/**
 * Returns the local addresses of the node that runs from this home. The addresses include the peer id. The
 * node's keys are decrypted only if none of the home's public files contains that id.
 */
async function ownAddresses(
  { directory, settings, peerId }: PublicHome,
  prompter: Pick<Prompter, 'passphrase'>,
): Promise<readonly string[]> {
  const name = peerId ?? (await openHome(directory, prompter.passphrase(`the keys in ${directory}`))).peerId
  return withoutWebSockets(settings.listen)
    .filter((address) => !/\/tcp\/0(?:\/|$)/.test(address))
    .map((address) => address.replace('/ip4/0.0.0.0/', '/ip4/127.0.0.1/').replace('/ip6/::/', '/ip6/::1/'))
    .map((address) => (address.includes('/p2p/') ? address : `${address}/p2p/${name}`))
}

/** Lists the validators' addresses that commands can dial, in the order in which to try them. */
export function genesisPeers({ validators }: Genesis): readonly string[] {
  return validatorAddresses(validators.map(({ addresses }) => ({ addresses: withoutWebSockets(addresses) })))
}
