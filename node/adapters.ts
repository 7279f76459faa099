/** Opens the real adapters of a node's ports: LevelDB, the home's files, libp2p, threads and the system clock. */

import os from 'node:os'
import { present } from '../core/base/present.ts'
import { type HttpResponder, withHttpResponder } from '../network/http/responses.ts'
import type { Libp2pTransport } from '../network/peers/host.ts'
import { loadLastHeight } from '../storage/chain-store.ts'
import { openAppendOnlyFileDatabase } from '../storage/file-database.ts'
import { systemFiles } from '../storage/files.ts'
import { openScrubbedLevelDatabase, type ScrubListener } from '../storage/level-scrub.ts'
import { withSegmentFiles } from '../storage/segment-files.ts'
import { createMemoryWal } from '../storage/wal.ts'
import { createStartCacheFile } from './chain/start-cache-file.ts'
import { isPeerOfValidator, validatorsForGossip } from './chain/validators/validator-peers.ts'
import { createVerifierPool } from './chain/verifier/verifier-pool.ts'
import { createLeftoverRemover } from './disposal/leftovers.ts'
import { dataPaths } from './home/home.ts'
import { requireLinkedData } from './home/lost-data.ts'
import { loadHomeNote, openDamageRecorder } from './home/notes.ts'
import { applyDefaultSettings } from './home/settings.ts'
import type { HomeKeyPorts, UnlockedHome } from './keys/unlocked-keys.ts'
import { startMachineMonitor } from './monitoring/health/machine.ts'
import type { Metrics } from './monitoring/metrics/metrics.ts'
import type { NodePorts } from './node.ts'
import type { PersistentPeers } from './persistent-peers.ts'
import { findReachableAddress } from './safety/find-twin.ts'
import { guardLostChain } from './safety/lost-chain.ts'
import { HomeGuards } from './safety/restored-home.ts'
import { openDecryptionRecords } from './safety/trustee-decryptions.ts'
import { makeClosable } from './system/files/closable-files.ts'
import { portableFiles } from './system/files/portable-files.ts'
import { createFileScratchSpace } from './system/files/scratch.ts'
import type { RootLogger } from './system/log/logger.ts'
import { NO_METER } from './system/meter.ts'
import type { PartStack } from './system/process/part-stack.ts'
import { systemRandom } from './system/random.ts'
import { systemClock } from './system/time/clock.ts'
import { fetchNtpState, type MachineTime } from './system/time/machine-time.ts'

export interface AdapterDependencies {
  readonly logger: RootLogger
  readonly stack: PartStack
  readonly peers: PersistentPeers
  readonly metrics: Metrics | undefined
  /** The number of open files that peers may use. */
  readonly socketShare: number
  isResting(): boolean
}

export type Adapters = NodePorts &
  Pick<HomeKeyPorts, 'watchRotations'> &
  Required<Pick<NodePorts, 'machine'>> &
  Pick<Libp2pTransport, 'setPersistentPeers'> & { readonly answer: HttpResponder }

/** Opens the adapters, and registers on the stack each one that must be closed. */
export async function openAdapters(home: UnlockedHome, dependencies: AdapterDependencies): Promise<Adapters> {
  const { logger, stack, peers, metrics, isResting } = dependencies
  const clock = systemClock
  const storage = await openStorage(home, dependencies)
  const { transport, answer } = withHttpResponder(await createTransport(home, dependencies))

  const { verifierThreads: threads } = applyDefaultSettings(home.settings)
  const meter = metrics?.meter ?? NO_METER
  const verifier = createVerifierPool({ threads, logger, onFailure: stack.fail, meter })
  stack.own('the verifier', verifier)
  const machine = stack.own(
    'the machine monitor',
    await startMachineMonitor(home.directory, clock, isResting),
  )

  const ports = { ...storage, clock, logger, transport, verifier, machine }
  return {
    ...ports,
    ...metrics?.instrumentPorts(ports),
    random: systemRandom,
    machineTime: createMachineTime(home),
    peers: () => peers.configured,
    findRunning: (addresses) => findReachableAddress(home.networkId, addresses),
    setPersistentPeers: (addresses) => transport.setPersistentPeers(addresses),
    answer,
  }
}

