/** Reads from a record what an election needs before it can freeze or be counted. */

import { isNumbers } from '../../election/question-types.ts'
import { applies } from '../protocol-version.ts'
import { type Cause, createFailureCause } from '../reasons.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import { provisionsOf } from './course.ts'
import { isOnlineCountAccepted } from './secrecy.ts'

/** Counts the pieces that the administrator has yet to publish. */
export function missingPieces({ pieces }: Pick<ElectionRecord, 'pieces'>): number {
  return pieces?.ids.filter((id) => id === undefined).length ?? 0
}

/** Whether an election has return codes, but their key is not on the chain. */
export function lacksReturnKey(record: ElectionRecord): boolean {
  return record.returnKey === undefined && provisionsOf(record).returnCodes === true
}

/**
 * Whether the election's result must wait, because the tickets of some paper voters are not decrypted yet.
 */
export function awaitsTickets({ tickets }: Pick<ElectionRecord, 'tickets'>): boolean {
  return (tickets?.waiting ?? 0) > 0
}

/** Says why a count would not keep the ballots secret; undefined if there are enough of them, or none. */
export function findBallotShortage(record: ElectionRecord): Cause | undefined {
  if (isOnlineCountAccepted(record)) return undefined
  const { leastBallots: least = 0 } = provisionsOf(record)
  const ballots = record.voted
  return ballots > 0 && ballots < least ? createFailureCause('tooFewBallots', { ballots, least }) : undefined
}

/**
 * Whether too few ballots would stay sealed, and not make the count fail. They do if paper ballots or other
 * electorates can still decide.
 */
export function canSealFewBallots(record: ElectionRecord): boolean {
  if (!applies('reconciliation', record)) return false

  const { paper, ending } = record
  const struck = (paper?.struck ?? 0) + countStruckTickets(record)
  if (struck > 0 || provisionsOf(record).paper) return true
  return ending?.totals !== undefined || ending?.electorates !== undefined
}

/** Says why a count would fail for lack of ballots; undefined if it can go on. */
export function findFatalBallotShortage(record: ElectionRecord): Cause | undefined {
  return canSealFewBallots(record) ? undefined : findBallotShortage(record)
}

/** Counts the ranking and grading questions. */
export function countMixnetQuestions({ questions }: Pick<ElectionDraft, 'questions'>): number {
  return questions.filter(isNumbers).length
}

/** Counts the tickets that enough registrars have struck off. */
export function countStruckTickets({ tickets }: Pick<ElectionRecord, 'tickets'>): number {
  return tickets === undefined ? 0 : tickets.waiting + tickets.absent + tickets.opened
}
