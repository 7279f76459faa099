/** Checks the quorum of a count that has archives. Their companions state it. */
import { lowerHurdles } from '../../../../client/verdict/eligible.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import type { FileRankings } from './rankings.ts'

/** A quorum that the ballots do not reach, by the rolls as they were signed. */
export interface UnreachedQuorum {
  readonly needed: number
  readonly reached: number
  /** False if spare codes, removed voters or sealed ballots could change that. Archives do not show them. */
  readonly isCertain: boolean
}

/** Returns the quorum unless `reached` ballots are enough for it. Ranked and graded ballots have no weights. */
export function findUnreachedQuorum(
  files: readonly FileRankings[],
  reached: number,
): UnreachedQuorum | undefined {
  const archives = files.filter(({ archived }) => archived)
  const rules = archives.find(({ companion }) => companion?.rules?.quorum)?.companion?.rules
  if (!rules?.quorum) return undefined

  const voters = sumOf(archives, (archive) => Math.max(archive.voters ?? 0, archive.ballots.length))
  const roll = { voters, totalWeight: BigInt(voters), isWeighted: false }
  const voted = sumOf(archives, (archive) => archive.ballots.length)
  // In each election, the ledger allows as many removals as spares.
  const removed = Math.min(voters - voted, archives.length * MAX_SPARES)
  const { needs } = rules.quorum
  const { before, after } =
    typeof needs === 'number'
      ? { before: needs, after: needs }
      : lowerHurdles({ rules, roll }, { voters: removed, weight: BigInt(removed) })[0]!
  if (reached >= before) return undefined

  const mayDiffer = archives.some(({ companion, ballots }) => {
    const { spares, leastBallots } = companion?.provisions ?? {}
    const mayBeSealed = leastBallots !== undefined && ballots.length === 0
    return mayBeSealed || (spares !== undefined && typeof needs !== 'number')
  })
  return { needed: Number(before), reached, isCertain: reached < after && !mayDiffer }
}
