/**
 * Assembles a node from its ports (its interfaces to the outside world): clock, transport, storage,
 * randomness and logger. The daemon passes in the real implementations. Tests and simulators run the same
 * code with a manual clock and in-memory implementations.
 *
 * `safety/` says whether the node may sign and decrypt. Its `onMayAct` turns all parts that sign on and off.
 */

import { toHex } from '../core/base/bytes.ts'
import { sumOf } from '../core/base/collections.ts'
import { arithmetic } from '../core/crypto/points.ts'
import type { Random } from '../core/crypto/random.ts'
import type { Release } from '../core/ledger/protocol-version.ts'
import type { Genesis } from '../core/ledger/types.ts'
import type { SentLightBlock } from '../network/messages/blocks.ts'
import type { Transport } from '../network/types.ts'
import type { RewritableChainStore } from '../storage/chain-store.ts'
import { MAX_WAL_BYTES } from '../storage/limits.ts'
import type { ChainDatabase, WriteAheadLog } from '../storage/types.ts'
import { Backfill } from './backfill/backfill.ts'
import { BlockSync } from './block-sync/block-sync.ts'
import { type BoardArchive, createBallotArchive } from './chain/ballot-archive.ts'
import { BallotRecheck } from './chain/ballot-recheck.ts'
import { Chain, type CheckpointPin, type CommittedBlock, type CommonDependencies } from './chain/chain.ts'
import { CountReviewer } from './chain/count-reviewer.ts'
import { catchDamagedBlock } from './chain/damaged-block.ts'
import { logChainChanges } from './chain/election-log.ts'
import { withFetching } from './chain/fetching-archive.ts'
import type { ListDamage } from './chain/list-loader.ts'
import { createMigrationLog, openMigratedStore } from './chain/migration.ts'
import { UpgradeWatch } from './chain/protocol-upgrade.ts'
import type { StartCacheFile } from './chain/start-cache-file.ts'
import { StoredBlocks } from './chain/stored-blocks.ts'
import { ValidatorSets } from './chain/validators/validator-sets.ts'
import { MAX_VERIFIER_JOBS } from './chain/verifier/limits.ts'
import type { BallotVerifier, Mixer } from './chain/verifier/verifier.ts'
import { RestScheduler } from './consensus/idle/rest-scheduler.ts'
import { ConsensusReactor } from './consensus/reactor.ts'
import { Eraser } from './disposal/eraser.ts'
import type { RemoveLeftovers } from './disposal/leftovers.ts'
import { announceBlockIfProposer, subscribeToGossip } from './gossip/handlers.ts'
import { OwnTransactions } from './gossip/own-transactions.ts'
import { createGossipPublisher } from './gossip/publish.ts'
import { runMixThread } from './keys/trustee/mixer.ts'
import type { Sealer } from './keys/trustee/sealer.ts'
import type { KeyPorts } from './keys/unlocked-keys.ts'
import { Mempool } from './mempool/mempool.ts'
import { BallotWaits } from './monitoring/health/ballot-waits.ts'
import { startLoggingReadiness } from './monitoring/health/checks.ts'
import { buildDiagnostics, type Diagnostics, stripPrivateFigures } from './monitoring/health/diagnostics.ts'
import { DiskTimer } from './monitoring/health/disk-timer.ts'
import { createHeightTimingTracker } from './monitoring/health/heights.ts'
import type { MachineMonitor } from './monitoring/health/machine.ts'
import type { PeerReleases } from './monitoring/health/peer-releases.ts'
import { measureVitals, type Vitals } from './monitoring/health/vitals.ts'
import type { MonitoredNode } from './monitoring/metrics/monitored-node.ts'
import { ToleranceMonitor } from './monitoring/tolerance/monitor.ts'
import { registerRpcHandlers } from './rpc/handlers.ts'
import { loadLightBlock } from './rpc/light-blocks.ts'
import { ClockCheck } from './safety/clock-check.ts'
import { createJumpGuardedClock } from './safety/guarded-clock.ts'
import { FORK_NOTICE_MS } from './safety/limits.ts'
import type { HomeGuards } from './safety/restored-home.ts'
import { Safety } from './safety/safety.ts'
import { createMemoryDecryptionRecords, type DecryptionRecords } from './safety/trustee-decryptions.ts'
import { Witnesses } from './safety/witnesses.ts'
import { StateSync } from './state-sync/state-sync.ts'
import { NodeError, type NodeErrorCode } from './system/error.ts'
import { type ScratchSpace, withMemoryScratch } from './system/files/scratch.ts'
import type { Logger } from './system/log/logger.ts'
import { type Meter, NO_METER, type QueueFill } from './system/meter.ts'
import type { PartStack } from './system/process/part-stack.ts'
import { type Clock, sleep } from './system/time/clock.ts'
import type { MachineTime } from './system/time/machine-time.ts'
import { createLocalTrusteeBoard } from './trustee/board.ts'
import { EnvelopeHandler } from './trustee/envelopes.ts'
import { createLocalRecount } from './trustee/recount.ts'
import { Trustees } from './trustee/trustees.ts'

