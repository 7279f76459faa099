/** The tasks that keep codes and registers from being lost or stolen. */

import { isBeforeClosing } from '../../../../core/ledger/record/status.ts'
import { hasCodesElsewhere } from './before.ts'
import { onlyWithCodes } from './enrolment.ts'
import { done, isRegistrar, optional, type TaskId, type TaskRule, todo } from './task.ts'

/** These tasks are due beside the clerk's next step, and hold up no other. */
export const SAFEKEEPING: readonly TaskId[] = ['restore', 'save-codes', 'delete-codes']

export const restore: TaskRule = onlyWithCodes((snapshot) => {
  const { register, codes } = snapshot.files.safekeeping ?? {}
  if (!isRegistrar(snapshot)) return undefined
  // After the closing, each page that needs the register asks for it.
  const isNeeded = snapshot.members.some(isBeforeClosing)
  // Another registrar's file has no codes, so the clerk's backup can still add them.
  if (register === 'held' && isNeeded && codes === 'none' && hasCodesElsewhere(snapshot))
    return optional(todo('restore'))
  if (register !== 'lost' && register !== 'absent') return undefined
  return optional(todo('restore'), register === 'absent' || !isNeeded)
})

export const saveCodes: TaskRule = ({ files: { safekeeping } }) => {
  if (safekeeping?.codes === 'saved') return done('save-codes')
  return safekeeping?.codes === 'unsaved' && safekeeping.areCodesNeeded ? todo('save-codes') : undefined
}

export const passRegister: TaskRule = ({ files }) =>
  files.safekeeping?.register === 'held' ? optional(todo('register')) : undefined

/** It is due only when the count begins, because a correction without the codes needs new letters. */
export const deleteCodes: TaskRule = ({ files: { safekeeping, isPrinted, mails } }) => {
  if (safekeeping === undefined || safekeeping.codes === 'none') return undefined
  if (safekeeping.codes === 'deleted') return done('delete-codes')
  if (safekeeping.areCodesNeeded && !isPrinted && !mails?.hasReplacedLetters) return undefined
  return optional(todo('delete-codes'), safekeeping.areCodesNeeded)
}
