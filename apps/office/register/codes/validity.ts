/** Answers the questions about codes and letters that need only the certified record. */

import type { Member } from '../../../../client/group/member.ts'
import { issueOf, isUnusedSpare, provisionsOf, revocationOf } from '../../../../core/ledger/record/course.ts'
import { isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'

/** Whether the roll's entry at `index` belongs to a voter now: it is neither revoked nor an unused spare. */
export function isValidCode(held: Held, credential: Uint8Array, index: number): boolean {
  const record = recordHeld(held)
  return !isUnusedSpare(record, index) && revocationOf(record, credential) === undefined
}

/** Whether a voter got this credential with a spare letter. */
export function isFromSpareLetter(held: Held, credential: Uint8Array): boolean {
  const record = recordHeld(held)
  return issueOf(record, credential) !== undefined
}

export function hasLettersLeft(held: Held): boolean {
  const { changes } = recordHeld(held)
  return changes !== undefined && changes.unusedSpares.length > 0
}

/** Whether an election has spare codes that could still vote. */
export function givesCodes(held: Held): boolean {
  const record = recordHeld(held)
  return provisionsOf(record).spares !== undefined && isBeforeClosing(record)
}

/** A member, or the record that older callers pass. */
export type Held = Member | ElectionRecord
export const recordHeld = (held: Held): ElectionRecord => ('record' in held ? held.record : held)
