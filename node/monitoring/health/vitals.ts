/**
 * Collects the measurements for a node's health checks. It observes the node's components from outside,
 * because a component that has stopped cannot report its own failure.
 *
 * A validator counts as present if its signed votes arrive, or during a rest its pulses, no matter through
 * which peer. If a validator's node answers status requests but does not vote, the report points this out,
 * because it shows that the connection is not the problem.
 */

import { maxFaulty, quorum } from '../../../consensus/quorum.ts'
import { timeoutMs } from '../../../consensus/state.ts'
import type { StatementKind } from '../../../consensus/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import type { Genesis, Parameters } from '../../../core/ledger/types.ts'
import type { PeerName } from '../../../network/types.ts'
import type { BlockSync } from '../../block-sync/block-sync.ts'
import type { Chain } from '../../chain/chain.ts'
import { isPeerOfValidator } from '../../chain/validators/validator-peers.ts'
import { EXCUSED_SILENCE_MS } from '../../consensus/idle/limits.ts'
import type { RestScheduler } from '../../consensus/idle/rest-scheduler.ts'
import type { ConsensusReactor } from '../../consensus/reactor.ts'
import type { Mempool } from '../../mempool/mempool.ts'
import type { ClockCheck } from '../../safety/clock-check.ts'
import type { Safety } from '../../safety/safety.ts'
import type { StateSync, StateSyncProgress } from '../../state-sync/state-sync.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { DiskTimer } from './disk-timer.ts'
import { MAX_LOST_ROUNDS, SILENT_ROUNDS } from './limits.ts'
import type { MachineMonitor, MachineReadings } from './machine.ts'

export interface Vitals extends MachineReadings {
  readonly isValidator: boolean
  readonly isCatchingUp: boolean
  /** Set while the node fetches a state. */
  readonly stateSync?: StateSyncProgress
  /** Whether the node must execute every block, and no peer has the next one whole. */
  readonly isReplayBlocked?: boolean
  readonly height: number
  /**
   * The highest height that at least one honest peer claims to have reached. Absent if no peer has reported a
   * height.
   */
  readonly othersHeight?: number
  /**
   * Milliseconds since this node last finalised a block. Above `progressLimitMs`, the node counts as stuck.
   */
  readonly progressAgeMs: number
  readonly progressLimitMs: number
  readonly isResting: boolean
  readonly peers: number
  readonly validators: readonly ValidatorPresence[]
  readonly quorum: number
  /** Number of transactions whose proofs are being verified or wait to be verified. */
  readonly verifying: number
  /**
   * How far this node's clock is ahead of the other nodes' clocks. Negative if it is behind. Absent if no
   * node has reported its time.
   */
  readonly clockOffsetMs?: number
  /** How far the time of the last block is ahead of this node's clock. 0 if it is not ahead. */
  readonly chainLeadMs: number
  /** How long the last write to the database took. Absent unless all recent writes were slow. */
  readonly slowWriteMs?: number
}

export interface ValidatorPresence {
  readonly index: number
  readonly name: string
  readonly isSelf: boolean
  readonly lastHeard?: {
    readonly height: number
    readonly round: number
    readonly kind: StatementKind
    readonly agoMs: number
  }
  /** Milliseconds since the validator's last pulse arrived. Absent if a vote has arrived since. */
  readonly pulseAgoMs?: number
  /**
   * Milliseconds since the validator's last vote or pulse arrived, or since this node started if none has
   * arrived yet. 0 if the validator is this node.
   */
  readonly silentMs: number
  /** Whether `silentMs` exceeds the longest time for which a working validator is not heard. */
  readonly isSilent: boolean
  /** The last known height of the validator's node. Absent if that node is not connected. */
  readonly standsAt?: number
  /**
   * How long the validator's node has been answering status requests without a gap. Absent if it did not
   * answer the last request.
   */
  readonly answersForMs?: number
  /** How long the fastest of the last status requests to that node took. Absent if it is not connected. */
  readonly requestMs?: number
}

