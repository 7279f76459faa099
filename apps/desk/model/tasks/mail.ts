/**
 * The tasks of sending e-mails. They are optional, except for contacting the voters whose e-mail was refused or has
 * bounced, and for a reminder if there are too few ballots.
 */

import { shortageOf } from '../../../../client/index.ts'
import {
  awaitsCount,
  closingOf,
  type ElectionRecord,
  hasEndedWithoutResult,
  isBeforeClosing,
  openingOf,
  takesBallots,
} from '../../../../core/ledger/index.ts'
import { areBallotsFinal, isOtherThanMaker } from '../../../office/output/mail/cast.ts'
import { recordsOf } from '../members.ts'
import { letters } from './before.ts'
import { onlyWithCodes } from './enrolment.ts'
import { blocked, done, type ElectionSnapshot, type TaskRule, todo } from './task.ts'

const isOver = ({ slowest }: ElectionSnapshot): boolean =>
  slowest !== undefined && !isBeforeClosing(slowest.record)
const isOpen = ({ slowest }: ElectionSnapshot): boolean => takesBallots(slowest?.record)

/**
 * The task of sending e-mails to the voters. E-mails announce or contain the voting codes, so anything that
 * blocks the letters also blocks this task.
 */
const mail: TaskRule = (snapshot) => {
  const letter = letters(snapshot)
  if (letter === undefined || (isOver(snapshot) && snapshot.files.mails?.isAnnounced !== true))
    return undefined
  const own = snapshot.files.mails?.isAnnounced === true ? done('mail') : todo('mail')
  return { ...(letter.obstacle === undefined ? own : letter), id: 'mail', isOptional: true }
}

const remind: TaskRule = (snapshot) => {
  const { acceptedRoll, files } = snapshot
  if (!isOpen(snapshot) || acceptedRoll === undefined || acceptedRoll !== files.roll) return undefined
  if (files.lacksMailAddresses) return undefined
  const isOptional = !recordsOf(snapshot).some((record) => lacksBallotsLate(record, snapshot.now))
  return { ...(files.mails?.isReminded === true ? done('remind') : todo('remind')), isOptional }
}

/** Whether an election has too few ballots, although half its voting period is over. */
export function lacksBallotsLate(record: ElectionRecord, now: number): boolean {
  return shortageOf(record) !== undefined && now >= (openingOf(record) + closingOf(record)) / 2
}

/**
 * The task of contacting voters whose e-mail failed. It is listed under "before" or "during", whichever
 * applies now.
 */
const unreached =
  (isDuring: boolean): TaskRule =>
  (snapshot) => {
    const count = snapshot.files.mails?.unreached ?? 0
    return count === 0 || isOver(snapshot) || isOpen(snapshot) !== isDuring ? undefined : todo('unreached')
  }

/**
 * The task of telling voters that a ballot counts in their name. It checks the maker of the codes, so it is a
 * task only at a desk that lacks the codes, and that has compared their roll with its own list.
 */
export const cast: TaskRule = onlyWithCodes((snapshot) => {
  const { kind, rolls, acceptedRoll, files, registrar } = snapshot
  const records = recordsOf(snapshot)
  if (kind === 'meeting' || !files.hasKeptRegister || acceptedRoll === files.roll) return undefined
  if (
    !registrar ||
    records.every(hasEndedWithoutResult) ||
    !isOtherThanMaker(records, registrar, rolls[0]!.publisher)
  )
    return undefined
  if (!areBallotsFinal(records))
    return { ...blocked('cast', records.some(awaitsCount) ? 'held' : 'not-closed'), isOptional: true }
  return { ...(files.mails?.isCastTold ? done('cast') : todo('cast')), isOptional: true }
})

export const MAIL_BEFORE: readonly TaskRule[] = [mail, unreached(false)]
export const MAIL_DURING: readonly TaskRule[] = [remind, unreached(true)]
