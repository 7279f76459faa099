/**
 * Implements return codes: digits on the voter's letter that her device can compute only for the answers that
 * its ballot encrypts (docs/specification/return-codes.md).
 */
export { MAX_RETURN_LINES } from '../limits.ts'
export { digitsOf, type Sheet } from './digits.ts'
export {
  type Asked,
  type Envelopes,
  MAX_ENVELOPES_BYTES,
  openEnvelopes,
  sealEnvelopes,
  verifyEnvelopes,
} from './envelopes.ts'
export {
  dealReturnKey,
  faultOfReturnKey,
  isKeyOf,
  openReturnShare,
  proveShare,
  type ReturnKey,
  verifyShare,
} from './key.ts'
export { faultOfLines, isShown, type Line, linesOf } from './lines.ts'
