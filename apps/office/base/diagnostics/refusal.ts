/** Errors as data: a code, a message with its values, and a remedy. */
import type { CodedError } from '../../../../core/base/result.ts'
import { OfficeError } from '../error.ts'
import { type TranslatableMessage, textOf } from './message.ts'
import type { Remedy } from './remedy.ts'

export type { Remedy }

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

  /** Notes the error behind the refusal. */
  causedBy(cause: unknown): this {
    this.cause = cause
    return this
  }
}

export type RefusalWords = [
  message: TranslatableMessage | string,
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
export function wrongSetting(setting: string, message: TranslatableMessage | string): Refusal {
  return new Refusal('usage', message, 'correct-setting', { setting })
}
