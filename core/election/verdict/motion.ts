/** Decides a motion. */
import type { MotionRule } from '../rules/types.ts'
import type { MajorityHurdle } from './shares.ts'

export interface MotionVerdict {
  readonly kind: 'motion'
  readonly status: 'carried' | 'failed'
  readonly yes: bigint
  readonly no: bigint
  /** The majorities that the votes for the motion had to reach. */
  readonly hurdles: readonly MajorityHurdle[]
}

/** Decides a motion from the votes for each answer. */
export function decideMotion(
  rule: MotionRule,
  votes: readonly bigint[],
  hurdles: readonly MajorityHurdle[],
): MotionVerdict {
  const yes = votes[rule.yes]!
  const no = votes[rule.no]!
  const isCarried = hurdles.every(({ needed }) => yes >= needed)
  return { kind: 'motion', status: isCarried ? 'carried' : 'failed', yes, no, hurdles }
}
