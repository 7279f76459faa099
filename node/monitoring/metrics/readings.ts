/**
 * Defines the metrics that are read from the node when `/metrics` is requested. Labels name only validators,
 * phases, statuses, queues, health checks, kinds of task and the release, so the number of series stays
 * small. No label names an election, a voter, a peer or a client (T38), and no metric concerns the answers
 * that voters choose (T36).
 */

import { sumOf } from '../../../core/base/collections.ts'
import type { ElectionBrief } from '../../../core/ledger/state/brief.ts'
import type { QueueFill } from '../../system/meter.ts'
import { CONDITION_CODES } from '../health/conditions.ts'
import type { Diagnostics } from '../health/diagnostics.ts'
import { type HomeFacts, listOperatorTasks, TASK_CODES, URGENCIES } from '../health/operator-tasks.ts'
import { listSilent, type ValidatorPresence, type Vitals } from '../health/vitals.ts'
import type { Instruments } from './instruments.ts'

export interface MetricsSnapshot {
  readonly report: Diagnostics
  readonly home?: HomeFacts | undefined
  readonly vitals: Vitals
  readonly queues: readonly QueueFill[]
  readonly elections: readonly ElectionBrief[]
  readonly signedHeight: number | undefined
}

/** A metric whose value is read on request. An undefined value is omitted. */
interface Reading {
  readonly help: string
  readonly label?: string
  /**
   * Returns pairs of the form `[label value, metric value]`. If the metric has no label, the label value is
   * empty.
   */
  readonly read: (snapshot: MetricsSnapshot) => Iterable<readonly [string, number | undefined]>
}

const defineUnlabelledGauge = (
  help: string,
  read: (snapshot: MetricsSnapshot) => number | undefined,
): Reading => ({
  help,
  read: (snapshot) => [['', read(snapshot)]],
})

/**
 * Defines a metric with a value for each validator. The metric is omitted while the node catches up, because
 * a node that is behind does not track the consensus in progress.
 */
const definePerValidatorGauge = (
  help: string,
  read: (validator: ValidatorPresence, snapshot: MetricsSnapshot) => number | undefined,
): Reading => ({
  help,
  label: 'validator',
  read: (snapshot) =>
    snapshot.vitals.isCatchingUp
      ? []
      : snapshot.vitals.validators.map((validator) => [validator.name, read(validator, snapshot)]),
})

const definePerQueueGauge = (help: string, read: (fill: QueueFill) => number): Reading => ({
  help,
  label: 'queue',
  read: ({ queues }) => queues.map((fill) => [fill.queue, read(fill)]),
})

const findExtremeHeight = (
  { report }: MetricsSnapshot,
  pick: (...heights: number[]) => number,
): number | undefined => {
  const heights = report.peers.flatMap(({ height }) => height ?? [])
  return heights.length === 0 ? undefined : pick(...heights)
}

/** Counts the ballots on the boards of these elections, replaced ones included. */
export function countBallotsOnBoards(elections: readonly ElectionBrief[]): number {
  return sumOf(elections, ({ ballots }) => ballots)
}

