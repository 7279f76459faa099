/** Defines the error for a refusal that a clerk must be able to read. */
import { OfficeError } from './error.ts'
import { type Message, textOf } from './message.ts'

/** Thrown if an act is impossible. The desk shows `words` in the clerk's language. */
export class Impossible extends OfficeError {
  readonly words: Message
  constructor(words: Message, code = 'change-invalid') {
    super(code, textOf(words, 'en'))
    this.words = words
  }
}
