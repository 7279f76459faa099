/**
 * The tasks of sending e-mails. They are optional, except for contacting the voters whose e-mail was refused or has
 * bounced, and for a reminder if there are too few ballots.
 */

import {
  awaitsCount,
  hasEndedWithoutResult,
  isBeforeClosing,
  takesBallots,
} from '../../../../core/ledger/record/status.ts'
import { lacksBallotsLate } from '../../../office/acts/standing.ts'
import { areBallotsFinal, isOtherThanMaker } from '../../../office/mail/cast.ts'
import { letters } from './before.ts'
import { onlyWithCodes } from './enrolment.ts'
import { blocked, doneIf, optional, type TaskRule, todo } from './task.ts'

/**
 * The one task of the desk with the codes. It is named after the most urgent e-mail. E-mails announce or contain the
 * voting codes, so anything that blocks the letters also blocks this task.
 */
export const mail: TaskRule = (snapshot) => {
  const { slowest, members, files, now } = snapshot
  const { isAnnounced, isReminded, unreached = 0 } = files.mails ?? {}
  const isOver = slowest !== undefined && !isBeforeClosing(slowest)
  const letter = letters(snapshot)
  if (letter === undefined || (isOver && !isAnnounced)) return undefined
  if (letter.obstacle !== undefined) return { ...letter, id: 'mail', isOptional: true }
  if (unreached > 0 && !isOver) return todo('unreached')
  const canRemind = takesBallots(slowest) && !files.lacksMailAddresses && !isReminded
  if (canRemind && members.some((member) => lacksBallotsLate(member, now))) return todo('remind')
  return optional(doneIf('mail', isAnnounced))
}

/**
 * The task of telling voters that a ballot counts in their name. It checks the maker of the codes, so it is a
 * task only at a desk that lacks the codes, and that has compared their roll with its own list.
 */
export const cast: TaskRule = onlyWithCodes((snapshot) => {
  const { slowest, members, rolls, acceptedRoll, files, registrar } = snapshot
  if (!slowest?.isVotedOn || !files.hasKeptRegister || acceptedRoll === files.roll) return undefined
  if (
    !registrar ||
    members.every(hasEndedWithoutResult) ||
    !isOtherThanMaker(members, registrar, rolls[0]!.publisher)
  )
    return undefined

  if (!areBallotsFinal(members))
    return optional(blocked('cast', members.some(awaitsCount) ? 'held' : 'not-closed'))
  return optional(doneIf('cast', files.mails?.isCastTold))
})
