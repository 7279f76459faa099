/**
 * Computes the deadlines for the steps of a key ceremony, in block time.
 *
 * In the first attempt, a step gets a third of the time left until the election opens. In later attempts, the
 * remaining time is divided evenly among all steps that may still be needed. This leaves the honest members
 * enough time, even if dishonest members take turns to delay each step until its deadline and then fall
 * silent. A step lasts at most a day. Time during which the network is stalled does not count towards a
 * deadline, because no trustee is to blame for it.
 *
 * Since protocol version 2, a step also has a minimum length, {@link leastStepMs}: the time that an honest
 * trustee needs. Each deadline is early enough to leave this minimum for every later step. There are three
 * cases in which too little time is left for the remaining steps:
 *
 * - A trustee was late: either members were left out of the ceremony in the previous attempt, or a mandatory
 *   trustee missed its deadline. The ceremony fails and names the late trustees (ceremony.ts). In version 1
 *   the ceremony continues instead. Its steps may then last less than a second, and the other trustees may be
 *   blamed for missing those deadlines.
 * - The administrator drafted the election too shortly before its opening, or the network stalled. No trustee
 *   is to blame, so the ceremony continues until the opening time, and no trustee is left out for being
 *   silent.
 * - Version 2 took effect in the middle of a step. That step keeps its deadline.
 */
import { POINT_BYTES } from '../../crypto/group.ts'
import * as limits from '../limits.ts'
import { STEPS } from '../record/ceremony-ssz.ts'
import type { BlockMoment, CeremonyStep, ElectionDraft, Parameters } from '../types.ts'

/** Number of steps in an attempt, without `done`. */
export const LAST_STEP: number = STEPS.length - 1

/** Identifies a step within an attempt of a ceremony. `size` is the number of members in that attempt. */
export interface CeremonyStepId {
  readonly attempt: number
  readonly step: CeremonyStep
  readonly size: number
}

/**
 * Returns the longest gap between two blocks that counts towards deadlines: one heartbeat interval, plus one
 * consensus round in case the proposer is down. If a gap is longer, the network counts as stalled, and
 * deadlines are extended by the excess.
 */
export function outageThresholdMs({ heartbeatMs, roundTimeoutMs }: Parameters): number {
  return heartbeatMs + roundTimeoutMs
}

/**
 * Returns the time that an honest trustee needs for a step, in milliseconds. It is the sum of:
 * - One consensus round to receive the block that began the step.
 * - One round to compute. That is enough, because a trustee's work in a step is less than a validator's work
 *   on the step's blocks (docs/specification/ceremony.md).
 * - One heartbeat interval until the next block, plus one round in case a proposer is down.
 * - One round for each additional block, if the members' dealings do not fit into one block.
 */
export function leastStepMs(
  { heartbeatMs, roundTimeoutMs }: Parameters,
  { trusteeThreshold }: Pick<ElectionDraft, 'trusteeThreshold'>,
  size: number,
): number {
  const points = 2 * size + limits.POLYNOMIAL_OVERHEAD_BYTES / POINT_BYTES + trusteeThreshold
  const blocks = Math.max(1, Math.ceil(size / Math.floor(limits.MAX_BLOCK_POINTS / points)))
  return heartbeatMs + (2 + blocks) * roundTimeoutMs
}

/** Returns the deadline, in block time, of a step that begins at this moment. */
export function computeStepDeadline(
  draft: ElectionDraft,
  stepId: CeremonyStepId,
  { time, bounds }: BlockMoment,
): number {
  const { trusteeThreshold, opensAt } = draft
  const { attempt, step, size } = stepId
  const leftMs = Math.max(0, opensAt - time)

  const stepsLeftInAttempt = LAST_STEP - STEPS.indexOf(step)
  const stepsOfLaterAttempts = LAST_STEP * Math.max(0, size - trusteeThreshold)
  const parts = attempt === 1 ? limits.FIRST_ATTEMPT_FRACTION : stepsLeftInAttempt + stepsOfLaterAttempts + 1
  const shareMs = Math.max(1, Math.min(limits.MAX_CEREMONY_STEP_MS, Math.floor(leftMs / parts)))
  if (bounds === undefined) return time + shareMs

  const minMs = leastStepMs(bounds, draft, size)
  const maxMs = leftMs - countStepsAfter(stepId) * minMs
  return maxMs < minMs ? opensAt : time + Math.min(maxMs, Math.max(minMs, shareMs))
}

/**
 * Counts the steps that follow this step in its attempt. If all trustees are mandatory, the last step is
 * `dealings`.
 */
export function countStepsAfter({ step, size }: Pick<CeremonyStepId, 'step' | 'size'>): number {
  const last = size === 0 ? 'dealings' : 'keys'
  return Math.max(0, STEPS.indexOf(last) - STEPS.indexOf(step))
}

/**
 * Whether the time until the opening suffices for `steps` steps of minimum length with `size` members. Always
 * true in protocol version 1.
 */
export function hasTimeForSteps(
  draft: ElectionDraft,
  { steps, size }: { readonly steps: number; readonly size: number },
  { time, bounds }: BlockMoment,
): boolean {
  return bounds === undefined || draft.opensAt - time >= steps * leastStepMs(bounds, draft, size)
}