const READINGS: Readonly<Record<string, Reading>> = {
  consensus_height: defineUnlabelledGauge(
    'Height of the last block that is final here. Bad: stands still, or is below that of the other ' +
      'nodes.',
    ({ report }) => report.height,
  ),
  consensus_head_age_seconds: defineUnlabelledGauge(
    'Time since the last block became final here. Bad: above its limit, the network or this node stands ' +
      'still.',
    ({ vitals }) => vitals.progressAgeMs / 1000,
  ),
  consensus_head_age_limit_seconds: defineUnlabelledGauge(
    "The limit of the last block's age by the genesis file, plus the time at rest.",
    ({ vitals }) => vitals.progressLimitMs / 1000,
  ),
  consensus_resting: defineUnlabelledGauge('1 while the node rests because nothing is due.', ({ vitals }) =>
    Number(vitals.isResting),
  ),
  consensus_round: defineUnlabelledGauge(
    'Round of the current height, from 0. Bad: above 0 for long means that proposals do not arrive.',
    ({ report }) => report.consensus?.round,
  ),
  consensus_validators: defineUnlabelledGauge(
    'Validators of the network.',
    ({ vitals }) => vitals.validators.length,
  ),
  consensus_quorum: defineUnlabelledGauge(
    'Validators that are needed to finalise a block.',
    ({ vitals }) => vitals.quorum,
  ),
  consensus_missing_validators: defineUnlabelledGauge(
    'Validators that are silent for longer than an honest one. Bad: above 0; if the others are fewer ' +
      'than the quorum, nothing becomes final.',
    ({ vitals }) => (vitals.isCatchingUp ? undefined : listSilent(vitals.validators).length),
  ),
  failure_tolerance: {
    help:
      'Further servers that may fail before blocks or a count stop; -1 if too many have. It is unknown if ' +
      'at-least and at-most differ. Bad: at-most is below full, which the size of the network allows.',
    label: 'bound',
    read: ({ report: { tolerance, isCatchingUp } }) =>
      isCatchingUp
        ? []
        : [
            ['at-least', tolerance.atLeast],
            ['at-most', tolerance.atMost],
            ['full', tolerance.full],
          ],
  },
  consensus_byzantine_validators: defineUnlabelledGauge(
    'Validators that contradicted themselves, with evidence on the chain. Bad: above 0 means a stolen ' +
      'or copied key, or a manipulated node.',
    ({ report }) => report.validators.filter(({ contradiction }) => contradiction !== undefined).length,
  ),
  consensus_validator_silent_seconds: definePerValidatorGauge(
    'Time since a validator was last heard.',
    ({ silentMs }) => silentMs / 1000,
  ),
  consensus_validator_up: definePerValidatorGauge(
    '1 for a validator that is heard, 0 for a missing one. Bad: 0 means that it is down, too slow ' +
      'to vote, or cut off from this node.',
    ({ isSilent }) => Number(!isSilent),
  ),
  consensus_validator_last_signed_height: definePerValidatorGauge(
    'Height of the last statement that was heard of a validator. Bad: behind the others.',
    ({ isSelf, lastHeard }, { signedHeight }) => (isSelf ? signedHeight : lastHeard?.height),
  ),

  release_info: {
    help: 'Always 1. The label is the name of this release.',
    label: 'release',
    read: ({ report }) => [[report.release, 1]],
  },
  protocol_version: defineUnlabelledGauge(
    'Protocol version of the next block.',
    ({ report }) => report.protocol.version,
  ),
  protocol_decided_version: defineUnlabelledGauge(
    'Version that the validators have decided on, otherwise the present one. Bad: above the known ' +
      'version, this node will stop.',
    ({ report: { protocol } }) => protocol.upgrade?.version ?? protocol.version,
  ),
  protocol_known_version: defineUnlabelledGauge(
    'Newest version that this release knows.',
    ({ report }) => report.protocol.knownTo,
  ),
  protocol_upgrade_seconds: defineUnlabelledGauge(
    'Estimated time until the decided version holds.',
    ({ report: { protocol } }) => protocol.upgrade && protocol.upgrade.aboutMs / 1000,
  ),

  pool_size: defineUnlabelledGauge(
    'Transactions that wait for a block. Bad: if it grows for minutes, more comes in than the network ' +
      'can take.',
    ({ report }) => report.pool.transactions,
  ),
  pool_size_bytes: defineUnlabelledGauge(
    'Bytes of the transactions that wait.',
    ({ report }) => report.pool.bytes,
  ),
  mempool_oldest_ballot_age_seconds: defineUnlabelledGauge(
    'How long the oldest ballot that a block could take has waited; 0 if none waits. Bad: above 15.',
    ({ report }) => (report.waits?.oldest?.ageMs ?? 0) / 1000,
  ),
  verification_queue_length: defineUnlabelledGauge(
    'Transactions whose proofs are being verified or wait for it. Bad: above 256 for long; from about ' +
      '450 on, clients must retry.',
    ({ report }) => report.pool.verifying,
  ),
  queue_length: definePerQueueGauge(
    'Entries of a queue of this node. Bad: at its limit.',
    ({ length }) => length,
  ),
  queue_limit: definePerQueueGauge('Most entries of this queue.', ({ limit }) => limit),

  network_peers: defineUnlabelledGauge(
    'Connected nodes. Bad: fewer than the other validators; at 0 the node is cut off.',
    ({ report }) => report.peers.length,
  ),
  network_clients: defineUnlabelledGauge(
    'Other connections: voters, auditors, commands.',
    ({ report }) => report.clients,
  ),

  sync_catching_up: defineUnlabelledGauge(
    '1 while this node fetches missing blocks. Bad: 1 for long.',
    ({ report }) => Number(report.isCatchingUp),
  ),
  sync_blocks_behind: defineUnlabelledGauge(
    'Blocks that others have and this node has not. Bad: above 32.',
    ({ vitals: { othersHeight, height } }) => othersHeight && Math.max(0, othersHeight - height),
  ),
  sync_lowest_peer_height: defineUnlabelledGauge(
    'Lowest height of a peer. Bad: far below the highest.',
    (snapshot) => findExtremeHeight(snapshot, Math.min),
  ),
  sync_highest_peer_height: defineUnlabelledGauge('Highest height of a peer.', (snapshot) =>
    findExtremeHeight(snapshot, Math.max),
  ),
  sync_proofs_verified_height: defineUnlabelledGauge(
    'Height up to which this node has verified the proofs of all ballots itself. Bad: far below the ' +
      'height for long.',
    ({ report }) => report.proofsVerifiedTo,
  ),
  sync_missing_blocks: defineUnlabelledGauge(
    'Old blocks that a state sync has left to fetch. Bad: above 0 and not falling.',
    ({ report }) => report.history?.missingBlocks ?? 0,
  ),
  sync_missing_elections: defineUnlabelledGauge(
    'Ended elections whose rolls and boards are left to fetch.',
    ({ report }) => report.history?.missingElections ?? 0,
  ),

  health_check: {
    help:
      '1 for a check of /readyz that passes, 0 for one that fails. Bad: 0; /readyz?verbose says what to ' +
      'do.',
    label: 'check',
    read: ({ report }) => report.checks.map(({ name, ok }) => [name, Number(ok)]),
  },
  health_situation: {
    help:
      '1 for each situation that the node has diagnosed, such as cut-off, backlog or slow-disk. Bad: 1; ' +
      'see psephos status.',
    label: 'code',
    read: ({ report }) =>
      CONDITION_CODES.map((code) => [
        code,
        Number(report.situations.some((situation) => situation.code === code)),
      ]),
  },
  process_disk_free_bytes: defineUnlabelledGauge(
    'Bytes that the node can still write. Bad: below 2 GiB.',
    ({ vitals }) => vitals.diskFreeBytes,
  ),
  process_disk_bytes: defineUnlabelledGauge("Size of the home's disk.", ({ vitals }) => vitals.diskBytes),
  process_clock_offset_seconds: defineUnlabelledGauge(
    "How far this machine's clock is ahead of those of the others. Bad: beyond 0.5 either way; beyond " +
      '2, its proposals are refused.',
    ({ vitals: { clockOffsetMs } }) => clockOffsetMs && clockOffsetMs / 1000,
  ),
  process_event_loop_lag_seconds: defineUnlabelledGauge(
    'The longest recent delay of the event loop. It is up to 0.1 too low, and during a rest up to 1. ' +
      'Bad: above 0.5 means that the machine is too slow or shared.',
    ({ vitals: { eventLoopLagMs } }) => eventLoopLagMs && eventLoopLagMs / 1000,
  ),
  pages_confined: defineUnlabelledGauge(
    '1 if the web server is confined, so that it cannot reach the keys. Bad: 0; see psephos status.',
    ({ home }) => home?.confinement && Number(home.confinement.isConfined),
  ),

  elections: {
    help: 'Elections by phase.',
    label: 'phase',
    read: ({ report }) => Object.entries(report.elections),
  },
  elections_by_status: {
    help:
      'Elections by status, which tells closed from open, declared from tallied, and failed from ' +
      'cancelled. Bad: failed grows; if closed is above 0 after an outage, tell the registrars that their ' +
      'counts wait.',
    label: 'status',
    read: ({ report }) => Object.entries(report.statuses),
  },
  elections_waiting_for_trustees: defineUnlabelledGauge(
    'Elections whose key or result waits for trustees. Bad: above 0 for long; psephos status names the ' +
      'trustees.',
    ({ report }) => report.waitingElections.length,
  ),
  elections_ballots: defineUnlabelledGauge(
    'Ballots on the boards of all elections, replaced ones included. Bad: no growth while people vote.',
    ({ elections }) => countBallotsOnBoards(elections),
  ),
  elections_voted: defineUnlabelledGauge(
    'Voters with a ballot that counts, in all elections.',
    ({ elections }) => sumOf(elections, ({ voted }) => voted),
  ),
}

