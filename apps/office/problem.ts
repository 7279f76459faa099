/** A fault in a clerk's input, or a doubt about it, as data. Commands and desk show the same problems. */
import { type Message, textOf } from './message.ts'

export interface Problem {
  /** Stable, such as `closes-before-opening`. Tests compare this. */
  readonly code: string
  /** The path of the value in its file, such as `['questions', 0, 'answers', 2]`. */
  readonly field?: readonly (string | number)[]
  readonly message: Message
  /** What a command adds to the message, such as the option that settles the problem. */
  readonly advice?: string
}

/** Returns the English line that a command prints for a problem. */
export function problemLine({ message, advice }: Problem): string {
  return advice === undefined ? textOf(message) : `${textOf(message)}; ${advice}`
}
