/**
 * Builds the JSON report that `psephos status` shows. Nothing in the report is certified, so other nodes
 * never rely on it.
 */

import type { HeightReport } from '../../../consensus/types.ts'
import { assert } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { countDisposals } from '../../../core/ledger/disposal/subjects.ts'
import { convictionOf } from '../../../core/ledger/governance/evidence.ts'
import { lastChance } from '../../../core/ledger/governance/governance.ts'
import { type LifetimeUsage, measureNetworkLifetimeUsage } from '../../../core/ledger/governance/lifetime.ts'
import { type ElectionStatus, statusOf } from '../../../core/ledger/record/status.ts'
import type { StatementSlot } from '../../../core/ledger/state/evidence-ssz.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import {
  electionCeremony,
  governance,
  listElectionBriefs,
  liveElections,
  type State,
  stateRoot,
} from '../../../core/ledger/state/state.ts'
import { awaitedExchanges } from '../../../core/ledger/trustee/awaited-tickets.ts'
import { missingNames, waitingText } from '../../../core/ledger/trustee/waiting-text.ts'
import type { CountAwaits, Phase } from '../../../core/ledger/types.ts'
import type { DialFailure, Peer, Transport } from '../../../network/types.ts'
import type { WriteAheadLog } from '../../../storage/types.ts'
import type { Backfill, HistoryReport } from '../../backfill/backfill.ts'
import type { BlockSync } from '../../block-sync/block-sync.ts'
import type { Chain } from '../../chain/chain.ts'
import type { ProtocolStatus, UpgradeWatch } from '../../chain/protocol-upgrade.ts'
import { isPeerOfValidator, peerOfValidator } from '../../chain/validators/validator-peers.ts'
import type { ConsensusReactor } from '../../consensus/reactor.ts'
import type { Mempool } from '../../mempool/mempool.ts'
import type { Safety } from '../../safety/safety.ts'
import type { Witnesses } from '../../safety/witnesses.ts'
import type { Retirement, Rotation, ToleranceMonitor, ToleranceReport } from '../tolerance/monitor.ts'
import type { JudgedValidator } from '../tolerance/validator-states.ts'
import type { BallotWaits } from './ballot-waits.ts'
import { type HealthCheck, runHealthChecks } from './checks.ts'
import { listNodeProblems, type NodeCondition } from './conditions.ts'
import { assessLiveCopySync, type CopyReport } from './copies.ts'
import type { PastHeight, PastHeights } from './heights.ts'
import type { Incidents } from './incidents.ts'
import { MAX_TASKS_OF_A_KIND, MAX_WAITING_ELECTIONS, MIN_PUBLIC_BALLOTS, NEAR_LIMIT_SHARE } from './limits.ts'
import { findNextDisposal, type NextDisposal } from './next-disposal.ts'
import type { PeerRelease, PeerReleases } from './peer-releases.ts'
import { measureVitals, type VitalsSources } from './vitals.ts'
import type { WaitReport } from './wait-cause.ts'

/**
 * An equivocation that is recorded on the chain: a validator signed two conflicting statements in the same
 * consensus step.
 */
interface Contradiction extends StatementSlot {
  /** Height of the block with the evidence. */
  readonly since: number
  /** Id of the transaction that contains the two conflicting statements. */
  readonly evidence: string
}

interface WaitingElection {
  readonly uuid: string
  readonly name: string
  readonly phase: Phase
  readonly status: ElectionStatus
  readonly waiting: string
  readonly missing: readonly string[]
}

/** An election whose count waits after the closing. */
interface ClosedElection {
  readonly uuid: string
  readonly name: string
  readonly awaits: CountAwaits
  /** The deadline of the wait, in milliseconds since 1970. It moves if the network stalls. */
  readonly until: number
}

/** A motion of the validators that waits for approvals. */
interface WaitingMotion {
  readonly kind: Measure['kind']
  readonly proposer: string
  /** The last height at which it can be decided. */
  readonly until: number
  /** Whether this validator can approve it, and has not yet. */
  readonly isAwaited: boolean
}

