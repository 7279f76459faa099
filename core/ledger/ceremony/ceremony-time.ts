/**
 * When the steps of a key ceremony end, by block time.
 *
 * In the first attempt a step gets a third of the time left until the election opens. From the second attempt
 * on, the remaining time is divided evenly among all steps that may still be needed. So the honest members
 * keep enough time, even if dishonest members take turns to delay each step until its deadline and then fall
 * silent. A step lasts at most a day. A standstill of the network does not count towards a deadline, because
 * no trustee is to blame for it.
 *
 * From protocol version 2 on, a step also has a minimum length, {@link leastStepMs}: the time that an honest
 * trustee needs. A step's deadline leaves this minimum for each later step. In three cases too little
 * time is left for the remaining steps:
 *
 *  - A trustee was late: members of the last attempt were left out, or a mandatory trustee missed its
 *    deadline. The ceremony ends and names the late trustees (ceremony.ts). Version 1 continues instead, and
 *    may blame the other trustees for missing steps that last less than a second.
 *  - The administrator drafted the election too shortly before its opening, or the network stood still. No
 *    trustee is to blame, so the ceremony continues until the opening and leaves out no trustee for silence.
 *  - Version 2 began during a step. That step keeps its deadline.
 */
import { POINT_BYTES } from '../../crypto/index.ts'
import * as limits from '../limits.ts'
import type { CeremonyStep, ElectionDraft, Parameters } from '../types.ts'

/** The steps in order. The index of a step is its number in the encoding. */
export const STEPS: readonly CeremonyStep[] = ['certificates', 'commitments', 'dealings', 'keys', 'done']
/** Number of steps in an attempt, without `done`. */
export const LAST_STEP: number = STEPS.length - 1

export interface CeremonyMoment {
  readonly time: number
  /** The network's parameters, if the protocol version gives steps a minimum length. */
  readonly bounds?: Parameters
}

/** The position of a step in a ceremony: its attempt and the number of members in that attempt. */
export interface StepPlace {
  readonly attempt: number
  readonly step: CeremonyStep
  readonly size: number
}

/**
 * Returns the maximum time between two blocks that counts towards deadlines: a heartbeat, plus one round in
 * case the proposer is down. Beyond that time, the network counts as stalled and deadlines move.
 */
export function countedMs({ heartbeatMs, roundTimeoutMs }: Parameters): number {
  return heartbeatMs + roundTimeoutMs
}

/**
 * Returns the time that an honest trustee needs for a step, in milliseconds. It allows one round to receive
 * the block that began the step, and one round to compute. It allows a heartbeat and one more round until the
 * next block, in case a proposer is down. It adds one round for each further block that the members' dealings
 * fill. One round suffices for computing, because a trustee's work in a step is less than a validator's work
 * on the step's blocks (docs/ceremony.md).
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
export function deadlineOf(draft: ElectionDraft, place: StepPlace, { time, bounds }: CeremonyMoment): number {
  const { trusteeThreshold, opensAt } = draft
  const { attempt, step, size } = place
  const left = Math.max(0, opensAt - time)
  const stepsOfThis = LAST_STEP - STEPS.indexOf(step)
  const stepsOfOthers = LAST_STEP * Math.max(0, size - trusteeThreshold)
  const parts = attempt === 1 ? limits.FIRST_ATTEMPT_FRACTION : stepsOfThis + stepsOfOthers + 1
  const share = Math.max(1, Math.min(limits.MAX_CEREMONY_STEP_MS, Math.floor(left / parts)))
  if (bounds === undefined) return time + share
  const least = leastStepMs(bounds, draft, size)
  const most = left - stepsAfter(place) * least
  return most < least ? opensAt : time + Math.min(most, Math.max(least, share))
}

/**
 * Counts the steps that follow this step in its attempt. If all trustees are mandatory, the last step is
 * `dealings`.
 */
export function stepsAfter({ step, size }: Pick<StepPlace, 'step' | 'size'>): number {
  const last = size === 0 ? 'dealings' : 'keys'
  return Math.max(0, STEPS.indexOf(last) - STEPS.indexOf(step))
}

/**
 * Whether the time until the opening suffices for `steps` steps of minimum length with `size` members. Always
 * true in protocol version 1.
 */
export function areInTime(
  draft: ElectionDraft,
  { steps, size }: { readonly steps: number; readonly size: number },
  { time, bounds }: CeremonyMoment,
): boolean {
  return bounds === undefined || draft.opensAt - time >= steps * leastStepMs(bounds, draft, size)
}
