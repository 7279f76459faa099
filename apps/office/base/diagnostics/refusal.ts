/** Errors as data: a code, a message with its values, and a remedy. */
import { OfficeError } from '../error.ts'
import { type TranslatableMessage, textOf } from './message.ts'

/** A way on. The office names no command, option or button, so each front end has a table that words these. */
export type Remedy =
  | 'accept-disclosure'
  | 'join-disclosure'
  | 'give-reason'
  | 'change-plans'
  // Paper
  | 'despite-register'
  | 'give-register'
  | 'give-own-list'
  | 'add-rankings'
  | 'remove-voter'
  | 'unstrike'
  // Requests
  | 'vote-anew'
  | 'list-requests'
  | 'give-group'
  | 'sign-by-voter'
  | 'sign-unstrike'
  | 'sign-opening'
  | 'sign-request'
  | 'cancel-instead'
  | 'release-instead'
  | 'choose-candidate'
  | 'choose-papers'
  | 'choose-holder'
  | 'accept-difference'
  | 'give-lot'
// Drafts and rolls

/** The desk shows `words` in the clerk's language. A refusal that no clerk meets there can have an English string. */
export class Refusal extends OfficeError {
  readonly words: TranslatableMessage | undefined
  override readonly values: OfficeError['values']
  override readonly remedy: Remedy | undefined

  /** `values` are those that the remedy needs besides the message's. */
  constructor(
    code: OfficeError['code'],
    message: TranslatableMessage | string,
    remedy?: Remedy,
    values?: object,
  ) {
    super(code, typeof message === 'string' ? message : textOf(message))
    this.words = typeof message === 'string' ? undefined : message
    this.values = { ...this.words?.values, ...values }
    this.remedy = remedy
  }
}