export interface Diagnostics {
  /** The node's name in its settings. */
  readonly name: string
  /** The name of the node's release. */
  readonly release: string
  /** The network's name in the genesis file. */
  readonly network: string
  /** Hexadecimal, like all ids and roots in this report. */
  readonly networkId: string
  /** Whether the node signs blocks, or only follows them. */
  readonly role: 'validator' | 'observer'
  /** Whether the node also acts as a trustee. */
  readonly isTrustee: boolean
  /** The node's id in libp2p. */
  readonly peerId: string
  /** The multiaddrs on which it listens. */
  readonly addresses: readonly string[]
  /** The height of the last final block. */
  readonly height: number
  /** The id of that block. */
  readonly blockId: string
  /** The root of the state after that block. */
  readonly stateRoot: string
  /** Time of the last block, in milliseconds since 1970. */
  readonly blockTime: number
  /** The time of this machine, in milliseconds since 1970. */
  readonly now: number
  /** The connected nodes. */
  readonly peers: readonly (PeerRelease & {
    readonly id: string
    readonly addresses: readonly string[]
    readonly height?: number
    /** The name of the validator whose node this is. */
    readonly validator?: string
  })[]
  /**
   * Number of connected peers that are not nodes: voters and other clients. The report omits their ids (T38).
   */
  readonly clients: number
  /** The validators of the next block. `publicKey` is in hexadecimal. */
  readonly validators: readonly (JudgedValidator &
    PeerRelease & {
      readonly publicKey: string
      readonly contradiction?: Contradiction
      /** Why this node has no connection to the validator, for each address that it has tried. */
      readonly dialFailures?: readonly DialFailure[]
    })[]
  /** The number of validators that a block needs. */
  readonly quorum: number
  /** How many more servers may fail before blocks or a count stop. */
  readonly tolerance: ToleranceReport
  /** Set if this node's validator has left: the elections that still need its trustee's key. */
  readonly retirement?: Retirement
  /** Set while this node changes its keys, keeps old ones, or lacks its new ones. */
  readonly rotation?: Rotation
  /** The protocol version, and any upgrade. */
  readonly protocol: ProtocolStatus
  /** A limited number of open motions, the awaited ones first. Empty while the node catches up. */
  readonly motions: readonly WaitingMotion[]
  /** Whether the node is fetching missing blocks. */
  readonly isCatchingUp: boolean
  /** Whether the node rests because nothing is due. */
  readonly isResting: boolean
  /**
   * The height up to which this node has verified all ballots' proofs. For higher blocks, the node relies on
   * the validators' certificates until it has verified their ballots, too.
   */
  readonly proofsVerifiedTo: number
  /** The height of the last state that this node has fetched. It has not executed all blocks up to there. */
  readonly installedHeight?: number
  /** Set if the node has joined by state sync: the history that it still lacks. */
  readonly history?: HistoryReport
  /** The state of consensus on the next block. Absent while the node catches up. */
  readonly consensus?: HeightReport
  /** How consensus on the last block went. */
  readonly lastHeight?: PastHeight
  /** The checks of `/readyz`. */
  readonly checks: readonly HealthCheck[]
  /** Descriptions of current problems with consensus and with this machine, the most important first. */
  readonly situations: readonly NodeCondition[]
  /** The faults of ports, log and clock that the node outlives. */
  readonly faults?: Incidents
  /** The live copies, if this node is the only validator. */
  readonly liveCopies: readonly CopyReport[]
  /** Whether the validator signs nothing until further nodes answer or the operator confirms its last block. */
  readonly awaitsConsent?: boolean
  /** How long that wait lasts at most, if it is for a missing validator after an unclean stop. */
  readonly patienceMs?: number
  /** Whether counts wait for a missing validator, which could show that this node's disk is an old one. */
  readonly isUnchecked?: boolean
  /** The limits over the network's life of which most is used. */
  readonly nearLimits: readonly LifetimeUsage[]
  /** The number of disposed elections and removed files. */
  readonly disposals?: number
  /** The scheduled disposal that is due first, and the number of elections that wait for one. */
  readonly nextDisposal?: NextDisposal | undefined
  /** The transactions that wait for a block, their bytes, and those that are being verified. */
  readonly pool: { readonly transactions: number; readonly bytes: number; readonly verifying: number }
  /** How long ballots wait, and why if they are slow. Absent in the report of an older release. */
  readonly waits?: WaitReport
  /** The number of elections in each phase. */
  readonly elections: Readonly<Record<Phase, number>>
  /** The number of elections with each status. */
  readonly statuses: Readonly<Record<ElectionStatus, number>>
  /** A limited number of elections whose count waits. */
  readonly closedElections: readonly ClosedElection[]
  /** A limited number of elections that wait for trustees. Those that are being decrypted come first. */
  readonly waitingElections: readonly WaitingElection[]
  /**
   * Says why the chain is stalled. If it is not stalled, says what the first of `waitingElections` is waiting
   * for. Absent if nothing is delayed.
   */
  readonly waiting?: string
}

