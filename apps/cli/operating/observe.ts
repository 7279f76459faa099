/**
 * `psephos start --observe`: runs a full node that does not vote on blocks. It needs a genesis file and the
 * address of any node.
 */
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { genesisPath, pathExists, settingsPath } from '../../../node/home/home.ts'
import { MAX_PEER_ADDRESSES } from '../../../node/home/limits.ts'
import { createObserverHome, type Home, loadHomeWithKeys } from '../../../node/keys/files/home-keys.ts'
import type { PassphraseProvider } from '../../../node/keys/files/key-files.ts'
import { NodeError } from '../../../node/system/error.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { OfficeError, ofFile, usageError } from '../../office/base/error.ts'
import { readInput } from '../../office/base/files/read-write.ts'
import { GENESIS_BYTES_MAX } from '../../office/base/limits.ts'
import { giveCheckpoint } from '../../office/founding/checkpoint.ts'
import { trustOf } from '../../office/network/connection.ts'
import type { CommandContext } from '../context.ts'
import { findFreePorts, wildcardAddresses } from '../ports.ts'

export interface ObserveOptions {
  readonly home: string
  readonly genesis?: string
  readonly checkpoint?: string
  readonly peer?: readonly string[]
  readonly listen?: readonly string[]
  readonly name?: string
}

/**
 * Opens an observer's home directory. If there is none, creates it from the options, with a new key for
 * peer-to-peer connections (the network key). Only that key is loaded, even if the home belongs to a
 * validator.
 */
export async function openObserver(
  options: ObserveOptions,
  context: CommandContext,
  ask?: PassphraseProvider,
): Promise<Home> {
  const { home: directory, genesis, checkpoint, peer = [] } = options
  const file = genesis === undefined ? undefined : await readInput(genesis, GENESIS_BYTES_MAX)
  if ((await pathExists(genesisPath(directory))) || (await pathExists(settingsPath(directory)))) {
    if (options.listen !== undefined || options.name !== undefined)
      throw usageError(`${directory} exists; change name and addresses in ${settingsPath(directory)}`)
  } else {
    if (file === undefined)
      throw new NodeError(
        'home-missing',
        `there is no home at ${directory} yet; the first start needs --genesis FILE, ` +
          'and also --peer MULTIADDR if the genesis file has no addresses',
      )
    ofFile(genesis!, parseGenesis(file))
    const listen = options.listen ?? wildcardAddresses((await findFreePorts(1))[0]!).peers
    const settings = { name: options.name ?? 'observer', listen, peers: peer, logLevel: 'info' as const }
    await createObserverHome(directory, { genesisFile: file, settings }, systemRandom)
    context.show(`made ${directory} with a network key of its own: it has no vote`)
  }

  const home = await loadHomeWithKeys(directory, ask, 'network key')
  if (file !== undefined && !equalBytes(networkIdOf(file), home.networkId))
    throw new NodeError(
      'wrong-network',
      `${directory} belongs to network ${toHex(home.networkId)}, but ${genesis} ` +
        `is the genesis file of network ${toHex(networkIdOf(file))}; give another --home`,
    )

  const source = genesis === undefined ? { home: directory } : { genesis }

  if ((genesis ?? checkpoint) !== undefined)
    await giveCheckpoint(directory, await trustOf({ ...source, ...(checkpoint && { checkpoint }) }))

  const peers = new Set([...home.settings.peers, ...peer])
  if (peers.size > MAX_PEER_ADDRESSES)
    throw usageError(`${peers.size} peers are too many; name a few, at most ${MAX_PEER_ADDRESSES}`)
  if (peers.size === 0 && home.genesis.validators.every(({ addresses }) => addresses.length === 0))
    throw new OfficeError('no-peer', 'the genesis file names no addresses: give that of any node with --peer')
  return home
}
