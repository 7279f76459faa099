/** An error in a clerk's input, or a warning about it, as data. Commands and desk show the same problems. */
import { groupBy } from '../../../../core/base/collections.ts'
import { quotedList, type TranslatableMessage, textOf } from './message.ts'
import type { Remedy } from './refusal.ts'

export interface Problem {
  /** Stable, such as `closes-before-opening`. Tests compare this. */
  readonly code: string
  /** The path of the value in its file, such as `['questions', 0, 'answers', 2]`. */
  readonly field?: readonly (string | number)[]
  readonly message: TranslatableMessage
  readonly remedy?: Remedy | undefined
  /** The values that the remedy needs besides the message's. */
  readonly values?: object
  /** What a command adds to the message, such as the option that settles the problem. */
  readonly advice?: string
  /** Whether a program gets the problem as a warning, because released programs do not accept its code. */
  readonly isAdvisory?: boolean
  /** Whether the plan cannot be signed with this problem, whatever the officer accepts. */
  readonly isBarring?: boolean
  /** The name of the ballot paper, and the message for several papers that have a problem with this code. */
  readonly shared?: { readonly name: string; readonly message: (names: string) => TranslatableMessage }
}

/** Returns the English line that a command prints for a problem. */
export function problemLine({ message, advice }: Problem): string {
  return advice === undefined ? textOf(message) : `${textOf(message)}; ${advice}`
}

/** Returns the problems to show. A problem that several ballot papers share stands once, with their names. */
export function mergeProblems(problems: readonly Problem[]): readonly Problem[] {
  return [...groupBy(problems, (problem) => (problem.shared ? problem.code : problem)).values()].map(
    (group): Problem => {
      const first = group[0]!
      if (group.length === 1) return first
      const names = group.map(({ shared }) => shared!.name)
      return {
        code: first.code,
        remedy: first.remedy,
        message: (t) => first.shared!.message(quotedList(t, names))(t),
      }
    },
  )
}

/** Returns a problem for each code that has a message. */
export function listProblems(
  messages: Readonly<Record<string, TranslatableMessage | false>>,
): readonly Problem[] {
  return Object.entries(messages).flatMap(([code, message]) => (message ? [{ code, message }] : []))
}
