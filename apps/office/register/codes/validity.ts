/** Answers the questions about codes and letters that need only the certified record. */

import type { Member } from '../../../../client/group/member.ts'
import { issueOf, isUnusedSpare, provisionsOf, revocationOf } from '../../../../core/ledger/record/course.ts'
import { isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'

/** Whether the roll's entry at `index` belongs to a voter now: it is neither revoked nor an unused spare. */
export function isValidCode(record: ElectionRecord, credential: Uint8Array, index: number): boolean {
  return !isUnusedSpare(record, index) && revocationOf(record, credential) === undefined
}

/** Whether a voter got this credential with a spare letter. */
export function isFromSpareLetter(record: ElectionRecord, credential: Uint8Array): boolean {
  return issueOf(record, credential) !== undefined
}

/** Whether an election has spare codes that could still vote. */
export function givesCodes({ record }: Member): boolean {
  return provisionsOf(record).spares !== undefined && isBeforeClosing(record)
}
