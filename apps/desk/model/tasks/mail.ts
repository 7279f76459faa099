/**
 * The tasks of sending e-mails. All of them are optional except one: contacting the voters whose e-mail was
 * refused or has bounced.
 */

import { isBeforeClosing, takesBallots } from '../../../../core/ledger/index.ts'
import { letters } from './before.ts'
import { done, type Rule, type Situation, todo } from './task.ts'

const isOver = ({ slowest }: Situation): boolean => slowest !== undefined && !isBeforeClosing(slowest.record)
const isOpen = ({ slowest }: Situation): boolean => takesBallots(slowest?.record)

/**
 * The task of sending e-mails to the voters. E-mails announce or contain the voting codes, so anything that
 * blocks the letters also blocks this task.
 */
const mail: Rule = (situation) => {
  const letter = letters(situation)
  if (letter === undefined || (isOver(situation) && situation.files.mails?.isAnnounced !== true))
    return undefined
  const own = situation.files.mails?.isAnnounced === true ? done('mail') : todo('mail')
  return { ...(letter.obstacle === undefined ? own : letter), id: 'mail', isOptional: true }
}

const remind: Rule = (situation) => {
  const { acceptedRoll, files } = situation
  if (!isOpen(situation) || acceptedRoll === undefined || acceptedRoll !== files.roll) return undefined
  return { ...(files.mails?.isReminded === true ? done('remind') : todo('remind')), isOptional: true }
}

/**
 * The task of contacting voters whose e-mail failed. It is listed under "before" or "during", whichever
 * applies now.
 */
const unreached =
  (isDuring: boolean): Rule =>
  (situation) => {
    const count = situation.files.mails?.unreached ?? 0
    return count === 0 || isOver(situation) || isOpen(situation) !== isDuring ? undefined : todo('unreached')
  }

export const MAIL_BEFORE: readonly Rule[] = [mail, unreached(false)]
export const MAIL_DURING: readonly Rule[] = [remind, unreached(true)]