export function createGaugeUpdater(instruments: Instruments): (snapshot: MetricsSnapshot) => void {
  const gauges = Object.entries(READINGS).map(([name, { help, label, read }]) => ({
    gauge: instruments.gauge(name, help, ...(label === undefined ? [] : [label])),
    label,
    read,
  }))
  const tasks = instruments.gauge(
    'operator_tasks',
    'Tasks that psephos status lists. Bad: above 0.',
    'code',
    'urgency',
  )
  const dropped = instruments.counter(
    'log_lines_dropped_total',
    "Log lines that could not be written. Bad: if it grows, the log's disk is full, or its reader hangs.",
  )

  return (snapshot) => {
    const { report, home } = snapshot
    // Each code and urgency has a series, so that an alert ends with its task.
    for (const code of TASK_CODES) for (const urgency of URGENCIES) tasks.set({ code, urgency }, 0)
    for (const { code, urgency } of listOperatorTasks(report, home, report.now)) tasks.inc({ code, urgency })
    dropped.reset()
    dropped.inc(snapshot.vitals.droppedLogLines ?? 0)

    for (const { gauge, label, read } of gauges) {
      gauge.reset()
      for (const [labelValue, value] of read(snapshot)) {
        if (label !== undefined && value !== undefined) gauge.set({ [label]: labelValue }, value)
        else if (value !== undefined) gauge.set(value)
        // The value is unknown, so remove it. Otherwise a gauge without labels would show 0.
        else if (label === undefined) gauge.remove()
      }
    }
  }
}

/**
 * Counts the blocks that each validator has missed. A validator has missed a block if this node received no
 * vote from it for that height or a later one. The block's certificate does not show who missed the block,
 * because it holds only enough commit votes for a quorum.
 */
export function createMissedBlockCounter(instruments: Instruments): (snapshot: MetricsSnapshot) => void {
  const missed = instruments.counter(
    'consensus_validator_missed_blocks_total',
    'Blocks that became final without a vote of a validator. Bad: grows.',
    'validator',
  )
  /** The height up to which blocks are counted. If undefined, counting starts at the next reading. */
  let countedTo: number | undefined
  return ({ vitals }) => {
    // Stay one block behind, because slow validators may still vote for the latest block.
    const height = vitals.height - 1
    if (!vitals.isCatchingUp && countedTo !== undefined && height > countedTo)
      for (const { name, isSelf, lastHeard } of vitals.validators) {
        const heardTo = isSelf ? height : (lastHeard?.height ?? 0)
        missed.inc({ validator: name }, Math.max(0, height - Math.max(countedTo, heardTo)))
      }
    countedTo = vitals.isCatchingUp ? undefined : Math.max(height, countedTo ?? 0)
  }
}