export interface NodeOptions {
  readonly name: string
  readonly genesis: Genesis
  readonly networkId: Uint8Array
  /** If a tally has fewer voters than this, the trustee asks the operator before it decrypts. Default: 0. */
  readonly trusteeMinVoters?: number
  /** The protocol versions that this node can execute. Default: all that this release knows. */
  readonly release?: Release
  /** The name of the release, which the node tells its operator and its peers. Default: `unknown`. */
  readonly releaseName?: string | undefined
  /** The checkpoint that the chain must pass. By default, the node follows any certified chain. */
  readonly pin?: CheckpointPin
  /** Whether the node executes every block, as an auditor may want. By default, it fetches a state if it is far behind. */
  readonly isReplaying?: boolean | undefined
  /** If a validator has published this address as its own, an observer is its sentry (`rpc/relay.ts`). */
  readonly pages?: { readonly address?: string | undefined }
}

/** A node's interfaces to the outside world. The node starts and stops the transport. The caller owns the rest. */
export interface NodePorts extends KeyPorts {
  readonly clock: Clock
  /** With it, the node checks the wall clock (`safety/clock-rule.ts`). Without it, any time is believed. */
  readonly machineTime?: MachineTime | undefined
  readonly transport: Transport
  readonly database: ChainDatabase
  readonly wal: WriteAheadLog
  /**
   * The owner of `wal`, with which a validator recovers (`safety/safety.ts`).
   * Without it, the node trusts its disk, and stops if that proves wrong.
   */
  readonly guards?: HomeGuards | undefined
  /** Returns the peers of the settings, which are the live copies of a network's only validator. */
  readonly peers?: () => readonly string[]
  /** Returns one of these addresses at which a node answers. Without it, the node looks for no twin there. */
  readonly findRunning?: (addresses: readonly string[]) => Promise<string | undefined>
  readonly random: Random
  readonly logger: Logger
  /** The record of what the trustee has decrypted. Default: kept in memory only. */
  readonly decryptions?: DecryptionRecords
  /** Shuffles and decrypts ballots and verifies large counts. Default: worker threads. */
  readonly mixer?: Mixer
  /** Seals the envelopes of return codes. Default: a worker thread. */
  readonly sealer?: Sealer
  /** Holds the shuffle or decryption that the node verifies. By default, it is in memory. */
  readonly scratch?: ScratchSpace
  /** Without it, each start decodes and hashes the records of all elections. */
  readonly startCache?: StartCacheFile
  readonly verifier: BallotVerifier
  /** Measures this machine's free disk space and event loop delay. Without it, these values are unknown. */
  readonly machine?: MachineMonitor
  /** Asks the peers for their releases. Without it, these are unknown. */
  readonly releases?: PeerReleases
  readonly meter?: Meter
  /** Is told if the stored roll or board of an ended election proves damaged. The node keeps running. */
  readonly onDamage?: (damage: ListDamage) => void
  /** Is told the heights of all damaged blocks whenever they change. The node keeps running. */
  readonly onDamagedBlocks?: (heights: readonly number[]) => void
  /** The heights that an earlier run has told last. The node checks them again. */
  readonly damagedBlocks?: readonly number[]
  /** Whether the node reads all its blocks once after the start, to find damage before a client does. */
  readonly scrubsBlocks?: boolean
  /** Deletes the old copies of the chain in a home, if the node erases records. */
  readonly removeLeftovers?: RemoveLeftovers
}