/**
 * Opens the database and the home's records. Without a validator key, the WAL and the last-signed record are
 * kept only in memory.
 *
 * The only node of a practice network must also run on Windows, which cannot sync a directory, and without
 * native code. So it uses `portableFiles`, and one file in place of LevelDB.
 */
async function openStorage(home: UnlockedHome, { logger, stack, peers }: AdapterDependencies) {
  const { directory } = home
  const paths = dataPaths(directory)
  const isPractice = home.genesis.practice === true
  const files = makeClosable(isPractice ? portableFiles : systemFiles)
  await requireLinkedData(directory)
  await files.prepare(paths.database)

  const { close, onDamagedTable, ...damage } = await openDamageRecorder(directory, systemClock)
  stack.defer('the note of damage', close)
  const scrub: ScrubListener = {
    onDamagedTable: (table) => {
      logger.error('a file of the database is damaged: check the disk', { table })
      onDamagedTable(table)
    },
    onScrubFailure: (reason) => logger.warn('the files of the database were not checked', { reason }),
  }
  const database = await (isPractice
    ? withSegmentFiles(await openAppendOnlyFileDatabase(paths.database), paths.practiceSegments, files)
    : openScrubbedLevelDatabase(paths.database, scrub))
  // The database's lock keeps other processes out of the home, so it closes after the files.
  stack.own('the database', database)
  stack.own('the files of the home', files)

  const height = await loadLastHeight(database)
  const knowsOthers = home.genesis.validators.length > 1 || peers.addresses.length > 0
  if (home.keys.validator && height === 0) await guardLostChain(directory, knowsOthers, files)
  const { recovery, ...keyPorts } = await home.keys.openPorts(home, height, files)
  stack.ownKeyUser('the key holder', keyPorts.keyHolder)
  const guards = recovery && (await HomeGuards.open(directory, recovery, files))
  const wal = stack.own('the WAL', guards?.wal ?? createMemoryWal())

  const decryptions = openDecryptionRecords(directory, files)
  const storage = { ...damage, ...keyPorts, database, guards, wal, decryptions }
  if (isPractice) return storage
  return {
    ...storage,
    scrubsBlocks: true,
    removeLeftovers: createLeftoverRemover(directory, systemClock),
    scratch: createFileScratchSpace(paths.scratch),
    startCache: createStartCacheFile(paths.startCache, files),
  }
}

/** Creates the transport, which holds nothing until the node starts it. */
function createTransport(home: UnlockedHome, { logger, peers, metrics, socketShare }: AdapterDependencies) {
  return home.keys.createTransport({
    networkId: home.networkId,
    listen: home.settings.listen,
    bootstrap: peers.addresses,
    gossip: true,
    tuning: { socketShare },
    validators: () => validatorsForGossip(peers.genesis.validators),
    log: (message, fields, level) => {
      const loggedFields = stripClientIds(fields, peers.addresses)
      const { peer } = loggedFields
      if (typeof peer !== 'string') return logger.debug(message, loggedFields)
      const validator = peers.genesis.validators.find((known) => isPeerOfValidator(known, peer))
      logger[level](message, present({ validator: validator?.name, ...loggedFields }))
    },
    ...metrics?.host,
  })
}

/** A practice network has nothing to lose, so it believes its clock whatever that shows. */
function createMachineTime({ genesis, directory }: UnlockedHome): MachineTime | undefined {
  if (genesis.practice === true) return undefined
  return {
    fetchNtpState,
    loadConfirmation: async () => (await loadHomeNote(directory, 'clock'))?.at,
    uptimeMs: () => 1000 * os.uptime(),
  }
}

/**
 * Removes clients' peer ids from the fields of a network log line, but keeps the peer ids of nodes. The log
 * must never link a client's connection to the arrival of a ballot (T38).
 */
export function stripClientIds(
  fields: Readonly<Record<string, unknown>>,
  nodes: readonly string[],
): Readonly<Record<string, unknown>> {
  const namesNoClient = (peer: unknown): boolean =>
    peer === undefined || nodes.some((address) => address.endsWith(`/p2p/${peer}`))
  if (namesNoClient(fields.peer) && namesNoClient(fields.from)) {
    const { address: _, ...rest } = fields
    return rest
  }
  const { topic, points } = fields
  return topic === undefined ? { points } : { topic, points }
}
