/**
 * Reads a ballot as a list of preferences, for the methods that count in rounds. A ballot can have two kinds
 * of mistakes: an empty rank before a marked one, and a rank that several answers share.
 */
import type { MethodSettings, NumbersBallot } from './types.ts'

/**
 * The rules for a ballot with a mistake:
 * - `invalid`: the ballot does not count.
 * - `count-until`: the ballot counts up to its first mistake.
 * - `skip-empty`: the ballot passes over empty ranks, and counts up to the first shared rank.
 * - `skip-all`: the ballot passes over empty ranks and shared ranks.
 *
 * Validators accept only these names in an election's rules, so a new one needs a new protocol version.
 */
export const MISTAKES = ['invalid', 'count-until', 'skip-empty', 'skip-all'] as const
export type MistakeRule = (typeof MISTAKES)[number]

export interface RoundsSettings extends MethodSettings {
  /** The rule for a ballot with a mistake. Default: `count-until` for Scottish STV, otherwise `invalid`. */
  readonly mistakes?: MistakeRule
}

/**
 * Returns the answers that a ballot counts for, best first, or undefined if there are none. The rank of a
 * withdrawn answer is no mistake.
 */
export function listPreferences(
  ballot: NumbersBallot,
  mistakes: MistakeRule,
  withdrawn: readonly number[] = [],
): readonly number[] | undefined {
  const ranks = new Map<number, number[]>()
  for (const [answer, rank] of ballot.entries()) {
    if (rank === 0) continue
    if (!ranks.has(rank)) ranks.set(rank, [])
    if (!withdrawn.includes(answer)) ranks.get(rank)!.push(answer)
  }

  const skipsEmpty = mistakes === 'skip-empty' || mistakes === 'skip-all'
  const preferences: number[] = []
  for (const [index, [rank, answers]] of [...ranks].sort(([a], [b]) => a - b).entries()) {
    const isShared = answers.length > 1
    if (answers.length === 0 || (isShared && mistakes === 'skip-all')) continue
    if (isShared || (rank !== index + 1 && !skipsEmpty)) {
      if (mistakes === 'invalid') return undefined
      break
    }
    preferences.push(answers[0]!)
  }
  return preferences.length === 0 ? undefined : preferences
}
