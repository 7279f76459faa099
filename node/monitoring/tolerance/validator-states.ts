/**
 * Gives each validator one state. Votes, status answers and links all say something about a validator, each
 * at its own pace. Every sentence and table about validators reads this state instead of them.
 */

import type { ValidatorPresence, Vitals } from '../health/vitals.ts'
import type { LinkLoss } from './links.ts'
import type { Survey, Tolerance } from './tolerance.ts'

/**
 * `up`: it votes. `not-voting`: its node runs, but does not vote. `down`: it is stopped or unreachable.
 * `unknown`: this node cannot tell, for example just after a start or a lost connection.
 */
export type ValidatorState = 'up' | 'not-voting' | 'down' | 'unknown'

export interface JudgedValidator extends ValidatorPresence {
  /** Whether it votes (`up`), runs without voting, is stopped or unreachable (`down`), or cannot be judged. */
  readonly state: ValidatorState
}

/** `lastLoss` says when this node's connection to a validator last ended. */
export function judgeValidators(
  { validators, isCatchingUp }: Pick<Vitals, 'validators' | 'isCatchingUp'>,
  { servers, blocks }: Pick<Survey & Tolerance, 'servers' | 'blocks'>,
  lastLoss: (publicKey: string) => LinkLoss | undefined,
): readonly JudgedValidator[] {
  const judge = (validator: ValidatorPresence): ValidatorState => {
    const { name, index, isSelf, isSilent, silentMs, lastHeard, pulseAgoMs, answersForMs } = validator
    const { signs, publicKey = '' } = servers[index] ?? {}
    if (isSelf) return signs === 'no' || isCatchingUp ? 'not-voting' : 'up'
    // A node that catches up does not follow the others' votes.
    if (isCatchingUp) return 'unknown'

    const isAbsent = blocks.absent.includes(name)
    const loss = lastLoss(publicKey)
    const wasCutOff = loss !== undefined && loss.agoMs <= silentMs
    // A node that has just restarted can be too busy to answer in time.
    if (isSilent && (answersForMs !== undefined || (wasCutOff && loss.isBack))) return 'not-voting'
    if (isSilent) return signs === 'no' ? 'down' : 'unknown'
    if (signs === 'no') return 'not-voting'

    const isUnheard = (lastHeard ?? pulseAgoMs) === undefined
    const isLost = blocks.unknown.includes(name) && wasCutOff && !loss.isBack
    return isUnheard || isAbsent || isLost ? 'unknown' : 'up'
  }
  return validators.map((validator) => ({ ...validator, state: judge(validator) }))
}
