/**
 * Starts the daemon for a home directory. The daemon is a node that uses the system clock, libp2p and
 * LevelDB.
 */

import { readFile } from 'node:fs/promises'
import os from 'node:os'
import { interleaveValidatorAddresses, multiaddrToPageUrl } from '../client/index.ts'
import { assert, equalBytes, present, reasonOf } from '../core/base/index.ts'
import { publicKeyOf } from '../core/crypto/index.ts'
import { genesisAt, type State } from '../core/ledger/index.ts'
import {
  createLibp2pTransport,
  type GossipValidators,
  type HttpResponder,
  type Libp2pTransport,
  withHttpResponder,
} from '../network/index.ts'
import { selectDialableAddressesOfOnePeer } from '../network/multiaddrs.ts'
import {
  createMemoryLastSigned,
  createMemoryWal,
  loadLastHeight,
  openAppendOnlyFileDatabase,
  openScrubbedLevelDatabase,
  type ScrubListener,
  systemFiles,
} from '../storage/index.ts'
import { CheckpointUpdater } from './chain/checkpoint-updater.ts'
import { createStartCacheFile } from './chain/start-cache-file.ts'
import { isPeerOfValidator, validatorsForGossip } from './chain/validators/validator-peers.ts'
import { createVerifierPool } from './chain/verifier/verifier-pool.ts'
import { dataPaths, genesisPath } from './home/home.ts'
import { markHasBlocks, requireLinkedData } from './home/lost-data.ts'
import { loadHomeNote, openDamageRecorder } from './home/notes.ts'
import { createSettingsReloader } from './home/reload.ts'
import { applyDefaultSettings } from './home/settings.ts'
import type { Home } from './keys/files/home-keys.ts'
import { watchHandOvers } from './keys/hand-over.ts'
import { readHttpToken } from './keys/private-file.ts'
import { DASHBOARD } from './monitoring/api/dashboard.ts'
import { createOperatorEndpoints } from './monitoring/api/endpoints.ts'
import { type HttpServer, startOperatorHttpServer } from './monitoring/api/server.ts'
import type { Diagnostics } from './monitoring/health/diagnostics.ts'
import { loadHomeFacts } from './monitoring/health/home-facts.ts'
import { createFaultReader } from './monitoring/health/incidents.ts'
import { type MachineReadings, startMachineMonitor } from './monitoring/health/machine.ts'
import type { HomeFacts } from './monitoring/health/operator-tasks.ts'
import { PeerReleases } from './monitoring/health/peer-releases.ts'
import type { RunningHistory } from './monitoring/metrics/history.ts'
import { createMetrics, type Metrics } from './monitoring/metrics/metrics.ts'
import { type NodePorts, type RunningNode, startNode } from './node.ts'
import { guardLostChain } from './safety/lost-chain.ts'
import { findReachableAddress } from './safety/peer-heads.ts'
import { HomeGuards } from './safety/restored-home.ts'
import { openDecryptionRecords } from './safety/trustee-decryptions.ts'
import { portableFiles } from './system/files/portable-files.ts'
import { createFileScratchSpace } from './system/files/scratch.ts'
import type { RootLogger } from './system/log/logger.ts'
import { NO_METER } from './system/meter.ts'
import { sizeHeapForBlock } from './system/process/garbage-collection.ts'
import {
  createServiceStopHandle,
  type ServiceLifetime,
  stopOnAbort,
  toAdvisedError,
} from './system/process/lifetime.ts'
import { tryEnableNativeHasher } from './system/process/native-hasher.ts'
import { systemRandom } from './system/random.ts'
import { startThread } from './system/threads/start-thread.ts'
import { type Clock, systemClock } from './system/time/clock.ts'
import { fetchNtpState, type MachineTime } from './system/time/machine-time.ts'
import { refuseApiWhileBehind } from './web/api/catching-up.ts'
import { chooseOtherHosts } from './web/hosts.ts'
import { parseListenAddress, type RunningWeb, startWebServer } from './web/index.ts'
import { STOP_GRACE_MS } from './web/limits.ts'
import { computeConnectionLimitShares, readFileLimit } from './web/open-file-limit.ts'
import { PortOpener } from './web/port-opener.ts'

/** A running node. `stop` shuts down the node's components in reverse start order. */
export interface Daemon extends Pick<ServiceLifetime, 'stop' | 'done'> {
  addresses(): readonly string[]
  readonly httpUrl?: string
  readonly pagesUrl?: string
  diagnostics(): Diagnostics
  /** Calls the listener after each further final block, with the number of its transactions. */
  onBlock(listener: (block: { readonly transactions: number }) => void): void
  /**
   * Rereads the settings and applies the changes that need no restart. Logs the outcome, and never rejects.
   */
  reload(): Promise<void>
}

