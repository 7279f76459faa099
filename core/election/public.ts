/** The names of `psephos/election`: make and verify ballots, tallies and archives. */

export { type ArchiveEntry, writeArchive } from './archive/archive.ts'
export { compareArchives } from './archive/compare.ts'
export { readArchive } from './archive/read-archive.ts'
export { parseEvent, parseOwned, parseSetup } from './archive/read-events.ts'
export { type ByteSource, sourceOf } from './archive/read-tar.ts'
export { auditArchive } from './audit/audit.ts'
export type { AuditCheck, AuditReport, QuestionOutcome } from './audit/report.ts'
export {
  type AcceleratedBallot,
  createAcceleratedBallot,
  createBallot,
  type EncryptedBallot,
  encryptBallot,
  signBallot,
} from './ballots/create-ballot.ts'
export type { Opening } from './ballots/opening.ts'
export { ballotId, tracker } from './ballots/tracker.ts'
export { verifyAnyBallots, verifyBallot, verifyBallots } from './ballots/verify-ballot.ts'
export { type OpeningRefusalCode, verifyOpening } from './ballots/verify-opening.ts'
export { accelerateBallot } from './batch-verification/accelerate.ts'
export {
  createTrusteeKey,
  electionKey,
  trusteesJson,
  verificationKeys,
  verifyTrusteeKey,
} from './dkg/trustee-keys.ts'
export { parseTrustees, verifyTrustees } from './dkg/verify-trustees.ts'
export { decodeAnyBallot, encodeAnyBallot } from './formats/ballot-bytes.ts'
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
export { createAnyElection, parseAnyElection } from './formats/election-json.ts'
export { anyQuestionsJson, parseAnyQuestions } from './formats/questions-json.ts'
export { verifyFactors } from './proofs/factor-proof.ts'
export {
  type AnyAnswer,
  type AnyBallot,
  type AnyElection,
  type AnyQuestion,
  isHomomorphic,
  isHomomorphicBallot,
  isLists,
  isListsAnswer,
  isNumbers,
  isNumbersAnswer,
  type ListsAnswer,
  type ListsQuestion,
  type NonzeroProof,
  type NumbersAnswer,
  type NumbersQuestion,
  type UnsignedAnyBallot,
} from './question-types.ts'
export { createElection, createUuid, isUuid, parseElection } from './setup/election.ts'
export { choiceCount, choiceNames, parseQuestions, questionsJson } from './setup/questions.ts'
export {
  addBallots,
  addToTally,
  emptyTally,
  parseSizedTally,
  tallyJson,
  type WeightedBallot,
} from './tally/encrypted-tally.ts'
export {
  createPartialDecryption,
  partialDecryptionJson,
  verifyPartialDecryption,
} from './tally/partial-decryption.ts'
export { computeResult, resultJson } from './tally/result.ts'
export type {
  Ballot,
  BallotRefusal,
  BallotRefusalCode,
  BoardHead,
  Ciphertext,
  Counts,
  Election,
  ElectionParameters,
  EncodedCiphertext,
  EncryptedAnswer,
  EncryptedTally,
  EventType,
  PartialDecryption,
  Place,
  Proof,
  Question,
  RollEntry,
  SignedMessage,
  ThresholdParameters,
  TrusteeKind,
  TrusteePublicKey,
  UnsignedBallot,
} from './types.ts'
export {
  createCredential,
  credentialSecret,
  isCredential,
  parseCredential,
  publicCredential,
  publicCredentials,
} from './voters/credentials.ts'
export { createEnrolment, type Enrolment, verifyEnrolment } from './voters/enrolment.ts'
export {
  createPaperCode,
  type PaperCode,
  paperCodeText,
  parsePaperCode,
  verifyPaperCode,
} from './voters/paper-code.ts'
export { parsePublicCredentials, parseRoll, publicCredentialsJson } from './voters/roll.ts'
export type { FlatRoll } from './voters/roll-stream.ts'
export { rollDigest, type SealedLine, type SealedRegister, verifySeal } from './voters/seal.ts'
