/** The names of `psephos/consensus`: verify certificates and evidence, and run the consensus protocol. */

export { authenticate, verifySigned } from './authenticate.ts'
export { decodeCertificate, encodeCertificate, verifyCertificate } from './certificate.ts'
export { decodeEvidence, encodeEvidence, verifyEvidence } from './evidence.ts'
export { MAX_VALIDATORS } from './limits.ts'
export { decodeMessage, decodeSigned, encodeMessage, encodeSigned, MAX_MESSAGE_BYTES } from './message.ts'
export { maxFaulty, proposerOf, quorum } from './quorum.ts'
export { report } from './report.ts'
export type { Rule } from './rule-numbers.ts'
export { createState, type State } from './state.ts'
export { decodeStatement, encodeStatement, statementBytes } from './statement.ts'
export { step } from './step.ts'
export type {
  AuthenticMessage,
  BlockId,
  Certificate,
  Draft,
  Effect,
  Evidence,
  HeightOptions,
  HeightReport,
  Input,
  Message,
  MessageRefusalCode,
  Signed,
  Statement,
  StatementKind,
  StatementOf,
  Timing,
  ValidatorSet,
} from './types.ts'
