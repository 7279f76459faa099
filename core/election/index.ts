/**
 * Implements the Belenios protocol, version 1, over the Ed25519 group. This code is pure and does not depend
 * on the chain. Section numbers in this folder are those of the Belenios specification, version 3.1:
 *
 *     4.4          archive/                the board and its archive
 *     4.5 to 4.7   dkg/                    trustees' keys, and the threshold key ceremony
 *     4.8          voters/                 credentials and the roll
 *     4.9, 4.10    setup/                  questions and elections
 *     4.11         ballots/elgamal.ts      encryption; the answers are in homomorphic/, numbers/ and lists/
 *     4.12 to 4.14 proofs/disjunction.ts   interval, blank and list proofs, stated in each answer's proofs.ts
 *     4.15         lists/                  the proof of a non-zero plaintext
 *     4.16, 4.17   ballots/                start with create-ballot.ts and verify-ballot.ts
 *     4.18         tally/                  the encrypted tally
 *     4.19, 6      mixnet/                 shuffles
 *     4.20, 4.21   tally/                  partial decryptions, and their combination to the result
 *
 * The specification multiplies group elements, and the code adds points. So a b is `a.add(b)`, and g^r y^s is
 * the list `[[GENERATOR, r], [y, s]]`. `multiplySecrets` computes such lists for secret scalars, and
 * `linearCombination` for public ones. `hashToScalar` is SHA-256 modulo q, and `modOrder` reduces modulo q.
 *
 * Verifiers recompute commitments with `GroupArithmetic`. `core/crypto/plain-arithmetic.ts` implements it
 * with the specification's formulas, and the kernels are tested against that file.
 *
 * Numbers such as T05 name the attacks that `test/claims.md` lists.
 */

export {
  type ArchiveEntry,
  type ArchiveFile,
  archivePieces,
  type HashedEntry,
  type LongEntry,
  writeArchive,
} from './archive/archive.ts'
export { compareArchives } from './archive/compare.ts'
export { headAfterBallots, nextEvent, ownedDecryptionJson, payloadHash, setupJson } from './archive/events.ts'
export {
  type ArchivePart,
  archiveDirectory,
  archiveParts,
  arrivingParts,
  isNamedByHash,
  readArchive,
} from './archive/read-archive.ts'
export { followingEvent, parseEvent, parseOwned, parseSetup } from './archive/read-events.ts'
export { type ByteSource, sourceOf } from './archive/read-tar.ts'
export { auditArchive } from './audit/audit.ts'
export {
  encodeLimitLine,
  encodeProofsFile,
  type FactorProofs,
  proofsJson,
  splitProofsFile,
} from './audit/proofs-file.ts'
export type * from './audit/report.ts'
export {
  type AcceleratedBallot,
  createAcceleratedBallot,
  createBallot,
  type EncryptedBallot,
  encryptBallot,
  signBallot,
} from './ballots/create-ballot.ts'
export { EncodedBallot } from './ballots/encoded-ballot.ts'
export { encryptionBytes, type Opening, recorded } from './ballots/opening.ts'
export { type BallotReplacement, signReplacement, verifyReplacement } from './ballots/replacement.ts'
export { ballotId, ballotIdOf, isEncoded, tracker } from './ballots/tracker.ts'
export { verifyAnyBallots, verifyBallot, verifyBallots } from './ballots/verify-ballot.ts'
export { type OpeningRefusalCode, shareRandomness, verifyOpening } from './ballots/verify-opening.ts'
export { accelerateBallot } from './batch-verification/accelerate.ts'
export {
  type BallotOutcome,
  type BatchTools,
  type SentBallot,
  verifySentBallots,
} from './batch-verification/verify-accelerated.ts'
export {
  ceremonyKeys,
  createCertificate,
  decodeTrusteeCertificate,
  encodeTrusteeCertificate,
  trusteeSeedOf,
  verifyCertificate,
} from './dkg/certificate.ts'
export {
  coefficientBytes,
  coefficientPoints,
  combinedCoefficients,
  polynomialAt,
} from './dkg/coefficients.ts'
export { createComplaint, decodeComplaint, encodeComplaint, judgeComplaint } from './dkg/complaint.ts'
export {
  createMemberKey,
  decodeMemberKey,
  encodeMemberKey,
  verifyMemberKey,
} from './dkg/member-key.ts'
export { thresholdParameters } from './dkg/messages.ts'
export {
  createPublicPolynomial,
  decodePublicPolynomial,
  encodePublicPolynomial,
  verifyPublicPolynomial,
} from './dkg/polynomial.ts'
export { createShare, decodeShare, encodeShare, openShare } from './dkg/share.ts'
export {
  createTrusteeKey,
  decodeTrusteeKey,
  electionKey,
  encodeTrusteeKey,
  trusteesJson,
  verificationKeys,
  verifyTrusteeKey,
} from './dkg/trustee-keys.ts'
export type * from './dkg/types.ts'
export { parseTrustees, verifyTrustees } from './dkg/verify-trustees.ts'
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
  optional as optionalField,
  type Shape,
  textShape,
} from './formats/json.ts'
export { base64HashShape, base64Shape, hashShape } from './formats/json-values.ts'
export { anyQuestionsJson, parseAnyQuestions, questionIn } from './formats/questions-json.ts'
export { FACTOR_PROOF_BYTES, MAX_ARCHIVE_BALLOTS, TRANSLATIONS_BYTES_MAX } from './limits.ts'
export { proveFactors, verifyCheckedFactors, verifyFactors } from './proofs/factor-proof.ts'
export * from './question-types.ts'
export { createElection, createUuid, isUuid, parseElection } from './setup/election.ts'
export { choiceCount, choiceNames, parseQuestions, questionsJson } from './setup/questions.ts'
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
} from './tally/encrypted-tally.ts'
export {
  createPartialDecryption,
  partialDecryptionJson,
  verifyPartialDecryption,
} from './tally/partial-decryption.ts'
export { addCounts, canCombine, computeResult, fewestToBlock, resultJson } from './tally/result.ts'
export type * from './types.ts'
export { base58Digits } from './voters/base58.ts'
export { compareCredentials } from './voters/credential-order.ts'
export {
  createCredential,
  credentialSecret,
  isCredential,
  parseCredential,
  publicCredential,
  publicCredentials,
} from './voters/credentials.ts'
export {
  createEnrolment,
  type Enrolment,
  type EnrolmentTexts,
  enrolmentTexts,
  verifyEnrolment,
} from './voters/enrolment.ts'
export { logInNonce, MAX_TICKETS, SALT_BYTES } from './voters/log-in.ts'
export {
  createPaperCode,
  isPaperCode,
  type PaperCode,
  paperCodeText,
  parsePaperCode,
  plainStation,
  verifyPaperCode,
} from './voters/paper-code.ts'
export {
  flatRoll,
  type HashedRoll,
  hashedRoll,
  parsePublicCredentials,
  parseRoll,
  placeOnRoll,
  publicCredentialsJson,
  rollEntries,
} from './voters/roll.ts'
export type { FlatRoll } from './voters/roll-stream.ts'
export {
  createSeal,
  rollDigest,
  type SealedLine,
  type SealedRegister,
  sealFingerprint,
  verifySeal,
} from './voters/seal.ts'
export {
  equalVoters,
  isDisclosure,
  isDisclosureLikely,
  MIN_SUBTOTAL_VOTERS,
  type WeightGroup,
  weightGroups,
} from './voters/secrecy.ts'
