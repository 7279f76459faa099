/** Why an enrolment server refuses an entry or a log-in. */

import type { DeskRefusal, DeskRefusalCode } from '../../client/api/enrolment-messages.ts'
import type { CodedError, Result } from '../../core/base/result.ts'

export class RejectedEntryError extends Error {
  override readonly name: string = 'RejectedEntryError'
  readonly code: DeskRefusalCode
  constructor(code: DeskRefusalCode, message: string) {
    super(message)
    this.code = code
  }

  get body(): DeskRefusal {
    return { code: this.code, message: this.message }
  }
}

/** Returns a result's value, or throws its refusal. */
export function orReject<T>(result: Result<T, CodedError<DeskRefusalCode>>): T {
  if (result.ok) return result.value
  throw new RejectedEntryError(result.error.code, result.error.detail)
}

/** The HTTP status of each refusal. */
export const STATUS: Readonly<Record<DeskRefusalCode, number>> = {
  malformed: 400,
  'not-open': 403,
  'other-election': 409,
  'token-invalid': 401,
  'not-logged-in': 401,
  'ticket-invalid': 400,
  'not-on-list': 403,
  'several-on-list': 409,
  'newer-entry': 409,
  'log-in-used': 409,
  'provider-down': 503,
  busy: 503,
}
