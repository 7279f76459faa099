/**
 * Implements return codes: digits on the voter's letter that her device can compute only for the answers that
 * its ballot encrypts (docs/specification/return-codes.md).
 */
export { MAX_RETURN_LINES } from '../limits.ts'
export { dealReturnKey, isKeyOf } from './deal-key.ts'
export { computeDigits, type DigitsContext } from './digits.ts'
export {
  type EnvelopeSubject,
  MAX_ENVELOPES_BYTES,
  type MemberEnvelopes,
  makeEnvelopes,
  openEnvelopes,
  verifyEnvelopes,
} from './envelopes.ts'
export { findReturnKeyError, openReturnShare, proveShare, type ReturnKey, verifyShare } from './key.ts'
export { isShown, linesOf, type ReturnCodeLine, returnLinesError } from './lines.ts'
