/** Sets up a client. Commands, trustees, other programs and web pages all use {@link connect} for this. */

import { randomBytes } from '@noble/hashes/utils.js'
import { ignoreError } from '../../core/base/unknown.ts'
import { createDiallingTransport, loadFailureExplainer } from '../../network/hosts/libp2p-transport.ts'
import { fetchLoopbackDirectly } from '../../network/http/direct-fetch.ts'
import { createHttpAndLibp2pTransport } from '../../network/http/hybrid-transport.ts'
import type { Fetch } from '../../network/http/requests.ts'
import type { Transport } from '../../network/types.ts'
import type { Database } from '../../storage/types.ts'
import { orThrow } from '../error.ts'
import { HeaderClient } from '../light/light-client.ts'
import type { ClientOptions } from '../light/options.ts'
import { openLightStore } from '../light/trusted-store.ts'
import { systemSleep } from '../rpc/hedged-request.ts'
import { createPeerSet } from '../rpc/peer-set.ts'
import { monotonicNow } from '../rpc/query.ts'
import { databaseBallotStore, memoryBallotStore } from '../voting/ballot-store.ts'
import type { VotingReader } from '../voting/cast.ts'
import type { ClientDependencies } from './dependencies.ts'

/**
 * The dependencies of {@link connect}. It takes factories for the transport and the database, because it
 * opens both itself.
 */
export interface ConnectDependencies extends Omit<ClientDependencies, 'transport'> {
  /** Creates a transport that sends requests but does not serve any. */
  readonly createTransport: (networkId: Uint8Array, send?: Fetch) => Promise<Transport>
  /** Sends HTTP requests. Default: the platform's `fetch`. */
  readonly send?: Fetch | undefined
  /**
   * Opens the database that stores the trusted block headers and any ballots that are not final yet.
   * Overrides `store` and `shelf`.
   */
  readonly openDatabase?: (() => Promise<Database>) | undefined
}

/** An open connection to a network. */
export interface ClientConnection {
  /** Pass this as the first argument to every function that queries the network. */
  readonly reader: VotingReader
  readonly transport: Transport
  /** Disconnects from all peers and closes the database. */
  close(): Promise<void>
}

/**
 * Connects to a network. Throws a `PsephosError` if the database is damaged or belongs to another network.
 * Other errors pass through unchanged.
 */
export async function connect(
  options: ClientOptions,
  { createTransport, openDatabase, send, ...dependencies }: ConnectDependencies,
): Promise<ClientConnection> {
  const { trust } = options
  let database: Database | undefined
  let transport: Transport | undefined
  const close = async (): Promise<void> => {
    try {
      await transport?.stop()
    } finally {
      await database?.close()
    }
  }

  try {
    database = await openDatabase?.()
    const stores = database && {
      store: orThrow(await openStore(database, options, dependencies.onWarning)),
      shelf: databaseBallotStore(database),
    }
    transport = await createTransport(trust.networkId, send)
    await transport.start()
    const reader = createReader(options, { timeOfDay: Date.now, ...dependencies, ...stores, transport })
    return { reader, transport, close }
  } catch (error) {
    await close().catch(ignoreError)
    throw error
  }
}

async function openStore(
  database: Database,
  { trust }: ClientOptions,
  warn: ClientDependencies['onWarning'],
): ReturnType<typeof openLightStore> {
  const store = await openLightStore(trust, database, warn)
  // Another browser tab may have created or trimmed the store while it was being read. If the store looks
  // damaged, read it once more.
  return store.ok || store.error.code !== 'store-damaged' ? store : openLightStore(trust, database, warn)
}

/** Creates a reader on a transport. The caller starts and stops the transport. */
export function createReader(options: ClientOptions, dependencies: ClientDependencies): VotingReader {
  const { trust, canDial, rotates } = options
  const { transport, shelf = memoryBallotStore(), onWarning, now, setTimer } = dependencies
  const fetchMore = async (): Promise<readonly string[]> => {
    const addresses = await import('../queries/addresses.ts')
      .then(({ fetchAddresses }) => fetchAddresses(reader, dependencies.listAddresses))
      .catch(() => [])
    return addresses.filter((address) => canDial?.(address))
  }

  const peers = createPeerSet(options.peers, transport, onWarning, {
    rotates,
    more: canDial && fetchMore,
    now,
    setTimer,
  })

  const reader: VotingReader = {
    trust,
    peers,
    light: new HeaderClient(options, dependencies, peers),
    shelf,
    random: dependencies.random ?? randomBytes,
    now: now ?? monotonicNow,
    timeOfDay: dependencies.wallClock ?? dependencies.timeOfDay ?? (() => 0),
    sleep: dependencies.sleep ?? systemSleep,
    onWarning,
    onBusy: dependencies.onBusy,
    onAway: dependencies.onAway,
    inLineMs: dependencies.inLineMs,
  }
  return reader
}

/** Creates the transport of a client in Node.js, which reaches peers over HTTP and libp2p. */
export async function createClientTransport(
  networkId: Uint8Array,
  send: Fetch = fetchLoopbackDirectly,
): Promise<Transport> {
  return createHttpAndLibp2pTransport(
    networkId,
    () => createDiallingTransport(networkId),
    refuseRedirects(send),
    await loadFailureExplainer(),
  )
}

/** Wraps `fetch`, so that the error of a redirect names its target. */
function refuseRedirects(send: Fetch): Fetch {
  return async (address, request) => {
    const response = await send(address, { ...request, redirect: 'manual' })
    if (![301, 302, 303, 307, 308].includes(response.status)) return response

    await response.body?.cancel().catch(() => undefined)
    const location = response.headers.get('location') ?? ''
    const target = URL.canParse(location, address) ? ` to ${new URL(location, address).origin}` : ''
    // This extends the error of `fetch`, which the transport explains.
    throw new Error(`unexpected redirect${target} (HTTP status ${response.status})`)
  }
}