export interface RunningNode extends MonitoredNode {
  /** Whether the node expects no block for now, even if it hears no quorum. */
  isResting(): boolean
  /** Whether verified blocks show that the node is behind. */
  readonly isProvenBehind: () => boolean
  /** Returns the light block at a height that the chain has reached. */
  lightBlock(height: number): Promise<SentLightBlock>
}

/** Starts a node. Its parts are registered on the stack, which stops them and is told their failures. */
export async function startNode(
  options: NodeOptions,
  ports: NodePorts,
  stack: PartStack,
): Promise<RunningNode> {
  // The note lies below all other parts of the node, so it knows whether each of them has stopped.
  stack.defer('the note of a clean stop', () => stack.isSound && parts.safety.saveCleanStop())
  const parts = await createParts(options, ports, stack)
  const vitals = (): Vitals => measureVitals({ ...parts, ...describeMembership(parts) })
  const diagnostics = (): Diagnostics =>
    buildDiagnostics({
      ...parts,
      ...describeMembership(parts),
      isTrustee: parts.trustees.list().length > 0,
    })

  registerRpcHandlers({ ...parts, diagnostics: () => stripPrivateFigures(diagnostics()) })
  await startParts(parts, stack)
  if (ports.scrubsBlocks) void parts.blocks.scrub()
  stack.defer('the log of readiness', startLoggingReadiness(parts, vitals))

  return {
    diagnostics,
    vitals,
    isResting: () => parts.rest.isResting,
    isProvenBehind: () => parts.sync.isProvenBehind,
    chain: parts.chain,
    mempool: parts.mempool,
    lightBlock: (height) => loadLightBlock(height, parts),
    queues: () => listQueueFillLevels(parts),
  }
}

type Parts = Awaited<ReturnType<typeof createParts>>

