/**
 * The responses at `httpListen`. docs/reference/openapi.json is generated from these types and their
 * comments.
 */
import type { HeightReport } from '../../consensus/index.ts'
import type { HealthCheck } from '../health/checks.ts'
import type { Diagnostics } from '../health/diagnostics.ts'
import type { OperatorTask } from '../health/operator-tasks.ts'

/** The response at each path. */
export interface OperatorResponses {
  /** Answers `ok` while the process works. If it does not answer, restart the node. */
  readonly '/livez': string
  /** Says whether the node is ready, for monitors. */
  readonly '/readyz': Readiness
  /** The report that `psephos status` shows. Nothing in it is certified. */
  readonly '/status': NodeStatus
  /** Says who proposed, prepared and committed at the current height, and who is missing. */
  readonly '/consensus': ConsensusStatus
  /** The metrics, in the text format of Prometheus. */
  readonly '/metrics': string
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