/**
 * Runs the node of a home directory until the signal is aborted or `stop` is called. Rejects with a
 * `NodeError` if the node cannot start. A port for pages or metrics that cannot be opened is only a fault in
 * its diagnostics.
 */
export async function startDaemon(options: {
  readonly home: Home
  /** Multiaddrs of further peers to stay connected with, besides those in the settings. */
  readonly peers?: readonly string[]
  /** The name of this release, such as `0.6.0`. */
  readonly releaseName?: string
  readonly logger: RootLogger
  readonly signal?: AbortSignal
}): Promise<Daemon> {
  const { home, logger, signal, releaseName } = options
  const { directory } = home
  let { settings, genesis } = home
  const checkpoints = await CheckpointUpdater.open(home, logger)
  const listPersistentPeers = (height: number): readonly string[] => {
    const later = checkpoints
      .validatorAddressesIfAhead(height)
      .map((listed) => ({ addresses: selectDialableAddressesOfOnePeer(listed) }))
    const others = interleaveValidatorAddresses(later).filter(
      (address) => !address.endsWith(`/p2p/${home.peerId}`),
    )
    return listPersistentPeerAddresses({ ...home, settings, genesis }, logger, [
      ...(options.peers ?? []),
      ...others,
    ])
  }
  let addresses = listPersistentPeers(0)

  let node: RunningNode | undefined
  let http: HttpServer | undefined
  let history: RunningHistory | undefined
  let web: RunningWeb | undefined
  let marking: Promise<void> | undefined
  let stopHandOvers: (() => Promise<void>) | undefined
  const clock = systemClock
  const shares = computeConnectionLimitShares(await readFileLimit(), settings)
  const opener = new PortOpener({ clock, log: (level, message, fields) => logger[level](message, fields) })
  const { close: closeNote, onDamagedTable, ...damage } = await openDamageRecorder(directory, clock)

  const close = async (hasFailed: boolean): Promise<void> => {
    history?.stop()
    await stopHandOvers?.()
    await opener.stop()
    // A node that has failed must not go on signing while its clients wait for their responses.
    const graceMs = hasFailed ? 0 : STOP_GRACE_MS
    await Promise.all([web?.stop(graceMs), http?.stop(graceMs)])
    await checkpoints.stop()
    await node?.stop()
    await Promise.all([marking, closeNote()])
  }
  const lifetime = createServiceStopHandle('node', close, { logger, directory })

  let ports: DaemonPorts
  try {
    let earlyFailure: { readonly error: unknown } | undefined
    const token = await readHttpToken(home)
    if (!(await tryEnableNativeHasher())) logger.debug('Merkle trees are hashed without a native library')
    const fail = (error: unknown): void => {
      if (node === undefined) earlyFailure ??= { error }
      else lifetime.fail(error)
    }

    const address = settings.httpListen === undefined ? undefined : parseListenAddress(settings.httpListen)
    const metrics = address && createMetrics()
    const daemonState: DaemonState = {
      clock,
      socketShare: shares.peers,
      addresses: () => addresses,
      validators: () => validatorsForGossip(genesis.validators),
      validatorNameOf: (peer: string) => genesis.validators.find((one) => isPeerOfValidator(one, peer))?.name,
      isResting: () => node?.isResting() === true,
      isBusy: () => node?.isBusy() === true,
      scrub: {
        onDamagedTable: (table) => {
          logger.error('a file of the database is damaged: check the disk', { table })
          onDamagedTable(table)
        },
        onScrubFailure: (reason) => logger.warn('the files of the database were not checked', { reason }),
      },
    }
    ports = await openNodeAdapters(home, daemonState, logger, fail, metrics)

    const readDaemon = createDaemonFaultReader(shares.pages < 1, { clock, logger, opener, web: () => web })
    const machine = { ...ports.machine, readings: () => ({ ...ports.machine.readings(), ...readDaemon() }) }

    node = await startNode(
      { ...home, ...settings, releaseName, pin: checkpoints.createBlockConstraint() },
      {
        ...ports,
        peers: () => settings.peers,
        machineTime: createMachineTimePort(home),
        machine,
        releases: new PeerReleases(ports),
        ...damage,
      },
      fail,
    )
    await checkpoints.appendValidatorChanges(node)
    if (earlyFailure !== undefined) throw earlyFailure.error

    if (settings.httpListen !== undefined && address !== undefined && metrics !== undefined) {
      const loadHome = (): Promise<HomeFacts> => loadHomeFacts(home)
      history = metrics.startHistory(node, clock)
      const endpoints = [
        DASHBOARD,
        ...createOperatorEndpoints(node, loadHome),
        metrics.createEndpoint(node, ports, loadHome),
        history.endpoint,
      ]
      await opener.open('httpListen', settings.httpListen, async () => {
        http = await startOperatorHttpServer({ address, token }, endpoints)
        logger.info('serving HTTP', { url: http.url })
      })
    }

    if (settings.pages !== undefined) {
      const pages = { ...settings.pages, hosts: chooseOtherHosts(settings.pages, genesis) }
      const file = await readFile(genesisPath(directory))

      web = await startWebServer({
        ...home,
        ...ports,
        startThread,
        registry: metrics?.registry,
        socketShare: shares.pages,
        answer: refuseApiWhileBehind(ports.answer, node.isProvenBehind),
        settings: pages,
        genesis: file,
        checkpoint: checkpoints.encodeCheckpointFile(),
      })
    }
  } catch (error) {
    await close(true)
    throw toAdvisedError(error, directory)
  }

  const running = node
  const { chain, diagnostics } = node
  const keepConnected = (): void => {
    const next = listPersistentPeers(chain.height())
    ports.setPersistentPeers(next)
    // Update `addresses` only after `setPersistentPeers`, because the log lines about disconnected peers need the old
    // addresses.
    addresses = next
  }

  const followValidators = (state: State): void => {
    const next = genesisAt(state, state.head.height + 1)
    if (next === genesis) return
    genesis = next
    keepConnected()

    const tellPages = (): void => {
      if (web === undefined) return
      assert(settings.pages !== undefined, 'only a node with the setting pages serves them')
      web.setValidators({
        hosts: chooseOtherHosts(settings.pages, genesis),
        checkpoint: checkpoints.encodeCheckpointFile(),
      })
    }
    checkpoints.appendValidatorChanges(running).then(tellPages, lifetime.fail)
  }

  const markHome = (): void => {
    if (chain.height() === 0 || genesis.practice === true) return
    marking ??= markHasBlocks(directory).catch((error: unknown) =>
      logger.warn('the home cannot be written, so a loss of data/ may go unnoticed', {
        reason: reasonOf(error),
      }),
    )
  }

  if (home.keys.validator) stopHandOvers = watchHandOvers(home, running.setKeys, logger)
  markHome()
  followValidators(chain.state())
  sizeHeapForBlock(0)
  chain.onCommit(({ state, block }) => {
    markHome()
    followValidators(state)
    sizeHeapForBlock(block.transactions.length)
    web?.afterCommit(running.isBusy())
  })

  const keepPeers = (peers: readonly string[]): void => {
    settings = { ...settings, peers }
    keepConnected()
  }

  await stopOnAbort(signal, lifetime)

  return {
    addresses: () => ports.transport.addresses(),
    ...present({ httpUrl: http?.url, pagesUrl: web?.url }),
    diagnostics,
    onBlock: (listener) =>
      chain.onCommit(({ block }) => listener({ transactions: block.transactions.length })),
    reload: await createSettingsReloader(home, { logger, keepPeers }),
    stop: lifetime.stop,
    done: lifetime.done,
  }
}