/** Creates all parts of a node, each after the parts that it depends on. */
async function createParts(options: NodeOptions, ports: NodePorts, stack: PartStack) {
  const { name, networkId, pin } = options
  const {
    machineTime,
    transport,
    wal,
    keyHolder,
    random,
    verifier,
    meter = NO_METER,
    decryptions = createMemoryDecryptionRecords(),
    peers = () => [],
  } = ports

  const guardedClock = machineTime && createJumpGuardedClock(ports.clock, machineTime.uptimeMs)
  const clock = guardedClock ?? ports.clock
  const logger = ports.logger.child({ node: name })
  const disk = new DiskTimer(clock)
  const timedPorts = { ...ports, database: disk.timeDatabase(ports.database) }
  const { store, ballots, chain, blocks, soundBlocks } = await openChain(
    options,
    timedPorts,
    logger,
    () => backfill,
  )
  stack.own('the chain', chain)
  const validatorSets = new ValidatorSets(chain, keyHolder)
  const network = { networkId, validatorSets, pin }
  const upgrades = new UpgradeWatch(chain, logger)

  // A node that doubts its clock must not tell voters that an election has closed.
  const now = (): number => (safety.clockDoubt === undefined ? clock.now() : chain.state().head.time)
  const mempool = new Mempool(
    {},
    { chain, verifier, clock: guardedClock ? { ...guardedClock, now } : clock, meter, transport },
  )
  const onFailure = (error: unknown): void => {
    // Closing the guards waits for this write. If it fails, the twin is still the error to report.
    if (hasCode(error, 'key-in-use')) ports.guards?.markKeyUsedElsewhere().catch(() => undefined)
    stack.fail(error)
  }
  const common = { clock, chain, mempool, transport, logger, onFailure }
  const publish = createGossipPublisher(transport, logger)
  const ownTransactions = new OwnTransactions({ clock, mempool, publish })

  const sync = new BlockSync(network, { ...common, blocks })
  const stateSync = new StateSync(
    { ...network, isReplaying: options.isReplaying === true },
    { ...common, sync, staging: store.staging },
  )
  const backfill: Backfill = new Backfill(network, { ...common, store, blocks, ballots, sync })
  const rest = new RestScheduler(network, { ...common, wal, keyHolder, publish, sync })
  const consensus = new ConsensusReactor(network, {
    ...common,
    wal,
    keyHolder,
    timeWrite: (write) => disk.time(write),
    sync,
    rest,
    publish,
    ownTransactions,
    meter,
    tryRecoverFrom: (slot) => safety.tryRecoverFromVote(slot),
  })

  const { guards, findRunning } = ports
  const lastStop = await guards?.loadCleanStop(chain.height())
  const witnesses = new Witnesses(validatorSets, { ...common, store: soundBlocks, peers, lastStop })
  const { reviewer, holders, trustees } = createReviewerAndTrustees(options, ports, {
    ...common,
    validatorSets,
    ballots: withFetching(ballots, (ids) => backfill.fetchTransactions(ids)),
    decryptions,
    decideCount: (subject, count) => safety.decideCount(subject, count),
  })

  const tolerance = new ToleranceMonitor(
    { validatorSets, trustees },
    { ...common, sync, peers, releases: ports.releases, maySign: () => safety.maySign },
  )

  const clockCheck = guardedClock && new ClockCheck({ ...common, clock: guardedClock, machineTime })
  const hasKeys = validatorSets.ownKeys.length + trustees.list().length > 0
  const safety: Safety = new Safety(
    { ...network, hasKeys, lastStop },
    {
      ...common,
      guards,
      clockCheck,
      findRunning,
      get decryptions() {
        return trustees.list().length > 0 ? decryptions : undefined
      },
      witnesses,
      consensus,
      random,
      onMayAct: (mayAct) => {
        for (const part of [rest, consensus, reviewer, trustees]) part.setMayAct(mayAct)
      },
      onUnlocked: () => rest.wakeNetworkUntilHeight(),
      onWitnessed: () => trustees.refreshDuties(),
    },
  )

  const recheck = new BallotRecheck({
    ...common,
    store,
    blocks,
    verifier,
    onDone: () => trustees.refreshDuties(),
  })

  return {
    ...common,
    ...network,
    name,
    wal,
    keyHolder,
    guards,
    verifier,
    peers,
    pageAddress: options.pages?.address,
    machine: ports.machine,
    releaseName: options.releaseName ?? 'unknown',
    releases: ports.releases,
    startedAt: clock.monotonic(),
    store,
    blocks,
    soundBlocks,
    ballots,
    upgrades,
    publish,
    ownTransactions,
    sync,
    stateSync,
    backfill,
    rest,
    consensus,
    witnesses,
    safety,
    clockCheck,
    trustees,
    holders,
    envelopes: new EnvelopeHandler(holders.envelopes),
    reviewer,
    recheck,
    eraser: new Eraser({ ...ports, ...common, store, blocks, ballots }),
    tolerance,
    disk,
    waits: new BallotWaits(validatorSets, { clock, mempool, consensus, disk, meter }),
    heights: createHeightTimingTracker(validatorSets, { clock, consensus, logger }),
  }
}