export interface VitalsSources {
  /** The genesis file with the amendments that apply to the next block. */
  readonly genesis: Genesis
  /** Our index among the validators. Undefined for an observer. */
  readonly self: number | undefined
  /** When this node started, by the monotonic clock. */
  readonly startedAt: number
  readonly clock: Clock
  readonly consensus: Pick<ConsensusReactor, 'lastHeardByValidator'>
  readonly rest: Pick<RestScheduler, 'isResting' | 'restedMsSince' | 'lastPulseTimeOf'>
  readonly sync: Pick<
    BlockSync,
    'listNodePeers' | 'peerHeightOf' | 'peerClockLeadMs' | 'peerResponsiveSince' | 'peerRequestMs'
  > & {
    readonly isCaughtUp: boolean
  }
  readonly stateSync?: Pick<StateSync, 'progress' | 'isReplayBlocked'>
  readonly chain: Pick<Chain, 'height' | 'lastCommittedAt' | 'state'>
  readonly mempool: Pick<Mempool, 'verifyingCount'>
  readonly disk?: Pick<DiskTimer, 'findSlowWriteMs'>
  readonly machine?: MachineMonitor | undefined
  readonly clockCheck?: Pick<ClockCheck, 'pollJump'> | undefined
  readonly safety?: Pick<Safety, 'clockDoubt'>
}

export function measureVitals(sources: VitalsSources): Vitals {
  const { genesis, self, clock, sync, chain, mempool, rest } = sources
  const n = genesis.validators.length
  const nodes = sync.listNodePeers()
  const claims = listPeerReports(sources, nodes)
  const lead = medianTowardsZero(claims.map(({ clockLeadMs }) => clockLeadMs))

  const validators = measureValidatorPresences(sources, nodes)
  // Without a quorum the network could not wake, so the rest no longer excuses the lack of blocks.
  const canWake = countHeard(validators) >= quorum(n)
  const restedMs = canWake ? rest.restedMsSince(chain.lastCommittedAt()) : 0

  return present({
    isValidator: self !== undefined,
    isCatchingUp: !sync.isCaughtUp,
    stateSync: sources.stateSync?.progress,
    isReplayBlocked: sources.stateSync?.isReplayBlocked || undefined,
    height: chain.height(),
    othersHeight: findHonestHeight(claims, maxFaulty(n)),
    progressAgeMs: clock.monotonic() - chain.lastCommittedAt(),
    progressLimitMs: restedMs + computeStallLimitMs(genesis.parameters, n),
    isResting: rest.isResting && canWake && sync.isCaughtUp,
    peers: nodes.length,
    validators,
    quorum: quorum(n),
    verifying: mempool.verifyingCount,
    // `0 - lead` avoids the value -0, which would look odd in reports.
    clockOffsetMs: lead === undefined ? undefined : 0 - lead,
    chainLeadMs: Math.max(0, chain.state().head.time - clock.now()),
    ...collectMachineReadings(sources),
    slowWriteMs: sources.disk?.findSlowWriteMs(),
  })
}

function collectMachineReadings({ machine, clockCheck, safety }: VitalsSources): MachineReadings {
  const readings = machine?.readings() ?? {}
  if (clockCheck === undefined) return readings
  const { faults = { closedPorts: [], isShortOfFiles: false } } = readings
  const clockFaults = present({ clockDoubt: safety?.clockDoubt, clockJump: clockCheck.pollJump() })
  return { ...readings, faults: { ...faults, ...clockFaults } }
}

