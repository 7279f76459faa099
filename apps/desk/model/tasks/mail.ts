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
import { blocked, done, type ElectionSnapshot, optional, type TaskRule, todo } from './task.ts'

const isOver = ({ slowest }: ElectionSnapshot): boolean => slowest !== undefined && !isBeforeClosing(slowest)

/**
 * The one task of the desk with the codes. It is named after the most urgent e-mail. E-mails announce or contain the
 * voting codes, so anything that blocks the letters also blocks this task.
 */
export const mail: TaskRule = (snapshot) => {
  const { isAnnounced = false, unreached = 0 } = snapshot.files.mails ?? {}
  const letter = letters(snapshot)
  if (letter === undefined || (isOver(snapshot) && !isAnnounced)) return undefined
  if (letter.obstacle !== undefined) return { ...letter, id: 'mail', isOptional: true }
  if (unreached > 0 && !isOver(snapshot)) return todo('unreached')
  if (needsReminder(snapshot)) return todo('remind')
  return optional(isAnnounced ? done('mail') : todo('mail'))
}

function needsReminder({ slowest, members, files, now }: ElectionSnapshot): boolean {
  if (!takesBallots(slowest) || files.lacksMailAddresses || files.mails?.isReminded) return false
  return members.some((member) => lacksBallotsLate(member, now))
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
  return optional(files.mails?.isCastTold ? done('cast') : todo('cast'))
})
