/**
 * Implements return codes: digits on the voter's letter that her device can compute only for the answers that
 * its ballot encrypts (docs/specification/return-codes.md).
 */
export { MAX_RETURN_LINES } from '../limits.ts'
export { digitsOf, type DigitsContext } from './digits.ts'
export {
  type EnvelopeSubject,
  type MemberEnvelopes,
  MAX_ENVELOPES_BYTES,
  openEnvelopes,
  sealEnvelopes,
  verifyEnvelopes,
} from './envelopes.ts'
export {
  dealReturnKey,
  returnKeyError,
  isKeyOf,
  openReturnShare,
  proveShare,
  type ReturnKey,
  verifyShare,
} from './key.ts'
export { returnLinesError, isShown, type ReturnCodeLine, linesOf } from './lines.ts'
