/** Finds the members of a group that have too few ballots for a secret count, by the ledger's own rule. */

import { provisionsOf } from '../../core/ledger/record/course.ts'
import { canSealFewBallots, findBallotShortage } from '../../core/ledger/record/preconditions.ts'
import { awaitsCount, takesBallots } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { ElectionGroup, GroupMember } from './group.ts'

export interface BallotShortage {
  /** The electronic ballots that count. Those of voters who are struck off do not. */
  readonly ballots: number
  readonly minimum: number
  /** Whether the count would fail. Otherwise these ballots stay sealed, and paper or other electorates decide. */
  readonly isFatal: boolean
}

export interface ShortMember extends BallotShortage {
  readonly member: GroupMember
}

/**
 * Says how many ballots an election has and needs, from its opening until its count; undefined if it has enough.
 * An empty election is short only while it is open, because the ledger counts it but would not count one ballot.
 */
export function shortageOf(record: ElectionRecord): BallotShortage | undefined {
  const { leastBallots: minimum = 0 } = provisionsOf(record)
  const isShort = takesBallots(record)
    ? record.voted < minimum
    : awaitsCount(record) && findBallotShortage(record) !== undefined
  return isShort ? { ballots: record.voted, minimum, isFatal: !canSealFewBallots(record) } : undefined
}

/** Returns the members that have too few ballots, in their order. */
export function findShortMembers({ members }: Pick<ElectionGroup, 'members'>): readonly ShortMember[] {
  return members.flatMap((member) => {
    const shortage = shortageOf(member.read.record)
    return shortage === undefined ? [] : [{ member, ...shortage }]
  })
}
