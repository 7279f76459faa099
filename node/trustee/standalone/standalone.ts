/**
 * Runs a trustee on its own, without a validator (`psephos trustee run`). The trustee gets its data from
 * peers.
 *
 * Like a daemon, the trustee locks the home's database, so that only one process runs in a home. A second
 * database stores the newest verified block header. The trustee accepts a new validator set only if a quorum
 * of the set that it already knows has signed the change (T22). It starts from the checkpoint in its home,
 * and extends that file.
 */

import { join } from 'node:path'
import { createRecount } from '../../../client/archive/recount.ts'
import { type Client, wrapReader } from '../../../client/connection/client.ts'
import type { ClientConnection, connect } from '../../../client/connection/connect.ts'
import { PsephosError } from '../../../client/error.ts'
import { checkpointHeadOrGenesis } from '../../../client/light/checkpoint.ts'
import type { ClientOptions } from '../../../client/light/options.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { Mutex } from '../../../core/base/mutex.ts'
import type { WeightFacts } from '../../../core/ledger/trustee/held-count.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { isWebSocket } from '../../../network/peers/addresses.ts'
import { createPrivateDirectory } from '../../../storage/files.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { createVerifierPool } from '../../chain/verifier/verifier-pool.ts'
import { loadCheckpointRoot } from '../../home/checkpoint.ts'
import { dataPaths, homeKeyFiles } from '../../home/home.ts'
import { applyDefaultSettings } from '../../home/settings.ts'
import type { SoleTrustee } from '../../keys/trustee/holders.ts'
import { runMixThread } from '../../keys/trustee/mixer.ts'
import type { UnlockedHome } from '../../keys/unlocked-keys.ts'
import { openDecryptionRecords } from '../../safety/trustee-decryptions.ts'
import { NodeError } from '../../system/error.ts'
import type { Logger } from '../../system/log/logger.ts'
import { type Service, startService } from '../../system/process/lifetime.ts'
import type { PartStack } from '../../system/process/part-stack.ts'
import { systemRandom } from '../../system/random.ts'
import { systemClock } from '../../system/time/clock.ts'
import { LIGHT_SYNC_MS } from '../limits.ts'
import { createShuffleVerifier } from '../shuffle-verifier.ts'
import { Trustee } from '../trustee.ts'
import { createClientBoard } from './client-board.ts'

export interface StandaloneOptions {
  readonly home: UnlockedHome
  /** Multiaddrs of at least two peers, unless the network has only one validator. */
  readonly peers: readonly string[]
  readonly pollMs: number
  readonly logger: Logger
  readonly signal?: AbortSignal
}

/** The parts that the trustee shares with the commands. */
interface StandalonePorts {
  connect(
    options: ClientOptions,
    dependencies: Omit<Parameters<typeof connect>[1], 'createTransport'>,
  ): Promise<ClientConnection>
  loadWeightFacts(client: Client, record: ElectionRecord): Promise<WeightFacts>
  /** Returns a function that verifies the newest header, and saves the checkpoint after a change of validators. */
  createFollower(client: Client, trust: TrustRoot, directory: string): () => Promise<void>
}

export interface TrusteeProcess extends Service {
  readonly publicKey: Uint8Array
}

/**
 * Runs the trustee of a home until the signal is aborted or `stop` is called. Rejects with a `NodeError` if
 * it cannot start.
 */