function measureValidatorPresences(
  sources: VitalsSources,
  nodes: readonly PeerName[],
): readonly ValidatorPresence[] {
  const { genesis, self, startedAt, clock, consensus, sync, rest } = sources
  const now = clock.monotonic()
  const limitMs = computeSilenceLimitMs(genesis.parameters)
  return genesis.validators.map(({ name, publicKey, addresses }, index) => {
    const heard = consensus.lastHeardByValidator().get(toHex(publicKey))
    const isSelf = index === self
    const votedAt = heard?.at ?? startedAt
    const heardAt = Math.max(votedAt, rest.lastPulseTimeOf(toHex(publicKey)) ?? votedAt)
    const silentMs = isSelf ? 0 : now - heardAt
    const peer = nodes.find((id) => isPeerOfValidator({ addresses }, id))
    const answersSince = peer === undefined ? undefined : sync.peerResponsiveSince(peer)

    return present({
      index,
      name,
      isSelf,
      lastHeard: heard && {
        height: heard.height,
        round: heard.round,
        kind: heard.kind,
        agoMs: now - heard.at,
      },
      pulseAgoMs: heardAt > votedAt ? now - heardAt : undefined,
      silentMs,
      isSilent: silentMs > limitMs + Math.min(EXCUSED_SILENCE_MS, rest.restedMsSince(heardAt)),
      standsAt: peer === undefined ? undefined : sync.peerHeightOf(peer),
      answersForMs: answersSince === undefined ? undefined : now - answersSince,
      requestMs: peer === undefined ? undefined : sync.peerRequestMs(peer),
    })
  })
}

/** Returns the longest time in milliseconds that may pass between two votes of a working validator. */
export function computeSilenceLimitMs({
  heartbeatMs,
  roundTimeoutMs,
}: Pick<Parameters, 'heartbeatMs' | 'roundTimeoutMs'>): number {
  return heartbeatMs + SILENT_ROUNDS * roundTimeoutMs
}

interface Claim {
  readonly height: number
  readonly clockLeadMs: number
}

/**
 * Returns the heights and clock offsets that the validators' nodes report. Uses the reports of other nodes
 * only if no validator is connected. Those reports are easy to fake, because anyone can run any number of
 * nodes.
 */
function listPeerReports({ genesis, sync }: VitalsSources, nodes: readonly PeerName[]): readonly Claim[] {
  const validators = nodes.filter((id) =>
    genesis.validators.some((validator) => isPeerOfValidator(validator, id)),
  )
  return (validators.length > 0 ? validators : nodes).flatMap((id) => {
    const clockLeadMs = sync.peerClockLeadMs(id)
    return clockLeadMs === undefined ? [] : [{ height: sync.peerHeightOf(id) ?? 0, clockLeadMs }]
  })
}

/**
 * Returns the highest height that more than `faulty` nodes claim to have reached, so that `faulty` lying
 * nodes cannot make this node appear to be behind. If there are only `faulty` claims or fewer, returns the
 * lowest claim.
 */
export function findHonestHeight(
  claims: readonly Pick<Claim, 'height'>[],
  faulty: number,
): number | undefined {
  const descending = claims.map(({ height }) => height).sort((a, b) => b - a)
  return descending[Math.min(faulty, descending.length - 1)]
}

/**
 * Returns the median. If there are two middle values, returns the number closest to 0 in the range between
 * them. So if half of the peers lie about their time, they can hide that our clock is wrong, but cannot make
 * a correct clock appear wrong.
 */
export function medianTowardsZero(values: readonly number[]): number | undefined {
  const sorted = [...values].sort((a, b) => a - b)
  const low = sorted[Math.floor((sorted.length - 1) / 2)]
  const high = sorted[Math.floor(sorted.length / 2)]
  if (low === undefined || high === undefined) return undefined
  return low > 0 ? low : Math.min(high, 0)
}

/**
 * Returns how long a node may go without a block before it counts as stuck. The time is the sum of
 * `heartbeatMs`, the timeouts of the rounds that faulty proposers may waste, and the timeout of one more
 * round.
 */
export function computeStallLimitMs(parameters: Parameters, validators: number): number {
  const lost = Math.min(maxFaulty(validators), MAX_LOST_ROUNDS)
  let limit = parameters.heartbeatMs
  for (let round = 0; round <= lost; round++) limit += timeoutMs(parameters, round)
  return limit
}

/** Returns the validators that are silent for longer than an honest one. */
export function listSilent<T extends ValidatorPresence>(validators: readonly T[]): readonly T[] {
  return validators.filter(({ isSilent }) => isSilent)
}

/** Counts the validators that are not silent. */
export function countHeard(validators: readonly ValidatorPresence[]): number {
  return validators.length - listSilent(validators).length
}
