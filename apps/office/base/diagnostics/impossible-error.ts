/** Defines the error for a refusal that a clerk must be able to read. */
import { OfficeError } from '../error.ts'
import { type TranslatableMessage, textOf } from './message.ts'

/** Thrown if an act is impossible. The desk shows `words` in the clerk's language. */
export class ImpossibleError extends OfficeError {
  readonly words: TranslatableMessage
  constructor(words: TranslatableMessage, code = 'change-invalid') {
    super(code, textOf(words, 'en'))
    this.words = words
  }
}
