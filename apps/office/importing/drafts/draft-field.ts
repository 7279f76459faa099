/**
 * Collects the problems of a draft while it is read. A command prints the first one, and the desk shows each
 * at its field. A mistake that only a hand-written file can have throws a `fault`, which ends the reading.
 */

import type { z } from 'zod'
import { checkedJson } from '../../../../core/base/json/strict.ts'
import { present } from '../../../../core/base/present.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import type { Texts } from '../../../locales/compiled/office.ts'
import { describeIssue } from '../../base/diagnostics/issue.ts'
import { type TranslatableMessage, textOf } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import type { RefusalData } from '../../base/diagnostics/refusal.ts'
import { reject } from '../../base/diagnostics/rejection.ts'

type Code = keyof Texts['draft']
type Values<C extends Code> = Texts['draft'][C] extends (values: infer V) => string ? [values: V] : []
type Path = NonNullable<Problem['field']>

/** A problem, with a command's line about it in the terms of the file. */
type DraftProblem = Problem & { readonly detail: string }
export type DraftRejection = RefusalData<'draft-invalid'> & { readonly problems?: readonly Problem[] }

function createProblem<C extends Code>(code: C, [values]: Values<C>): Problem {
  const message = ({ draft }: Texts): string => {
    const text: string | ((values: never) => string) = draft[code]
    return typeof text === 'string' ? text : text(values as never)
  }
  return { code, message }
}

/** A field of a draft. All fields of one draft share their list of problems. */
export class DraftField {
  readonly path: Path
  readonly problems: DraftProblem[]

  constructor(path: Path = [], problems: DraftProblem[] = []) {
    this.path = path
    this.problems = problems
  }

  at(...keys: Path): DraftField {
    return new DraftField([...this.path, ...keys], this.problems)
  }

  /** The field's name in a command's error, such as `question 1, costs 2`. */
  get where(): string {
    if (this.path.length === 1) return `"${this.path[0]}"`
    const parts = this.path.map((key) => (typeof key === 'number' ? ` ${key + 1}` : `, ${key}`))
    return parts
      .join('')
      .replace(/^, /, '')
      .replace(/^questions/, 'question')
  }

  /** Whether neither this field nor any of its parts has a problem so far. */
  get isValid(): boolean {
    return !this.problems.some(({ field }) => this.path.every((key, i) => key === field?.[i]))
  }

  add(problem: Problem, detail = `${this.where}: ${textOf(problem.message)}`): undefined {
    this.problems.push({ ...problem, field: this.path, detail })
  }

  /** Adds the problem that has this code in `warnings.json`. */
  note<C extends Code>(code: C, ...values: Values<C>): undefined {
    this.add(createProblem(code, values))
  }

  /** Adds a problem for which a command prints `reason`. */
  refuse<C extends Code>(code: C, reason: string, ...values: Values<C>): undefined {
    this.add(createProblem(code, values), `${this.where}: ${reason}`)
  }

  /** Returns what `read` returns. If it throws a `fault`, adds the problem with this code. */
  read<T, C extends Code>(read: (where: string) => T, code: C, ...values: Values<C>): T | undefined {
    const result = checkedJson(code, () => read(this.where))
    return result.ok ? result.value : this.add(createProblem(code, values), result.error.detail)
  }

  /** Returns the value of a result. A refusal becomes a problem in English. */
  take<T>(result: Result<T, CodedError>): T | undefined {
    if (result.ok) return result.value
    const { detail } = result.error
    return this.add({ code: 'malformed', message: () => detail }, detail)
  }
}

/** Runs a reader of a draft, which returns undefined only after it has added a problem. */
export function collectProblems<T>(
  read: (draft: DraftField) => T | undefined,
): Result<T, DraftRejection & { readonly problems: readonly Problem[] }> {
  const draft = new DraftField()
  const value = draft.take(checkedJson('draft-invalid', () => read(draft)))
  const { problems } = draft
  if (!problems[0]) return ok(value as T)
  const { detail, message: words } = problems[0]
  return { ok: false, error: { code: 'draft-invalid', detail, words, problems } }
}

/**
 * Refuses a draft. `detail` is for commands, and names the fields of the file. A mistake that the desk's form can
 * have also needs `words`.
 */
export function draftFault(
  detail: string,
  words?: TranslatableMessage,
): { readonly ok: false; readonly error: DraftRejection } {
  return { ok: false, error: { code: 'draft-invalid', detail, ...present({ words }) } }
}

/** Stops reading a draft file with a {@link draftFault}, up to the surrounding `catchRejection`. */
export function rejectDraft(detail: string, words?: TranslatableMessage): never {
  reject(draftFault(detail, words))
}

/** Returns the value of a result, or rejects the draft. The error begins with the name of the `part`. */
export function requirePart<T>(part: string, result: Result<T, RefusalData<string>>): T {
  return result.ok ? result.value : rejectDraft(`${part}: ${result.error.detail}`, result.error.words)
}

/** Parses a draft file by a schema, or rejects it. The error about an unknown field lists the `known` ones. */
export function requireDraftFile<T>(schema: z.ZodType<T>, json: unknown, known?: object): T {
  const parsed = schema.safeParse(json)
  return parsed.data ?? rejectDraft(describeIssue(parsed.error!, known))
}
