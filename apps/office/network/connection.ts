/** Connects to a network through some of its peers. */

import { dirname } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type Client, wrapReader } from '../../../client/connection/client.ts'
import { type ClientConnection, connect, createClientTransport } from '../../../client/connection/connect.ts'
import type { ClientDependencies } from '../../../client/connection/dependencies.ts'
import type { ClientOptions } from '../../../client/light/options.ts'
import { checkpointOrGenesisValidators } from '../../../client/rpc/validator-addresses.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { interleaveValidatorAddresses } from '../../../network/page-addresses.ts'
import { isWebSocket, omitWebSocketsIfPossible } from '../../../network/peers/addresses.ts'
import type { Transport } from '../../../network/types.ts'
import { loadCheckpoint, loadCheckpointRoot, toGenesisRoot } from '../../../node/home/checkpoint.ts'
import { parseGenesisOrThrow, readHome } from '../../../node/home/home.ts'
import { accessNamedPath } from '../../../node/home/owner.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { interrupted, isFailure } from '../base/error.ts'
import { readInput } from '../base/files/read-write.ts'
import { GENESIS_BYTES_MAX } from '../base/limits.ts'
import { fetchThroughProxy } from './proxy-fetch.ts'
import { type AddressedValidators, addWebAddresses, ValidatorRoutes } from './validator-routes.ts'

export interface ConnectionOptions {
  readonly home?: string
  readonly genesis?: string
  /** A checkpoint's file. Default: the one in the home, or beside the genesis file. */
  readonly checkpoint?: string
  readonly peer?: readonly string[]
}

export interface NetworkConnection {
  readonly trust: TrustRoot
  readonly client: Client
  readonly transport: Transport
}

export async function trustOf({ home, genesis, checkpoint }: ConnectionOptions): Promise<TrustRoot> {
  if (home !== undefined && genesis !== undefined)
    throw new Refusal('usage', say.connection.named({ isTwice: true }), 'name-network')
  if (genesis !== undefined) return readTrust(genesis, checkpoint)
  if (home === undefined) throw new Refusal('usage', say.connection.named({ isTwice: false }), 'name-network')
  return withCheckpoint(await readHome(home), home, checkpoint)
}

/**
 * Reads a genesis file with this checkpoint, or else with the `checkpoint.json` beside it if there is one.
 */
export async function readTrust(path: string, checkpoint?: string): Promise<TrustRoot> {
  const trust = parseGenesisOrThrow(await readInput(path, GENESIS_BYTES_MAX), path)
  return accessNamedPath(path, () => withCheckpoint(trust, dirname(path), checkpoint))
}

async function withCheckpoint(root: TrustRoot, directory: string, named?: string): Promise<TrustRoot> {
  const trust = toGenesisRoot(root)
  return named === undefined
    ? loadCheckpointRoot(directory, trust)
    : { ...trust, checkpoint: await accessNamedPath(named, () => loadCheckpoint(named, trust)) }
}

export type MoreOptions = Partial<
  Pick<ClientDependencies, 'store' | 'shelf' | 'wallClock' | 'inLineMs' | 'reached'> &
    Pick<ClientOptions, 'trustingPeriodMs' | 'canDial'> & { readonly validators: AddressedValidators }
>

/** Connects, runs `use`, and closes the connection. */
export async function withClient<T>(
  trust: TrustRoot,
  peers: readonly string[],
  reporter: Pick<Reporter, 'signal' | 'warn'>,
  use: (connection: NetworkConnection) => Promise<T>,
  more: MoreOptions = {},
): Promise<T> {
  const connection = await openClient(trust, peers, reporter, more)
  try {
    return await use(connection)
  } catch (error) {
    if (!(trust.hasOtherLineEnds && isFailure(error, 'no-peer'))) throw error
    throw new Refusal('no-peer', say.connection.otherLineEnds({ reason: error.message })).causedBy(error)
  } finally {
    await connection.close()
  }
}

/** Connects like {@link withClient}. The caller closes the connection. */
export async function openClient(
  trust: TrustRoot,
  peers: readonly string[],
  reporter: Pick<Reporter, 'signal' | 'warn'>,
  more: MoreOptions = {},
): Promise<NetworkConnection & { close(): Promise<void> }> {
  if (peers.length === 0) throw new Refusal('no-peer', say.connection.noAddress, 'give-peer')

  const signal = reporter.signal()
  const { trustingPeriodMs, canDial, validators, ...dependencies } = more
  const { reader, transport, close } = await connectToValidators(
    { trust, peers, canDial, trustingPeriodMs },
    {
      ...dependencies,
      sleep: (ms) => wait(ms, undefined, { signal }).catch(interrupted),
      onWarning: reporter.warn,
    },
    validators,
  )
  return { trust, client: wrapReader(reader), transport, close }
}

/** Connects like `connect`. It uses the office's proxy, and takes all addresses of a validator as one peer. */
export function connectToValidators(
  options: ClientOptions,
  dependencies: Omit<Parameters<typeof connect>[1], 'createTransport'>,
  known: AddressedValidators = checkpointOrGenesisValidators(options.trust),
): Promise<ClientConnection> {
  const routes = new ValidatorRoutes()
  const peers = routes.group(options.peers, known)

  return connect(
    { ...options, peers },
    {
      ...dependencies,
      createTransport: async (networkId) =>
        routes.wrap(await createClientTransport(networkId, fetchThroughProxy)),
      // A route dials all its addresses, so it must get none that the caller excludes.
      listAddresses: (validators) =>
        routes.group(listAllAddresses(validators).filter(options.canDial ?? (() => true)), validators),
    },
  )
}

/** Lists the validators' libp2p addresses that commands can dial, in the order in which to try them. */
export function genesisPeers({
  validators,
}: {
  readonly validators: AddressedValidators
}): readonly string[] {
  return interleaveValidatorAddresses(
    validators.map(({ addresses }) => ({ addresses: omitWebSocketsIfPossible(addresses) })),
  )
}

function listAllAddresses(validators: AddressedValidators): readonly string[] {
  return addWebAddresses(genesisPeers({ validators }), validators)
}

/** Lists the libp2p and web addresses of the validators of the checkpoint, or else of the founders. */
export function knownPeers(trust: TrustRoot): readonly string[] {
  return listAllAddresses(checkpointOrGenesisValidators(trust))
}

/**
 * Chooses the peers of a connection. If the user has named peers, the client asks only those. Otherwise it begins
 * with `first` and the known validators, and `canDial` lets it follow validators that have moved or joined.
 */
export function choosePeers(
  trust: TrustRoot,
  named: readonly string[] | undefined,
  first: readonly string[] = [],
): { readonly peers: readonly string[]; readonly canDial?: (address: string) => boolean } {
  if (named !== undefined) return { peers: named }
  return { peers: [...first, ...knownPeers(trust)], canDial: (address) => !isWebSocket(address) }
}
