/**
 * Implements the Belenios protocol, version 1, over the Ed25519 group. This code is pure and does not depend
 * on the chain.
 */

export { accelerateBallot, acceleratorBytes } from './accelerator.ts'
export {
  type ArchiveEntry,
  type ArchivePart,
  archiveDirectory,
  archiveParts,
  archivePieces,
  arrivingParts,
  type HashedEntry,
  isNamedByItsHash,
  type LongEntry,
  readArchive,
  writeArchive,
} from './archive.ts'
export { auditArchive } from './audit/audit.ts'
export { encodeProofsFile, type FactorProofs, proofsJson } from './audit/proofs-file.ts'
export type * from './audit/report.ts'
export { ballotId, ballotIdOf, isEncoded, tracker } from './ballot.ts'
export {
  ceremonyKeys,
  createCertificate,
  decodeTrusteeCertificate,
  encodeTrusteeCertificate,
  trusteeSeedOf,
  verifyCertificate,
} from './ceremony/certificate.ts'
export {
  coefficientBytes,
  coefficientPoints,
  combinedCoefficients,
  polynomialAt,
} from './ceremony/coefficients.ts'
export { createComplaint, decodeComplaint, encodeComplaint, judgeComplaint } from './ceremony/complaint.ts'
export {
  createMemberKey,
  decodeMemberKey,
  encodeMemberKey,
  type MemberKeyPlace,
  verifyMemberKey,
} from './ceremony/member-key.ts'
export { type CeremonyMember, thresholdParameters } from './ceremony/messages.ts'
export {
  createPublicPolynomial,
  decodePublicPolynomial,
  encodePublicPolynomial,
  verifyPublicPolynomial,
} from './ceremony/polynomial.ts'
export { createShare, decodeShare, encodeShare, openShare, type ShareRefusal } from './ceremony/share.ts'
export type * from './ceremony/types.ts'
export { compareArchives } from './compare.ts'
export {
  type AcceleratedBallot,
  createAcceleratedBallot,
  createBallot,
  type EncryptedBallot,
  encryptBallot,
  signBallot,
} from './create-ballot.ts'
export {
  base58Digits,
  createCredential,
  credentialSecret,
  isCredential,
  parseCredential,
  publicCredential,
  publicCredentials,
} from './credentials.ts'
export { createPartialDecryption, partialDecryptionJson, verifyPartialDecryption } from './decryption.ts'
export { createElection, createUuid, isUuid, parseElection } from './election.ts'
export { EncodedBallot } from './encoded-ballot.ts'
export {
  createEnrolment,
  type Enrolment,
  type EnrolmentTexts,
  enrolmentTexts,
  verifyEnrolment,
} from './enrolment.ts'
export {
  followingEvent,
  hasPayload,
  headAfterBallots,
  nextEvent,
  ownedDecryptionJson,
  parseEvent,
  parseOwned,
  parseSetup,
  payloadHash,
  setupJson,
} from './events.ts'
export { proveFactors, verifyCheckedFactors, verifyFactors } from './factor-proof.ts'
export { decodeAnyBallot, encodeAnyBallot, isJsonBallot } from './formats/ballot-bytes.ts'
export {
  anyBallotCommitment,
  anyBallotJson,
  ballotCommitment,
  ballotJson,
  parseAnyBallot,
  parseBallot,
  parseUnsignedAnyBallot,
  parseUnsignedBallot,
  unsignedAnyBallotJson,
  unsignedBallotJson,
} from './formats/ballot-json.ts'
export { decodeBallot, encodeBallot } from './formats/ballot-ssz.ts'
export { decodePartialDecryption, encodePartialDecryption } from './formats/decryption-ssz.ts'
export { createAnyElection, parseAnyElection } from './formats/election-json.ts'
export {
  arrayShape,
  decodeJson,
  integerShape,
  literalShape,
  objectShape,
  type Shape,
  textShape,
} from './formats/json.ts'
export { base64HashShape, base64Shape, hashShape } from './formats/json-values.ts'
export { anyQuestionsJson, parseAnyQuestions, questionIn } from './formats/questions-json.ts'
export { FACTOR_PROOF_BYTES, MAX_ARCHIVE_BALLOTS } from './limits.ts'
export { logInNonce, MAX_TICKETS, SALT_BYTES, type Ticket } from './log-in.ts'
export {
  encryptionBytes,
  type Opening,
  type OpeningRefusalCode,
  recorded,
  shareRandomness,
  verifyOpening,
} from './opening.ts'
export {
  createPaperCode,
  isPaperCode,
  type PaperCode,
  paperCodeText,
  parsePaperCode,
  plainStation,
  verifyPaperCode,
} from './paper-code.ts'
export * from './question-types.ts'
export { choiceCount, choiceNames, isForSeveral, parseQuestions, questionsJson } from './questions.ts'
export { type BallotReplacement, signReplacement, verifyReplacement } from './replacement.ts'
export { addCounts, canCombine, computeResult, fewestToBlock, resultJson } from './result.ts'
export {
  compareCredentials,
  flatRoll,
  type HashedRoll,
  hashedRoll,
  parsePublicCredentials,
  parseRoll,
  placeOnRoll,
  publicCredentialsJson,
  rollEntries,
} from './roll.ts'
export type { FlatRoll } from './roll-pieces.ts'
export {
  createSeal,
  rollDigest,
  type SealedLine,
  type SealedRegister,
  sealFingerprint,
  verifySeal,
} from './seal.ts'
export {
  addBallots,
  addToTally,
  decodeTally,
  emptyTally,
  encodeTally,
  parseSizedTally,
  sizedTallyJson,
  tallyJson,
  type WeightedBallot,
} from './tally.ts'
export { type ByteSource, sourceOf } from './tar.ts'
export {
  createTrusteeKey,
  decodeTrusteeKey,
  electionKey,
  encodeTrusteeKey,
  parseTrustees,
  trusteesJson,
  verificationKeys,
  verifyTrusteeKey,
  verifyTrustees,
} from './trustees.ts'
export type * from './types.ts'
export {
  type BallotOutcome,
  type BatchTools,
  type SentBallot,
  verifyAccelerated,
  verifySentBallots,
} from './verify-accelerated.ts'
export { verifyAnyBallots, verifyBallot, verifyBallots } from './verify-ballot.ts'
export { coarserWeights, isTooReadable, readableVotes, weightGroups } from './weight-secrecy.ts'
