/** Errors as data: a code, a message with its values, and a remedy. */
import type { CodedError } from '../../../../core/base/result.ts'
import { OfficeError } from '../error.ts'
import { type TranslatableMessage, textOf } from './message.ts'
import type { Remedy } from './remedy.ts'

export type { Remedy }

/** An error that a clerk or a voter can meet. The desk shows `words` in the clerk's language. */
export class Refusal extends OfficeError {
  readonly words: TranslatableMessage
  override readonly values: OfficeError['values']
  override readonly remedy: Remedy | undefined

  /** `values` are those that the remedy needs besides the message's. */
  constructor(code: OfficeError['code'], message: TranslatableMessage, remedy?: Remedy, values?: object) {
    super(code, textOf(message))
    this.words = message
    this.values = { ...message.values, ...values }
    this.remedy = remedy
  }

  /** Notes the error behind the refusal. */
  causedBy(cause: unknown): this {
    this.cause = cause
    return this
  }
}

export type RefusalWords = [
  message: TranslatableMessage,
  remedy?: Remedy | undefined,
  values?: object | undefined,
]

/** A refusal as the error of a result. `orFail` keeps its message, values and remedy. */
export type RefusalData<C extends string> = CodedError<C> &
  Partial<Pick<Refusal, 'words' | 'values' | 'remedy'>>

/** Returns what a reader returns in place of throwing a {@link Refusal}. */
export function refusal<C extends string>(
  code: C,
  ...wording: RefusalWords
): { readonly ok: false; readonly error: RefusalData<C> } {
  const { message: detail, words, values, remedy } = new Refusal(code, ...wording)
  return { ok: false, error: { code, detail, words, values, remedy } }
}

/** Refuses the value of a setting, such as `timeZone`. */
export function wrongSetting(setting: string, message: TranslatableMessage): Refusal {
  return new Refusal('usage', message, 'correct-setting', { setting })
}
