/**
 * Implements the QBFT consensus protocol, by which validators agree on one block id for each height. This
 * module treats block ids as opaque. References such as [R1] point to the numbered rules in this folder's
 * README.md.
 */
export {
  awaitsProposal,
  computePatienceMs,
  findAbsentValidators,
  type SignOfLife,
  shouldSkipRound,
} from './absence.ts'
export { authenticate, signaturesOf, verifySigned } from './authenticate.ts'
export {
  decodeCertificate,
  encodeCertificate,
  MAX_CERTIFICATE_BYTES,
  verifyCertificate,
} from './certificate.ts'
export { decodeEvidence, EVIDENCE_BYTES, encodeEvidence, verifyEvidence } from './evidence.ts'
export { NONCE_BYTES, reachedBytes, verifyReached } from './height-attestation.ts'
export { isFlawed } from './justification.ts'
export {
  MAX_BLOCKS_REMEMBERED,
  MAX_HEIGHT,
  MAX_ROUND,
  MAX_ROUNDS_AHEAD,
  MAX_ROUNDS_BEHIND,
  MAX_VALIDATORS,
} from './limits.ts'
export {
  decodeMessage,
  decodeSigned,
  encodeMessage,
  encodeSigned,
  MAX_MESSAGE_BYTES,
  SIGNED_BYTES,
} from './message.ts'
export { maxFaulty, proposerOf, quorum } from './quorum.ts'
export { phaseOf, report } from './report.ts'
export { RULES, type Rule } from './rule-numbers.ts'
export { createState, type State, timeoutMs } from './state.ts'
export {
  decodeStatement,
  encodeStatement,
  isSameStatement,
  statementBytes,
} from './statement.ts'
export { step } from './step.ts'
export type * from './types.ts'
export { preparesFor, wasPrepared } from './vote-counting.ts'
