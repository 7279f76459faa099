/**
 * Starts the daemon of a home: a node on the real adapters (`adapters.ts`), with the operator's server and the
 * web server. One stack owns all parts, so they stop in the reverse order of this file.
 */

import { readFile } from 'node:fs/promises'
import { present } from '../core/base/present.ts'
import { reasonOf } from '../core/base/text.ts'
import { genesisAt } from '../core/ledger/state/amendments.ts'
import type { State } from '../core/ledger/state/state.ts'
import { type Adapters, openAdapters } from './adapters.ts'
import { CheckpointUpdater } from './chain/checkpoint-updater.ts'
import { genesisPath } from './home/home.ts'
import { markHasBlocks } from './home/lost-data.ts'
import { createSettingsReloader } from './home/reload.ts'
import { readHttpToken } from './keys/private-file.ts'
import type { UnlockedHome } from './keys/unlocked-keys.ts'
import { DASHBOARD } from './monitoring/api/dashboard.ts'
import { createOperatorEndpoints, createServingEndpoint } from './monitoring/api/endpoints.ts'
import { type HttpServer, type OperatorEndpoint, startOperatorHttpServer } from './monitoring/api/server.ts'
import type { Diagnostics } from './monitoring/health/diagnostics.ts'
import { loadHomeFacts } from './monitoring/health/home-facts.ts'
import { createFaultReader } from './monitoring/health/incidents.ts'
import type { MachineReadings } from './monitoring/health/machine.ts'
import { PeerReleases } from './monitoring/health/peer-releases.ts'
import { createMetrics, type Metrics } from './monitoring/metrics/metrics.ts'
import type { Recorder } from './monitoring/recorder/recorder.ts'
import { type RunningNode, startNode } from './node.ts'
import { PersistentPeers } from './persistent-peers.ts'
import { PortOpener } from './system/http/port-opener.ts'
import { STOP_GRACE_MS } from './system/limits.ts'
import { parseListenAddress } from './system/listen-address.ts'
import type { RootLogger } from './system/log/logger.ts'
import { sizeHeapForBlock } from './system/process/garbage-collection.ts'
import { type Service, startService } from './system/process/lifetime.ts'
import { tryEnableNativeHasher } from './system/process/native-hasher.ts'
import type { PartStack } from './system/process/part-stack.ts'
import type { Clock } from './system/time/clock.ts'
import { refuseApiWhileBehind } from './web-host/catching-up.ts'
import { listSecretPaths, recordConfinement } from './web-host/confinement.ts'
import { chooseOtherHosts } from './web-host/hosts.ts'
import { computeConnectionLimitShares, readFileLimit } from './web-host/open-file-limit.ts'
import { type RunningWeb, startWebServer } from './web-host/supervisor.ts'

export interface DaemonOptions {
  readonly home: UnlockedHome
  /** Multiaddrs of further peers to stay connected with, besides those in the settings. */
  readonly peers?: readonly string[]
  /** The name of this release, such as `0.6.0`. */
  readonly releaseName?: string
  /** Whether the node executes every block instead of fetching a state. */
  readonly isReplaying?: boolean | undefined
  /** The file that gave the passphrase. The web server must be unable to open it. */
  readonly passphraseFile?: string | undefined
  /** Only a node with a process of its own has one. */
  readonly recorder?: Recorder | undefined
  readonly logger: RootLogger
  readonly signal?: AbortSignal
}

