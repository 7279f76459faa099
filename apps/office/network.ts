/** Connects to a network through some of its peers. */
import { setTimeout as wait } from 'node:timers/promises'
import {
  type Client,
  type ClientDependencies,
  type ClientOptions,
  clientOf,
  connect,
  createClientTransport,
  type Trust,
  validatorAddresses,
} from '../../client/index.ts'
import type { Genesis } from '../../core/ledger/index.ts'
import type { Transport } from '../../network/index.ts'
import { withoutWebSockets } from '../../network/multiaddrs.ts'
import { readHome, requireGenesis } from '../../node/home/home.ts'
import { interrupted, OfficeError, usageError } from './error.ts'
import { readInput } from './files.ts'
import { GENESIS_BYTES_MAX } from './limits.ts'
import type { Reporter } from './reporter.ts'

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

type MoreOptions = Partial<
  Pick<ClientDependencies, 'store' | 'shelf' | 'wallClock'> &
    Pick<ClientOptions, 'trustingPeriodMs' | 'canDial'>
>

/** Connects, runs `use`, and closes the connection. */
export async function withClient<T>(
  trust: Trust,
  peers: readonly string[],
  reporter: Pick<Reporter, 'signal' | 'warn'>,
  use: (connection: Connection) => Promise<T>,
  more: MoreOptions = {},
): Promise<T> {
  const connection = await openClient(trust, peers, reporter, more)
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
  reporter: Pick<Reporter, 'signal' | 'warn'>,
  more: MoreOptions = {},
): Promise<Connection & { close(): Promise<void> }> {
  if (peers.length === 0)
    throw new OfficeError('no-peer', 'the genesis file has no address of a peer; give one with --peer')
  const signal = reporter.signal()
  const { trustingPeriodMs, canDial, ...dependencies } = more
  const { reader, transport, close } = await connect(
    { trust, peers, canDial, trustingPeriodMs },
    {
      ...dependencies,
      createTransport: createClientTransport,
      sleep: (ms) => wait(ms, undefined, { signal }).catch(interrupted),
      onWarning: reporter.warn,
    },
  )
  return { trust, client: clientOf(reader), transport, close }
}

/** Lists the validators' addresses that commands can dial, in the order in which to try them. */
export function genesisPeers({ validators }: Genesis): readonly string[] {
  return validatorAddresses(validators.map(({ addresses }) => ({ addresses: withoutWebSockets(addresses) })))
}
