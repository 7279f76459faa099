/**
 * Refuses a form that has mistakes. The code that finds a mistake calls {@link refuseForm}, and the page's
 * {@link redrawing} handler shows the form again with the messages.
 */

import type { DeskElection } from '../model/desk-election.ts'
import type { SubmittedForm, UploadedFile } from './forms.ts'
import type { DeskPageRequest, FieldErrors, PageResponse } from './page.ts'
import { hasErrors } from './page.ts'

class RefusedForm extends Error {
  readonly errors: FieldErrors

  constructor(errors: FieldErrors) {
    super('the form has mistakes')
    this.errors = errors
  }
}

export function refuseForm(errors: FieldErrors): never {
  throw new RefusedForm(errors)
}

type Checks = Readonly<Record<string, string | false | undefined>>

/** Returns the messages of the checks that have found a mistake. */
export function errorsIn(checks: Checks): FieldErrors {
  return Object.fromEntries(Object.entries(checks).filter(([, message]) => message)) as FieldErrors
}

/** Refuses the form if one of the checks has found a mistake. */
export function checkForm(checks: Checks): void {
  const errors = errorsIn(checks)
  if (hasErrors(errors)) refuseForm(errors)
}

/** Returns an outcome, unless it has errors. */
export function orRefuse<T extends object>(outcome: T): Exclude<T, { readonly errors: FieldErrors }> {
  if ('errors' in outcome) refuseForm(outcome.errors as FieldErrors)
  return outcome as never
}

/** Returns the file in a field. Refuses the form if the clerk has chosen none. */
export async function requireFile(
  { texts }: DeskPageRequest,
  form: SubmittedForm,
  name: string,
): Promise<UploadedFile> {
  return (await form.file(name)) ?? refuseForm({ [name]: texts.noFile })
}

type Submit<Subject extends unknown[], Answer> = (
  request: DeskPageRequest,
  ...rest: [...Subject, SubmittedForm]
) => Promise<Answer>
type Draw<Subject extends unknown[]> = (
  request: DeskPageRequest,
  ...rest: [...Subject, FieldErrors, SubmittedForm]
) => PageResponse | Promise<PageResponse>

/** Returns a handler that answers with `draw` if `submit` refuses the form. */
export function redrawing(submit: Submit<[], PageResponse>, draw: Draw<[]>): Submit<[], PageResponse>
export function redrawing<S = DeskElection, Answer = PageResponse>(
  submit: Submit<[S], Answer>,
  draw: Draw<[S]>,
): Submit<[S], Answer | PageResponse>
export function redrawing(...handlers: unknown[]): unknown {
  type Handler = (...args: unknown[]) => Promise<unknown>
  const [submit, draw] = handlers as [Handler, Handler]
  return (...args: unknown[]) =>
    submit(...args).catch((error: unknown) => {
      if (!(error instanceof RefusedForm)) throw error
      // The errors stand before the form, which is the last argument.
      return draw(...args.toSpliced(-1, 0, error.errors))
    })
}