/** A practice network has nothing to lose, so it believes its clock whatever that shows. */
function createMachineTimePort({ genesis, directory }: Home): MachineTime | undefined {
  if (genesis.practice === true) return undefined
  return {
    fetchNtpState,
    loadConfirmation: async () => (await loadHomeNote(directory, 'clock'))?.at,
    uptimeMs: () => 1000 * os.uptime(),
  }
}

/** Returns a function that reads the state of the daemon's parts outside the node. */
function createDaemonFaultReader(
  isShortOfFiles: boolean,
  parts: {
    readonly clock: Clock
    readonly logger: RootLogger
    readonly opener: PortOpener
    readonly web: () => RunningWeb | undefined
  },
): () => MachineReadings {
  const { logger, opener, web } = parts
  const droppedLogLines = (): number => logger.droppedLines?.() ?? 0
  const faults = createFaultReader({
    ...parts,
    isShortOfFiles,
    droppedLogLines,
    closedPorts: () => [...(web()?.listClosedPorts() ?? []), ...opener.listClosedPorts()],
    refusedVisitors: () => web()?.countRefusedConnections() ?? 0,
  })
  return () => ({
    faults: faults(),
    droppedLogLines: droppedLogLines(),
    certificateFailures: web()?.countCertificateFailures(),
  })
}

/** What the ports need from the daemon. The functions read values that change while the ports are open. */
interface DaemonState {
  readonly clock: Clock
  readonly socketShare: number
  readonly scrub: ScrubListener
  addresses(): readonly string[]
  validators(): GossipValidators
  validatorNameOf(peer: string): string | undefined
  isResting(): boolean
  isBusy(): boolean
}

type DaemonPorts = NodePorts &
  Required<Pick<NodePorts, 'machine'>> &
  Pick<Libp2pTransport, 'setPersistentPeers'> & { readonly answer: HttpResponder }