/** Opens the chain and its readers. The store that it returns has no `block`, so all parts use `blocks`. */
async function openChain(options: NodeOptions, ports: NodePorts, logger: Logger, backfill: () => Backfill) {
  const { networkId, pin } = options
  const { clock, verifier, startCache } = ports
  const store = await openMigratedStore(ports.database, networkId, createMigrationLog(clock, logger))
  const ballots = createBallotArchive(store, { loadBlock: (height) => blocks.loadBlock(height) }, () =>
    backfill().noteMissingTransaction(),
  )
  const awaitMend = (height: number): Promise<boolean> => blocks.waitForBlockRefetch(height)

  const onDamage = (damage: ListDamage): void => {
    const { uuid: election, reason } = damage
    logger.error('an ended election is damaged on disk: stop the node, and run psephos repair', {
      election,
      reason,
    })
    ports.onDamage?.(damage)
  }

  const chain = await Chain.open(options, {
    store,
    verifier,
    ballots,
    clock,
    pin,
    onDamage,
    awaitMend,
    fetchLacking: (ids) => backfill().fetchTransactions(ids),
    startCache,
  })

  const blocks: StoredBlocks = new StoredBlocks({
    store,
    chain,
    clock,
    logger,
    onChange: ports.onDamagedBlocks,
  })
  await blocks.start(ports.damagedBlocks)
  /** For the parts to which a damaged block is the same as a missing one. */
  const soundBlocks = {
    height: () => chain.height(),
    loadBlock: (height: number) => catchDamagedBlock(blocks.loadBlock(height)),
    missingHistory: () => store.missingHistory(),
  }
  return { store: store as Omit<RewritableChainStore, 'loadBlock'>, ballots, chain, blocks, soundBlocks }
}

/**
 * Tells the node's parts, in order, that a block has become final. The metrics and the daemon have their own
 * listeners (`Chain.onCommit`), which run afterwards.
 */
function notifyComponentsOfCommit(parts: Parts, committed: CommittedBlock): void {
  const { height, round, block } = committed
  const transactions = block.transactions.length
  parts.logger[transactions === 0 ? 'debug' : 'info']('finalised', {
    height,
    blockId: block.id,
    round,
    transactions,
  })

  parts.safety.reevaluate()
  parts.upgrades.afterCommit()
  parts.waits.afterCommit(committed)
  parts.mempool.afterCommit(committed)
  parts.rest.afterCommit(committed)
  // Call `heights` before `consensus`. `heights` needs the report that `consensus` keeps on the finished
  // height, and that report is gone once `consensus` starts the next height.
  parts.heights.afterCommit(committed)
  parts.consensus.afterCommit(committed)
  parts.sync.afterCommit()
  parts.stateSync.afterCommit()
  parts.backfill.afterCommit()
  parts.recheck.startIfBlocksUnverified()
  parts.reviewer.advanceReviews()
  parts.trustees.refreshDuties()
  parts.envelopes.afterCommit(committed)
  parts.eraser.wakeIfDue()
  announceBlockIfProposer(committed, parts, parts.publish)
}

/** Starts the parts. They stop from the bottom of this function to its top. */
async function startParts(parts: Parts, stack: PartStack): Promise<void> {
  const { chain, consensus, sync, rest, safety, trustees, recheck, transport } = parts

  chain.onCommit((committed) => notifyComponentsOfCommit(parts, committed))
  logChainChanges(chain, parts.logger)
  subscribeToGossip(parts, parts)

  stack.ownKeyUser('the sealer', parts.holders)
  stack.own('the transport', transport)
  stack.defer('the notice of a fork', () => showFork(parts, stack.failure?.error))
  stack.own('the gossip of transactions', parts.ownTransactions).start()
  stack.own('the recheck of ballots', recheck)
  stack.own('the eraser', parts.eraser).wakeIfDue()
  await stack.own('the safety checks', safety).start()

  // Consensus replays its WAL before the transport starts, and can finalise a block that wakes these parts.
  await stack.own('the state sync', parts.stateSync).start()
  stack.own('the block sync', sync)
  stack.ownKeyUser('the reviewer of counts', parts.reviewer)
  stack.ownKeyUser('the trustee', trustees)
  stack.ownKeyUser('the rest scheduler', rest)
  stack.own('the report of links', parts.tolerance.links)
  stack.defer('the farewell', () => stack.isSound && rest.sendFarewell())
  stack.ownKeyUser('consensus', consensus)
  // Consensus may be waiting for a damaged block, so those waits end first.
  stack.own('the waits for damaged blocks', parts.blocks)
  stack.own('the backfill', parts.backfill)
  await consensus.start(parts.soundBlocks)
  await transport.start()
  rest.start()
  parts.backfill.start()

  parts.logger.info('started', {
    release: parts.releaseName,
    arithmetic: arithmetic().kind,
    role: describeMembership(parts).self === undefined ? 'observer' : 'validator',
    height: chain.height(),
    networkId: toHex(parts.networkId),
    addresses: transport.addresses(),
  })

  sync.start({
    shortcut: parts.stateSync,
    // Tell `safety` and `recheck` as soon as the node may vote. Do not wait until the node is considered
    // caught up, because a faulty validator could delay that moment.
    onMayVote: (mayVote) => {
      safety.setCaughtUp(mayVote)
      recheck.setMayAct(mayVote)
    },
    isResting: () => rest.isResting && !safety.needsPeerPolling,
    areBlocksOnTime: () =>
      parts.clock.monotonic() - chain.lastCommittedAt() < 2 * rest.heartbeatMs && !safety.needsPeerPolling,
    onPoll: () => {
      parts.releases?.queryNewPeers(chain.height())
      parts.tolerance.links.tellNeighbours()
      safety.reevaluate()
    },
    onPeerStatus: (peer, status, signal) => safety.queryPeer(peer, status, signal),
  })
  trustees.start()
}

