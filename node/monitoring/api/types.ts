/**
 * The responses at `httpListen`. docs/reference/openapi.json is generated from these types and their
 * comments.
 */
import type { HeightReport } from '../../../consensus/types.ts'
import type { HealthCheck } from '../health/checks.ts'
import type { Diagnostics } from '../health/diagnostics.ts'
import type { OperatorTask } from '../health/operator-tasks.ts'
import type { Story } from '../health/story.ts'

/** The response at each path. */
export interface OperatorResponses {
  /** Answers `ok` while the process works. If it does not answer, restart the node. Needs no token. */
  readonly '/livez': string
  /** Answers `ok` unless the node is catching up or its web server is down, even without a quorum. Needs no token. */
  readonly '/servez': string
  /** Says whether the node is ready, for monitors. */
  readonly '/readyz': Readiness
  /** The report that `psephos status` shows. Nothing in it is certified. */
  readonly '/status': NodeStatus
  /** Says who proposed, prepared and committed at the current height, and who is missing. */
  readonly '/consensus': ConsensusStatus
  /** The metrics, in the text format of Prometheus. */
  readonly '/metrics': string
  /** A few metrics of the last hour, one sample every five seconds. A restart deletes them. */
  readonly '/history': MetricsHistory
}

export interface MetricsHistory {
  /** When the node started, in milliseconds since 1970. */
  readonly startedAt: number
  /** Milliseconds since then, by a clock that never jumps. */
  readonly uptimeMs: number
  /** The oldest sample comes first. */
  readonly samples: readonly HistorySample[]
}

/** The metrics at one moment. Blocks, rounds, consensus time and traffic count from the node's start. */
export interface HistorySample {
  /** Milliseconds since the node's start. */
  readonly uptimeMs: number
  /** Whether the node is fetching missing blocks. The counts then grow faster than the network's. */
  readonly isCatchingUp: boolean
  /** Ballots on the boards of all elections, replaced ones included. */
  readonly ballots: number
  /** Blocks that became final here. */
  readonly blocks: number
  /** The rounds of those blocks. */
  readonly rounds: number
  /** Milliseconds that consensus has spent on blocks, from when each was due until it was stored. */
  readonly consensusMs: number
  /** Transactions that wait for a block. */
  readonly mempool: number
  /** Bytes received over libp2p. */
  readonly receivedBytes: number
  /** Bytes sent over libp2p. */
  readonly sentBytes: number
  /** The resident memory of the node and its web server. Absent if the system does not tell. */
  readonly memoryBytes?: number
  /** Bytes that the node can still write. Absent if the file system does not tell. */
  readonly diskFreeBytes?: number
}

interface Readiness {
  /** Whether no check fails. */
  readonly ready: boolean
  /** The names of the checks that fail. */
  readonly failing: readonly HealthCheck['name'][]
  /** With `?verbose`, each check with its value, its limit and what to do. */
  readonly checks?: readonly HealthCheck[]
}

interface NodeStatus extends Diagnostics {
  /** What the operator has to do. */
  readonly tasks: readonly OperatorTask[]
  /** How the node is, in the words of the dashboard, `psephos status` and `psephos top`. */
  readonly story: Story
}

/**
 * Consensus on the next block. A node that catches up leaves out height, round, phase, proposer and rounds.
 */
export interface ConsensusStatus
  extends Pick<Diagnostics, 'waiting' | 'situations' | 'lastHeight'>,
    Partial<Pick<HeightReport, 'height' | 'round' | 'phase'>> {
  /** The height of the last final block. */
  readonly finalised: number
  /** The name of the current round's proposer. */
  readonly proposer?: string
  /** For each round, the names of the validators that proposed, voted, or asked for that round. */
  readonly rounds?: readonly {
    readonly round: number
    readonly proposer: string
    readonly hasProposed: boolean
    readonly prepared: readonly string[]
    readonly committed: readonly string[]
    readonly askedForIt: readonly string[]
  }[]
  /** The validators of the next block. */
  readonly validators: readonly Omit<Diagnostics['validators'][number], 'publicKey'>[]
  /** The names of the trustees for which elections wait. */
  readonly missingTrustees: readonly string[]
}
