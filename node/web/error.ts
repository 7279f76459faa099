/** The error of a server of pages that cannot start. */

/** A node uses the same codes. */
export type WebErrorCode = 'address-in-use' | 'address-invalid' | 'settings-invalid' | 'failed'

/** An operating error. `message` says what is wrong and what to do. */
export class WebError extends Error {
  override readonly name = 'WebError'
  readonly code: WebErrorCode
  constructor(code: WebErrorCode, message: string, cause?: unknown) {
    super(message, { cause })
    this.code = code
  }
}
