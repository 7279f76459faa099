/** What the tasks need to know about return codes, which clerks and voters call check numbers. */

import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import type { ElectionWithCeremony } from '../../../../core/ledger/types.ts'
import { awaitsReturnKey, isPrinter } from '../../../office/acts/roll/return-key.ts'
import { type GroupSelection, provisionsIn } from '../members.ts'
import type { ElectionSnapshot } from './task.ts'

/** Whether the published election has return codes. */
export function hasDigits(election: GroupSelection): boolean {
  return provisionsIn(election).returnCodes === true
}

/** Whether this clerk is the one registrar who makes the codes of an election with return codes. */
export function printsDigits(snapshot: ElectionSnapshot): boolean {
  const { slowest, registrar } = snapshot
  return hasDigits(snapshot) && registrar !== undefined && isPrinter(slowest!.record, registrar)
}

/** Returns the election, or its ballot papers, if they still need the key of their return codes. */
export function withoutReturnKey({ kind, members }: ElectionSnapshot): readonly ElectionWithCeremony[] {
  // A corrected ballot paper has codes and tasks of its own.
  const uncorrected = members.filter(({ record }) => kind !== 'papers' || !isCorrectedElectionCopy(record))
  return uncorrected.filter(({ record }) => awaitsReturnKey(record))
}

/** Whether only the key of the return codes is missing, so that the printer can send it now. */
export function isReturnKeyDue(snapshot: ElectionSnapshot): boolean {
  return withoutReturnKey(snapshot).some(
    ({ record, ceremony }) => record.roll !== undefined && ceremony.step === 'done',
  )
}
