/** Connects a command to the network that its options name, and opens the key of its office. */

import type { TrustRoot } from '../../client/types.ts'
import { shell } from '../../core/base/shell.ts'
import { isWebAddress } from '../../network/http/requests.ts'
import { omitWebSocketsIfPossible } from '../../network/peers/addresses.ts'
import { type PublicHome, readHome } from '../../node/home/home.ts'
import { loadHomeWithKeys } from '../../node/keys/files/home-keys.ts'
import { loadKey } from '../../node/keys/files/key-files.ts'
import { isFailure, OfficeError } from '../office/base/error.ts'
import {
  type ConnectionOptions,
  choosePeers,
  type MoreOptions,
  type NetworkConnection,
  trustOf,
  withClient,
} from '../office/network/connection.ts'
import { findBypass } from '../office/network/proxy.ts'
import { openSession, type SigningOffice, type SigningSession } from '../office/network/session.ts'
import { completeCommands, repeatOptions } from './advice.ts'
import type { Prompter } from './prompter.ts'
import { withRemedy } from './remedies.ts'
import { keysIn } from './wording.ts'
/**
 * Reads the genesis file and the peers' addresses for the network that the options identify. If the options
 * give a node's home, that node's addresses come first in `peers`, and are also returned as `ownPeers`.
 */
export async function loadNetwork(
  options: ConnectionOptions,
  prompter: Pick<Prompter, 'passphrase'>,
): Promise<
  ReturnType<typeof choosePeers> & { readonly trust: TrustRoot; readonly ownPeers: readonly string[] }
> {
  const home =
    options.home !== undefined && options.genesis === undefined ? await readHome(options.home) : undefined
  const trust = await trustOf(options)
  const ownPeers = home ? await loadOwnAddresses(home, prompter) : []
  return {
    trust,
    ...choosePeers(trust, options.peer, home && [...ownPeers, ...home.settings.peers]),
    ownPeers,
  }
}

/** Like {@link loadNetwork}, but has web addresses only if `--peer` names them. */
export async function loadLibp2pNetwork(
  options: ConnectionOptions,
  prompter: Pick<Prompter, 'passphrase'>,
): ReturnType<typeof loadNetwork> {
  const network = await loadNetwork(options, prompter)
  if (options.peer !== undefined) return network
  const canDial = (address: string): boolean => !isWebAddress(address) && network.canDial!(address)
  return { ...network, peers: network.peers.filter((address) => !isWebAddress(address)), canDial }
}

/** Connects, and runs `use`. The client dials no address against which `findObstacle` has a reason. */
export async function withNetwork<T>(
  options: ConnectionOptions,
  prompter: Prompter,
  use: (connection: NetworkConnection) => Promise<T>,
  more: Omit<MoreOptions, 'canDial'> = {},
  findObstacle?: (address: string) => string | undefined,
): Promise<T> {
  const { trust, peers: all, canDial: follows } = await loadNetwork(options, prompter)
  const isAllowed = (address: string): boolean => findObstacle?.(address) === undefined
  const peers = all.filter(isAllowed)
  const example = all.find(isWebAddress) ?? all[0]
  if (peers.length === 0 && example !== undefined)
    throw new OfficeError('no-peer', `${findObstacle!(example)}. Nothing was sent`)

  const canDial = follows && ((address: string) => follows(address) && isAllowed(address))
  try {
    return await withClient(trust, peers, prompter, use, { ...more, canDial })
  } catch (error) {
    if (error instanceof OfficeError) {
      const message = withRemedy(error.message, error.remedy, error.values)
      Object.assign(error, { message: completeCommands(message, repeatOptions(options)), remedy: undefined })
    }
    if (isFailure(error, 'unknown-election'))
      error.message += shell`. To see the ids: psephos election list ${repeatOptions(options).network}`
    throw error
  }
}

/** Like {@link withNetwork}, but never goes around a proxy, because it may hide the voter's address. */
export const withVoterNetwork: typeof withNetwork = (options, prompter, use, more) =>
  withNetwork(options, prompter, use, more, findBypass)

/**
 * Returns the local addresses of the node that runs from this home. The addresses include the peer id. The
 * node's keys are decrypted only if none of the home's public files contains that id.
 */
async function loadOwnAddresses(
  { directory, settings, peerId }: PublicHome,
  prompter: Pick<Prompter, 'passphrase'>,
): Promise<readonly string[]> {
  const ownPeerId =
    peerId ?? (await loadHomeWithKeys(directory, prompter.passphrase(keysIn(directory)))).peerId
  return omitWebSocketsIfPossible(settings.listen)
    .filter((address) => !/\/tcp\/0(?:\/|$)/.test(address))
    .map((address) => address.replace('/ip4/0.0.0.0/', '/ip4/127.0.0.1/').replace('/ip6/::/', '/ip6/::1/'))
    .map((address) => (address.includes('/p2p/') ? address : `${address}/p2p/${ownPeerId}`))
}

export interface OfficeKeyOptions extends ConnectionOptions {
  readonly key: string
  /** How many seconds to wait until a transaction is final. */
  readonly timeout: number
}

/** Loads the key that the options specify, connects, and runs `use`. */
export async function withOffice<T>(
  office: SigningOffice,
  options: OfficeKeyOptions,
  prompter: Prompter,
  use: (session: SigningSession) => Promise<T>,
): Promise<T> {
  // Decrypt the key first, so that a wrong passphrase is reported before any peer is contacted.
  const privateKey = await loadKey(options.key, office, prompter.passphrase(options.key))
  return withNetwork(options, prompter, async (connection) => {
    const key = { office, privateKey, path: options.key }
    return use(await openSession(connection, key, { timeoutS: options.timeout, reporter: prompter }))
  })
}
