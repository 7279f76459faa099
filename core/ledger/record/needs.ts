/** Reads from a record what an election needs before it can freeze or be counted. */

import { isNumbers } from '../../election/index.ts'
import { type Cause, causeOf } from '../reasons.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import { provisionsOf } from './course.ts'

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
export function tooFewBallots(record: ElectionRecord): Cause | undefined {
  const { leastBallots: least = 0 } = provisionsOf(record)
  const ballots = record.voted
  return ballots > 0 && ballots < least ? causeOf('tooFewBallots', { ballots, least }) : undefined
}

/** Counts the ranking and grading questions. */
export function mixedQuestions({ questions }: Pick<ElectionDraft, 'questions'>): number {
  return questions.filter(isNumbers).length
}