export interface Daemon extends Service {
  addresses(): readonly string[]
  readonly httpUrl?: string
  readonly pagesUrl?: string
  diagnostics(): Diagnostics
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
export function startDaemon(options: DaemonOptions): Promise<Daemon> {
  const { home, logger, signal } = options
  return startService('node', { logger, signal, directory: home.directory }, (stack) =>
    startParts(options, stack),
  )
}

/** What the parts around the node work with. */
interface Running {
  readonly home: UnlockedHome
  readonly logger: RootLogger
  readonly stack: PartStack
  readonly node: RunningNode
  readonly ports: Adapters
  readonly peers: PersistentPeers
  readonly checkpoints: CheckpointUpdater
  readonly metrics: Metrics | undefined
}

async function startParts(options: DaemonOptions, stack: PartStack): Promise<Omit<Daemon, keyof Service>> {
  const { home, logger, releaseName, isReplaying } = options
  const { settings } = home
  let node: RunningNode | undefined
  let web: RunningWeb | undefined
  stack.defer(
    'the log',
    () => node && logger.info('stopped', { node: settings.name, height: node.chain.height() }),
  )

  const checkpoints = await CheckpointUpdater.open(home, logger)
  const peers = new PersistentPeers(home, options.peers ?? [], checkpoints, logger)
  const shares = computeConnectionLimitShares(await readFileLimit(), settings)
  const token = await readHttpToken(home)
  if (!(await tryEnableNativeHasher())) logger.debug('Merkle trees are hashed without a native library')
  const metrics = settings.httpListen === undefined ? undefined : createMetrics()
  const ports = await openAdapters(home, {
    logger,
    stack,
    peers,
    metrics,
    socketShare: shares.peers,
    isResting: () => node?.isResting() === true,
  })

  // The home is locked now.
  options.recorder?.start(home.directory, logger)

  const { clock } = ports
  const opener = new PortOpener({ clock, log: (level, message, fields) => logger[level](message, fields) })
  const readFaults = createDaemonFaultReader(shares.pages < 1, { clock, logger, opener, web: () => web })
  const machine = { ...ports.machine, readings: () => ({ ...ports.machine.readings(), ...readFaults() }) }
  node = await startNode(
    { ...home, ...settings, releaseName, isReplaying, pin: checkpoints.createBlockConstraint() },
    { ...ports, machine, releases: new PeerReleases(ports) },
    stack,
  )
  await stack.own('the checkpoint', checkpoints).appendValidatorChanges(node)
  if (stack.failure) throw stack.failure.error

  const running = { home, logger, stack, node, ports, peers, checkpoints, metrics }
  const metricEndpoints = startMetricEndpoints(running)
  if (options.recorder) {
    const endpoints = [...createOperatorEndpoints(node), ...metricEndpoints]
    stack.own('the recorded views', options.recorder.watch(node.chain, endpoints))
  }
  const httpUrl = await serveOperator(running, opener, token, () => web, metricEndpoints)
  web = await servePages(running, shares.pages, options)
  stack.defer('the hand-over of keys', ports.watchRotations(logger))
  keepHomeMarked(running)
  followChain(running, web)

  const { chain, diagnostics } = node
  const keepPeers = (configured: readonly string[]): void => {
    peers.configured = configured
    peers.update(chain.height(), ports)
  }
  return {
    addresses: () => ports.transport.addresses(),
    ...present({ httpUrl, pagesUrl: web?.url }),
    diagnostics,
    reload: await createSettingsReloader(home, { logger, keepPeers }),
  }
}

/** A node that has failed does not wait for its clients. */
function graceOf(stack: PartStack): number {
  return stack.isSound ? STOP_GRACE_MS : 0
}

/** Returns the endpoints of the metrics and their history, or none if metrics are off. */
function startMetricEndpoints({ home, stack, node, ports, metrics }: Running): readonly OperatorEndpoint[] {
  if (metrics === undefined) return []
  const history = stack.own('the history of metrics', metrics.startHistory(node, ports.clock))
  return [metrics.createEndpoint(node, ports, () => loadHomeFacts(home)), history.endpoint]
}

/** Serves the dashboard and the metrics. Returns their URL if the port has opened at the first attempt. */
async function serveOperator(
  { home, logger, stack, node }: Running,
  opener: PortOpener,
  token: string | undefined,
  web: () => RunningWeb | undefined,
  metricEndpoints: readonly OperatorEndpoint[],
): Promise<string | undefined> {
  const { httpListen, pages } = home.settings
  if (httpListen === undefined) return undefined
  const address = parseListenAddress(httpListen)
  if (address === undefined) return undefined

  const endpoints = [
    DASHBOARD,
    ...createOperatorEndpoints(node, () => loadHomeFacts(home)),
    createServingEndpoint({
      isProvenBehind: node.isProvenBehind,
      arePagesDown: () => pages !== undefined && web()?.isListening !== true,
    }),
    ...metricEndpoints,
  ]
  let http: HttpServer | undefined
  stack.defer("the operator's server", () => http?.stop(graceOf(stack)))
  await stack.own('the port opener', opener).open('httpListen', httpListen, async () => {
    http = await startOperatorHttpServer({ address, token }, endpoints)
    logger.info('serving HTTP', { url: http.url })
  })
  return http?.url
}

async function servePages(
  running: Running,
  socketShare: number,
  { passphraseFile, signal }: DaemonOptions,
): Promise<RunningWeb | undefined> {
  const { home, stack, node, ports, checkpoints, metrics } = running
  const { pages } = home.settings
  if (pages === undefined) return undefined

  const web = await startWebServer({
    ...home,
    ...ports,
    registry: metrics?.registry,
    socketShare,
    answer: refuseApiWhileBehind(ports.answer, node.isProvenBehind),
    settings: { ...pages, hosts: chooseOtherHosts(pages, home.genesis) },
    genesis: await readFile(genesisPath(home.directory)),
    checkpoint: checkpoints.encodeCheckpointFile(),
    startSignal: AbortSignal.any(signal ? [signal, stack.failed] : [stack.failed]),
    listForbiddenPaths: () => listSecretPaths(home.directory, passphraseFile),
    onConfinement: (confinement) => recordConfinement(home, confinement, running.logger),
  })
  stack.defer('the web server', () => web.stop(graceOf(stack)))
  return web
}

/** Notes in the home that its chain has blocks, as soon as it has one. */
function keepHomeMarked({ home, logger, stack, node: { chain } }: Running): void {
  if (home.genesis.practice === true) return
  let marking: Promise<void> | undefined
  const mark = (): void => {
    marking ??= markHasBlocks(home.directory).catch((error: unknown) =>
      logger.warn('the home cannot be written, so a loss of data/ may go unnoticed', {
        reason: reasonOf(error),
      }),
    )
  }

  stack.defer('the mark of blocks', () => marking)
  if (chain.height() > 0) mark()
  chain.onCommit(mark)
}

/** Keeps the peers, the checkpoint, the pages and the heap in step with the chain. */
function followChain(
  { home, stack, node, ports, peers, checkpoints }: Running,
  web: RunningWeb | undefined,
): void {
  const tellPages = (): void => {
    const { pages } = home.settings
    if (pages === undefined) return
    web?.setValidators({
      hosts: chooseOtherHosts(pages, peers.genesis),
      checkpoint: checkpoints.encodeCheckpointFile(),
    })
  }
  const followValidators = (state: State): void => {
    const next = genesisAt(state, state.head.height + 1)
    const hasChanged = next !== peers.genesis
    peers.genesis = next
    if (hasChanged) peers.update(node.chain.height(), ports)
    if (hasChanged || checkpoints.isIncomplete)
      checkpoints.appendValidatorChanges(node).then(tellPages, stack.fail)
  }

  followValidators(node.chain.state())
  sizeHeapForBlock(0)
  node.chain.onCommit(({ state, block }) => {
    followValidators(state)
    sizeHeapForBlock(block.transactions.length)
    web?.afterCommit()
  })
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