export async function runStandaloneTrustee(
  givenOptions: StandaloneOptions,
  ports: StandalonePorts,
): Promise<TrusteeProcess> {
  const { home, peers } = givenOptions
  const options = { ...givenOptions, logger: givenOptions.logger.child({ trustee: home.settings.name }) }
  const sole = home.keys.findSoleTrustee()
  if (sole === undefined)
    throw new NodeError(
      'key-missing',
      `there is no ${homeKeyFiles(home.directory).trusteeSeed.path}: this is not the home of a trustee`,
    )

  const trust = await loadCheckpointRoot(home.directory, home)
  const names = new Set(peers.map((address) => /\/p2p\/([^/]+)$/.exec(address)?.[1] ?? address))
  // A trustee that was set up with a lone founder's address must still start after it has saved a checkpoint.
  if (
    names.size <
    Math.min(2, trust.genesis.validators.length, checkpointHeadOrGenesis(trust).validators.length)
  ) {
    const known = names.size === 1 ? 'only one is' : 'none is'
    throw new NodeError(
      'too-few-peers',
      `a trustee reads from at least two peers, and ${known} known; name more with --peer, or in node.yaml`,
    )
  }

  const { data, database } = dataPaths(home.directory)
  await createPrivateDirectory(data)
  return startService('trustee', options, async (stack) => {
    let isStarted = false
    stack.defer('the log', () => isStarted && options.logger.info('stopped'))
    stack.own('the lock of the home', await openLevelDatabase(database))
    const connection = stack.own(
      'the connection',
      await connectTo(options, trust, join(data, 'light'), ports),
    )
    startParts(options, sole, stack, connection, ports)
    isStarted = true
    return { publicKey: sole.publicKey }
  })
}

function connectTo(
  { peers, logger }: StandaloneOptions,
  trust: TrustRoot,
  path: string,
  ports: StandalonePorts,
): Promise<ClientConnection> {
  return ports
    .connect(
      {
        trust,
        peers,
        rotates: true,
        canDial: (address) => !isWebSocket(address),
      },
      {
        openDatabase: () => openLevelDatabase(path),
        onWarning: (warning) => logger.warn('a peer', { warning }),
      },
    )
    .catch((error: unknown) => {
      if (!(error instanceof PsephosError)) throw error
      throw new NodeError('storage-damaged', `${path}: ${error.message}`)
    })
}

function startParts(
  { home, peers, pollMs, logger }: StandaloneOptions,
  { publicKey, createHolder }: SoleTrustee,
  stack: PartStack,
  connection: ClientConnection,
  ports: StandalonePorts,
): void {
  const { reader, transport } = connection
  const clock = systemClock
  const onFailure = stack.fail
  let isStopping = false

  const client = wrapReader(reader)
  const { verifierThreads: threads, trusteeMinVoters: minVoters = 0 } = applyDefaultSettings(home.settings)
  const startVerifier = () => createVerifierPool({ threads, logger, onFailure })
  const board = createClientBoard(publicKey, {
    client,
    clock,
    loadWeightFacts: (record) => ports.loadWeightFacts(client, record),
    checkTally: createRecount({
      networkId: home.networkId,
      transport,
      peers,
      client,
      clock,
      startVerifier,
      checkShuffle: createShuffleVerifier(runMixThread),
    }),
    onPeers: (areThere, reason) => {
      if (isStopping) return
      if (areThere) logger.info('peers answer again')
      else logger.warn('no peer answers; trying again', { reason })
    },
  })

  const decryptions = openDecryptionRecords(home.directory)
  const holder = createHolder(
    { networkId: home.networkId, minVoters },
    { clock, random: systemRandom, board, decryptions, logger },
  )
  const trustee = new Trustee(holder, { clock, board, logger, onFailure })

  const syncs = new Mutex()
  const followChain = ports.createFollower(client, reader.trust, home.directory)
  /**
   * Verifies and stores the newest block header, so that a restart continues from there. Errors can be
   * ignored here: a fork would also be reported by the trustee's next read.
   */
  const follow = (): void => void syncs.runExclusive(followChain).catch(() => undefined)
  stack.defer('the light client', () => syncs.waitForUnlock())
  // The transport stops together with the trustee, to abort its requests to peers that do not answer.
  stack.defer('the trustee', () => {
    isStopping = true
    return Promise.all([trustee.stop(), transport.stop()])
  })
  const timers = [setInterval(() => trustee.refreshDuties(), pollMs), setInterval(follow, LIGHT_SYNC_MS)]
  stack.defer('the timers', () => timers.forEach(clearInterval))

  follow()
  trustee.start()
  logger.info('started', { peers: peers.length })
}