interface Sources extends VitalsSources {
  readonly name: string
  readonly releaseName: string
  readonly releases: PeerReleases | undefined
  readonly isTrustee: boolean
  readonly chain: Chain
  readonly mempool: Mempool
  readonly consensus: ConsensusReactor
  readonly wal: Pick<WriteAheadLog, 'height'>
  readonly sync: BlockSync
  readonly backfill: Pick<Backfill, 'report'>
  readonly transport: Transport
  readonly upgrades: UpgradeWatch
  readonly heights: PastHeights
  readonly waits: Pick<BallotWaits, 'report'>
  readonly tolerance: ToleranceMonitor
  readonly safety: Safety
  readonly witnesses: Witnesses
}

const NO_ELECTIONS: Readonly<Record<Phase, number>> = {
  draft: 0,
  frozen: 0,
  open: 0,
  sorting: 0,
  decrypting: 0,
  tallied: 0,
  abandoned: 0,
}

const NO_STATUSES: Readonly<Record<ElectionStatus, number>> = {
  draft: 0,
  frozen: 0,
  open: 0,
  'on-hold': 0,
  closed: 0,
  sorting: 0,
  decrypting: 0,
  tallied: 0,
  declared: 0,
  cancelled: 0,
  abandoned: 0,
  failed: 0,
}

export function buildDiagnostics(sources: Sources): Diagnostics {
  const { genesis, self, clock, chain, mempool, sync, transport, heights, safety } = sources
  const state = chain.state()
  const heightReport = sources.consensus.buildHeightReport()?.report
  const waitingElections = listElectionsAwaitingTrustees(state)
  const vitals = measureVitals(sources)
  const { tolerance, validators } = sources.tolerance.assess(vitals)

  const wait = safety.answer.waits.find(({ text }) => text !== undefined)
  const slow = heights.slow()
  const { cause, ...waits } = sources.waits.report(vitals)
  const situations = listNodeProblems({
    vitals: { ...vitals, validators },
    weakPoints: tolerance.weakPoints,
    restored: wait?.text,
    report: heightReport,
    isBehindWal: sources.wal.height() > chain.height() + 1,
    slow: slow && { ...slow, agoMs: clock.monotonic() - slow.at },
    waitCause: cause,
  })

  const peers = transport.peers()
  const nodes = peers.filter(({ id }) => sync.isPeerANode(id))
  return present({
    name: sources.name,
    release: sources.releaseName,
    network: genesis.network,
    networkId: toHex(state.networkId),
    role: self === undefined ? ('observer' as const) : ('validator' as const),
    isTrustee: sources.isTrustee,
    peerId: transport.self,
    addresses: transport.addresses(),
    height: state.head.height,
    blockId: toHex(state.head.id),
    stateRoot: toHex(stateRoot(state)),
    blockTime: state.head.time,
    now: clock.now(),
    peers: nodes.map((peer) => buildPeerDiagnostics(peer, sources)),
    clients: peers.length - nodes.length,
    validators: validators.map((presence) => buildValidatorDiagnostics(presence, nodes, sources)),
    quorum: vitals.quorum,
    tolerance,
    retirement: sources.tolerance.findRetirement(vitals),
    rotation: sources.tolerance.findRotation(vitals),
    protocol: sources.upgrades.status(),
    motions: sync.isCaughtUp ? listOpenMotions(state, sources) : [],
    isCatchingUp: !sync.isCaughtUp,
    isResting: vitals.isResting,
    proofsVerifiedTo: chain.proofsVerifiedTo(),
    installedHeight: chain.installedHeight() || undefined,
    history: sources.backfill.report(),
    consensus: heightReport,
    lastHeight: heights.last(),
    checks: runHealthChecks(vitals),
    situations,
    faults: vitals.faults,
    liveCopies: sources.witnesses.listCopies().map((copy) => assessLiveCopySync(copy, vitals)),
    awaitsConsent: safety.awaitsConsent,
    patienceMs: wait?.leftMs,
    isUnchecked: safety.isUnchecked,
    nearLimits: measureNetworkLifetimeUsage(state).filter(({ used, max }) => used >= NEAR_LIMIT_SHARE * max),
    disposals: countDisposals(state),
    nextDisposal: findNextDisposal(state),
    pool: { transactions: mempool.size, bytes: mempool.bytes, verifying: mempool.verifyingCount },
    // In an outage, ballots wait for another reason, which the first situation names.
    waits: present({
      ...waits,
      cause: situations.some(({ text }) => text === cause?.text) ? cause : undefined,
    }),
    ...summariseElections(state),
    waitingElections,
    waiting:
      situations.find(({ isWaiting }) => isWaiting)?.text ?? describeWaitingElections(waitingElections),
  })
}

function buildPeerDiagnostics(
  { id, addresses }: Peer,
  { genesis, sync, releases }: Sources,
): Diagnostics['peers'][number] {
  const validator = genesis.validators.find((candidate) => isPeerOfValidator(candidate, id))?.name
  return {
    ...present({ id, addresses, height: sync.peerHeightOf(id), validator }),
    ...releases?.releaseOf(id),
  }
}

