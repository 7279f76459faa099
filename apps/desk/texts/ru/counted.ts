/** Numbers with their nouns in Russian, in the cases that the texts of the desk need. */
import { pluralsOf } from '../../../pages/index.ts'

const plural = pluralsOf('ru')

/** Returns such as `5 избирателей`, as the subject of a sentence or after a colon. */
export function voters(count: number): string {
  return plural(count, {
    one: `${count} избиратель`,
    few: `${count} избирателя`,
    other: `${count} избирателей`,
  })
}

/**
 * Returns such as `5 избирателей`, as the object of a verb. It differs for 2 to 4 from all later numbers that
 * end in 2 to 4.
 */
export function votersAsObject(count: number): string {
  return plural(count, {
    one: `${count} избирателя`,
    few: count < 5 ? `${count} избирателей` : `${count} избирателя`,
    other: `${count} избирателей`,
  })
}

/** Returns such as `5 избирателям`: for whom something is. */
export function toVoters(count: number): string {
  return plural(count, { one: `${count} избирателю`, other: `${count} избирателям` })
}

/** Returns such as `5 кодов`. */
export function codes(count: number): string {
  return plural(count, { one: `${count} код`, few: `${count} кода`, other: `${count} кодов` })
}

/** Returns such as `5 электронных писем`. */
export function mails(count: number): string {
  return plural(count, {
    one: `${count} электронное письмо`,
    few: `${count} электронных письма`,
    other: `${count} электронных писем`,
  })
}
