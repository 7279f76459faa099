/** The types of an election group's results. */
import type { Counts } from '../../core/election/types.ts'
import type { PaperTotals } from '../../core/ledger/types.ts'
import type { ElectionGroup, GroupMember } from './group.ts'

/** A member with its votes. */
export interface CountedMember extends GroupMember {
  /** The electronic result; missing until the election is tallied. */
  readonly result?: Counts
  /** The totals of the paper ballots, as soon as enough registrars agree on them. */
  readonly paper?: PaperTotals
}

/** A group with the results that it has so far. Only a poll has sums and differing members. */
export interface GroupResult extends ElectionGroup {
  readonly members: readonly CountedMember[]
  /** Whether each member that decides something has its result and its paper totals. */
  readonly isComplete: boolean
  /**
   * The electorates whose description or translations differ from the first electorate's. There, the same
   * answer could have another meaning.
   */
  readonly otherDescriptions?: readonly string[]
  /** The electorates whose copy has other questions, rules or order of answers. Then the poll has no sum. */
  readonly otherQuestions?: readonly string[]
  /** The sum of the electorates' results, without paper ballots. */
  readonly sum?: Counts
  /** The sum of the electorates' paper totals. */
  readonly paper?: PaperTotals
}