/**
 * Opens the node's I/O dependencies (the "ports"): the database, the transport and so on. If one of them
 * fails to open, closes those that are already open. Without a validator key, the WAL and the last-signed
 * record are kept only in memory.
 *
 * The only node of a practice network must also run on Windows, which cannot sync a directory, and without
 * native code. So it uses `portableFiles`, and keeps its chain in one file.
 */
async function openNodeAdapters(
  home: Home,
  { clock, socketShare, addresses, validators, validatorNameOf, isResting, isBusy, scrub }: DaemonState,
  logger: RootLogger,
  onFailure: (error: unknown) => void,
  metrics: Metrics | undefined,
): Promise<DaemonPorts> {
  const paths = dataPaths(home.directory)
  const isPractice = home.genesis.practice === true
  const files = isPractice ? portableFiles : systemFiles
  await requireLinkedData(home.directory)
  await files.prepare(paths.database)

  const opened = new AsyncDisposableStack()
  const closeOnFailure = <T extends { close(): Promise<void> }>(port: T): T =>
    opened.adopt(port, () => port.close().catch(() => undefined))
  try {
    const database = closeOnFailure(
      await (isPractice
        ? openAppendOnlyFileDatabase(paths.database)
        : openScrubbedLevelDatabase(paths.database, scrub)),
    )
    const height = await loadLastHeight(database)
    const knowsOthers = home.genesis.validators.length > 1 || addresses().length > 0
    if (home.keys.validator && height === 0) await guardLostChain(home.directory, knowsOthers, files)
    const guards = home.keys.validator && (await HomeGuards.open(home.directory, height, files))
    const { wal, lastSigned } = guards ?? { wal: createMemoryWal(), lastSigned: createMemoryLastSigned() }
    closeOnFailure(wal)
    closeOnFailure(lastSigned)

    const libp2p = await createLibp2pTransport({
      networkId: home.networkId,
      privateKey: home.keys.network,
      listen: home.settings.listen,
      bootstrap: addresses(),
      gossip: true,
      tuning: { socketShare },
      validators,
      log: (message, fields, level) => {
        const loggedFields = stripClientIds(fields, addresses())
        const { peer } = loggedFields
        if (typeof peer !== 'string') logger.debug(message, loggedFields)
        else logger[level](message, present({ validator: validatorNameOf(peer), ...loggedFields }))
      },
      ...metrics?.host,
    })
    const { transport, answer } = withHttpResponder(libp2p)

    const { verifierThreads: threads } = applyDefaultSettings(home.settings)
    const meter = metrics?.meter ?? NO_METER
    const verifier = createVerifierPool({ threads, logger, onFailure, meter, isBusy })
    const machine = await startMachineMonitor(home.directory, clock, isResting)
    const decryptions = openDecryptionRecords(home.directory, files)

    const diskCaches = isPractice
      ? {}
      : {
          scratch: createFileScratchSpace(paths.scratch),
          startCache: createStartCacheFile(paths.startCache, systemFiles),
        }
    const ports = {
      findRunning: (ownAddresses: readonly string[]) => findReachableAddress(home.networkId, ownAddresses),
      clock,
      random: systemRandom,
      decryptions,
      ...diskCaches,
      wal,
      lastSigned,
      guards,
      database,
      transport,
      logger,
      verifier,
      machine,
    }
    return {
      ...ports,
      ...metrics?.instrumentPorts(ports),
      setPersistentPeers: (peers) => transport.setPersistentPeers(peers),
      answer,
    }
  } catch (error) {
    await opened.disposeAsync()
    throw error
  }
}

/**
 * Returns the addresses to stay connected to: first the peers that the operator configured, then the other
 * validators. Skips unusable validator addresses, because the ledger does not filter them out.
 */
function listPersistentPeerAddresses(
  { genesis, keys, settings, peerId }: Pick<Home, 'genesis' | 'keys' | 'settings' | 'peerId'>,
  logger: RootLogger,
  more: readonly string[] = [],
): readonly string[] {
  const ownKey = keys.validator === undefined ? undefined : publicKeyOf(keys.validator)
  const others = genesis.validators.filter(
    (validator) =>
      !(ownKey && equalBytes(validator.publicKey, ownKey)) && !isPeerOfValidator(validator, peerId),
  )

  const usable = others.map(({ name, addresses: listed }) => {
    const addresses = selectDialableAddressesOfOnePeer(listed)
    const unusable = listed.filter(
      (address) => !addresses.includes(address) && multiaddrToPageUrl(address) === undefined,
    )
    for (const address of unusable)
      logger.warn('unusable address of a validator is skipped', { validator: name, address })
    return { addresses }
  })
  return [...new Set([...more, ...settings.peers, ...interleaveValidatorAddresses(usable)])]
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
