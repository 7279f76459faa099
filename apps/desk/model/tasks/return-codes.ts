/** What the tasks need to know about return codes, which clerks and voters call check numbers. */
import type { ElectionWithCeremony } from '../../../../client/index.ts'
import { isCorrectedElectionCopy, provisionsOf } from '../../../../core/ledger/index.ts'
import { awaitsReturnKey, isPrinter } from '../../../office/acts/index.ts'
import type { ElectionSnapshot } from './task.ts'

/** Whether the published election has return codes. */
export function hasDigits({ slowest }: ElectionSnapshot): boolean {
  return slowest !== undefined && provisionsOf(slowest.record).returnCodes === true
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
