/** The error of a failed attempt to get a certificate. */
import { MAX_REASON_LENGTH } from './limits.ts'

export class AcmeError extends Error {
  override readonly name = 'AcmeError'
  /** What the operator should do. */
  readonly advice: string
  /** How long no further attempt may be made, even after a restart. */
  readonly pauseMs: number

  constructor(reason: string, advice: string, pauseMs = 0) {
    super(reason.slice(0, MAX_REASON_LENGTH).replace(/[\p{C}\s]+/gu, ' '))
    this.advice = advice
    this.pauseMs = pauseMs
  }
}
