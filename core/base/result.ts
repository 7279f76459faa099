/**
 * The outcome of an operation that can be refused. Pure code returns a refusal instead of throwing.
 * `error.code` is one of a fixed set of strings.
 */
export type Result<T, E extends { readonly code: string }> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: E }

/** A refusal: `code` is stable and meant for programs, `detail` is one sentence for people. */
export interface CodedError<C extends string = string> {
  readonly code: C
  readonly detail: string
}

export function ok<T>(value: T): { readonly ok: true; readonly value: T } {
  return { ok: true, value }
}

/** Makes a refusal. `detail` says what is wrong and where; it never contains a secret. */
export function refuse<C extends string>(
  code: C,
  detail: string,
): { readonly ok: false; readonly error: CodedError<C> } {
  return { ok: false, error: { code, detail } }
}

/**
 * Returns the value of a result, or throws if it is a refusal. For callers that know the input to be good,
 * such as tests.
 */
export function unwrap<T, E extends { readonly code: string; readonly detail?: string }>(
  result: Result<T, E>,
): T {
  if (!result.ok) throw new Error(`${result.error.code}: ${result.error.detail ?? ''}`)
  return result.value
}

/** Refuses a whole because one of its parts is refused. The detail is `${part}: ` and that of the cause. */
export function refusePart<Code extends string>(
  code: Code,
  part: string,
  cause: { readonly error: { readonly detail: string } },
): ReturnType<typeof refuse<Code>> {
  return refuse(code, `${part}: ${cause.error.detail}`)
}