function buildValidatorDiagnostics(
  presence: JudgedValidator,
  nodes: readonly Peer[],
  { genesis, chain, transport, releases, releaseName, upgrades }: Sources,
): Diagnostics['validators'][number] {
  const validator = genesis.validators[presence.index]
  assert(validator !== undefined, 'the vitals list the validators of the same genesis')
  const conviction = convictionOf(chain.state(), validator.publicKey)
  const contradiction: Contradiction | undefined = conviction && {
    ...conviction.slot,
    since: conviction.height,
    evidence: toHex(conviction.evidence),
  }

  const peer = nodes.find(({ id }) => isPeerOfValidator(validator, id))
  const release = presence.isSelf
    ? { release: releaseName, knownTo: upgrades.status().knownTo }
    : peer && releases?.releaseOf(peer.id)
  const named = peerOfValidator(validator)
  const dialFailures = named === undefined ? undefined : transport.dialFailuresOf?.(named)
  const publicKey = toHex(validator.publicKey)
  return { ...presence, ...release, ...present({ publicKey, contradiction, dialFailures }) }
}

function listOpenMotions(state: State, { genesis, self }: Sources): readonly WaitingMotion[] {
  const ownKey = self === undefined ? undefined : genesis.validators[self]?.publicKey
  const mayApprove = self !== undefined && ownKey !== undefined && !convictionOf(state, ownKey)
  return governance(state)
    .motions.map(({ measure, approvals }) => ({
      kind: measure.kind,
      proposer: genesis.validators[approvals[0] ?? -1]?.name ?? 'a validator',
      until: lastChance(genesis, measure),
      isAwaited: mayApprove && !approvals.includes(self),
    }))
    .sort((a, b) => Number(b.isAwaited) - Number(a.isAwaited))
    .slice(0, MAX_TASKS_OF_A_KIND)
}

function summariseElections(state: State): Pick<Diagnostics, 'elections' | 'statuses' | 'closedElections'> {
  const phases = { ...NO_ELECTIONS }
  const statuses = { ...NO_STATUSES }
  for (const { phase, status } of listElectionBriefs(state)) {
    phases[phase]++
    statuses[status]++
  }

  const closedElections: ClosedElection[] = []
  for (const record of liveElections(state)) {
    const awaits = record.ending?.awaits
    const until = record.course?.heldUntil
    if (awaits !== undefined && until !== undefined && closedElections.length < MAX_WAITING_ELECTIONS)
      closedElections.push({ uuid: record.draft.uuid, name: record.draft.name, awaits, until })
  }
  return { elections: phases, statuses, closedElections }
}

/**
 * Removes from a report what only the operator may read over HTTP, because anyone can connect as a peer: the free
 * disk space, and the waits of single ballots, which tell when a ballot came and which node took it (T38).
 */
export function stripPrivateFigures(report: Diagnostics): Diagnostics {
  const checks = report.checks.map((check) => {
    const { value: _, ...rest } = check
    return check.name === 'disk' ? rest : check
  })
  if (report.waits === undefined) return { ...report, checks }

  const { recent, oldest: _, ...waits } = report.waits
  const hasMany = recent !== undefined && recent.ballots >= MIN_PUBLIC_BALLOTS
  return { ...report, checks, waits: hasMany ? { ...waits, recent } : waits }
}

/**
 * Lists the elections that wait for their trustees. Closed elections come before drafts, because voters are
 * waiting for their results.
 */
export function listElectionsAwaitingTrustees(state: State): readonly WaitingElection[] {
  const found: WaitingElection[] = []
  for (const status of ['decrypting', 'sorting', 'draft'] as const)
    for (const record of liveElections(state)) {
      if (statusOf(record) !== status) continue
      if (found.length >= MAX_WAITING_ELECTIONS) return found
      const { uuid, name } = record.draft
      const ceremony = electionCeremony(state, uuid)
      if (ceremony === undefined) continue

      const exchanges = awaitedExchanges(record).flatMap((exchange) => {
        const exchangeCeremony = electionCeremony(state, exchange.uuid)
        return exchangeCeremony === undefined ? [] : [{ number: exchange.number, ceremony: exchangeCeremony }]
      })
      const election = { record, ceremony, exchanges }
      const waiting = waitingText(election)
      if (waiting !== undefined)
        found.push({ uuid, name, phase: record.phase, status, waiting, missing: missingNames(election) })
    }
  return found
}

function describeWaitingElections([first, ...others]: readonly WaitingElection[]): string | undefined {
  if (first === undefined) return undefined
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`
  return `election ${first.uuid}: ${first.waiting}${more}`
}