/**
 * A validator that has found a fork signs no more votes, but answers its peers for a moment. They must see its
 * chain, or their trustees would count again when their patience ends (`safety/rules.ts`).
 */
async function showFork({ guards, clock }: Parts, failure: unknown): Promise<void> {
  if (guards !== undefined && hasCode(failure, 'fork')) await sleep(clock, FORK_NOTICE_MS)
}

function hasCode(error: unknown, code: NodeErrorCode): boolean {
  return error instanceof NodeError && error.code === code
}

function describeMembership({ validatorSets, chain }: Parts): {
  readonly genesis: Genesis
  readonly self: number | undefined
} {
  return {
    genesis: validatorSets.currentAmendedGenesis(),
    self: validatorSets.ownSeatAt(chain.height() + 1)?.index,
  }
}

function listQueueFillLevels({
  mempool,
  verifier,
  ownTransactions,
  consensus,
  wal,
  envelopes,
}: Parts): readonly QueueFill[] {
  const walBytes = sumOf(wal.records(), ({ length }) => length)
  return [
    ...mempool.queues(),
    { queue: 'verifier', length: verifier.countPending(), limit: MAX_VERIFIER_JOBS },
    ownTransactions.batchQueueFill(),
    ...consensus.queues(),
    envelopes.sealingQueueFill(),
    { queue: 'journal bytes', length: walBytes, limit: MAX_WAL_BYTES },
  ]
}

/** Creates the parts that count elections. */
function createReviewerAndTrustees(
  { networkId, trusteeMinVoters: minVoters = 0 }: NodeOptions,
  { keyHolder, openTrustees, random, verifier, mixer, sealer, scratch = withMemoryScratch }: NodePorts,
  dependencies: CommonDependencies & {
    readonly validatorSets: ValidatorSets
    readonly mempool: Mempool
    readonly ballots: BoardArchive
    readonly decryptions: DecryptionRecords
    readonly decideCount: Safety['decideCount']
  },
) {
  const reviewer = new CountReviewer(() => dependencies.validatorSets.currentKey, {
    ...dependencies,
    keyHolder,
    mixer: mixer ?? runMixThread,
    scratch,
    onChange: () => trustees.refreshDuties(),
  })
  const recount = createLocalRecount({ ...dependencies, verifier, mixer: mixer ?? runMixThread })
  const board = createLocalTrusteeBoard({ ...dependencies, reviewer, recount })
  const holders = openTrustees(
    { networkId, minVoters },
    { ...dependencies, random, board, mixer, sealer },
    (): Promise<void> => trustees.setHolders(holders.list()),
  )
  const trustees: Trustees = new Trustees(holders.list(), { ...dependencies, board })
  return { reviewer, holders, trustees }
}
