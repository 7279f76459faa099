/**
 * Exports the parts of the client that `node/` and `apps/cli/` use. The client reads certified data, submits
 * transactions and obtains receipts, all through peers that may lie. Client code must not import `node:`
 * modules.
 */
export type {
  CastBallot,
  CastOptions,
  CastProgress,
  OwnPaper,
  PreparedBallot,
  QuestionDigits,
  Standing,
} from './api.ts'
export { archivedBallots } from './archive/ballots.ts'
export { createBoardCheck } from './archive/board-check.ts'
export * from './archive/companion.ts'
export type { ShuffleVerifier } from './archive/count.ts'
export * from './archive/declaration.ts'
export { type ArchiveSink, type CertifiedExport, noBoardText } from './archive/export.ts'
export { factorProofsOf, proofsFileOf } from './archive/proofs.ts'
export { type TallyCheckOptions, createRecount, type TallyCheck } from './archive/recount.ts'
export type { UrnCounts } from './archive/urn.ts'
export { readOldBlocks, type VerifiedBlock } from './blocks.ts'
export { type Client, wrapReader } from './client.ts'
export { type ClientConnection, connect, createClientTransport } from './connect.ts'
export * from './custody/holders.ts'
export type * from './custody/types.ts'
export { logInAddress } from './enrolment/address.ts'
export { readDesk, fetchToken } from './enrolment/desks.ts'
export { personBytes } from './enrolment/enrolled-as.ts'
export type * from './enrolment/messages.ts'
export * from './enrolment/receipts.ts'
export type * from './enrolment/types.ts'
export {
  asResult,
  type ClientError,
  orThrow,
  PsephosError,
  type PsephosErrorCode,
  unlessUnknown,
} from './error.ts'
export { createSemaphore } from './few-at-once.ts'
export {
  type Checkpoint,
  certifiedHead,
  changesValidatorSet,
  type LightBlock,
  type TrustedHead,
  lightBlockOf,
  type SignedHead,
  signedHead,
} from './light/block.ts'
export { compareCheckpoints, floorOf, NO_CHANGES, trustedStart, verifyAgainstCheckpoint } from './light/checkpoint.ts'
export { checkpointFile, parseCheckpoint } from './light/checkpoint-file.ts'
export { forkFile, verifyForkFile } from './light/fork-file.ts'
export { type ForkEvidence, type LightStore, memoryLightStore, openLightStore } from './light/store.ts'
export type { LightSyncResult } from './light/sync.ts'
export * from './limits.ts'
export type * from './options.ts'
export { ballotIdOf } from './questions/ballots.ts'
export { chosenIn } from './questions/chosen.ts'
export { type CertifiedExchange, noVoteText } from './questions/exchanges.ts'
export { methodOf, type QuestionMethod } from './questions/method.ts'
export * from './questions/motions.ts'
export { certifiedGenesis } from './questions/offices.ts'
export { gapOf } from './questions/results.ts'
export * from './questions/same-questions.ts'
export * from './questions/series.ts'
export { toApiQuestion } from './questions/shown.ts'
export { recordBehind } from './questions/shown-election.ts'
export { canChange, invalidText } from './questions/status.ts'
export { splitTelephone, withoutTelephone, withTelephone } from './questions/telephone.ts'
export * from './questions/translations.ts'
export { ElectionWatch } from './questions/watch.ts'
export * from './records/audited.ts'
export * from './records/figures.ts'
export { type ActLocale, actSentence } from './records/phrases.ts'
export * from './records/reconciliation.ts'
export { madeStrikes } from './records/strikes.ts'
export * from './records/telling.ts'
export * from './records/trustees.ts'
export type * from './records/types.ts'
export * from './result/index.ts'
export type * from './types.ts'
export { knownValidators, pageAt, validatorAddresses, validatorPages } from './validator-addresses.ts'
export { type BallotName, ballotName, isBallotName, parseBallotName } from './voting/ballot-name.ts'
export { verifyChallenge } from './voting/challenge.ts'
export type { BallotStore } from './voting/kept.ts'
export { type LetterLink, letterLink, parseLetterLink, parsePageAddress } from './voting/letter-link.ts'
export { credentialOf, notOnRoll } from './voting/prepare.ts'
export { verifyReceipt } from './voting/receipt.ts'
export { joinReceipts, splitReceipts } from './voting/receipt-file.ts'
export { notOpenText } from './voting/refusals.ts'
export * from './voting/schedule.ts'
export { summariseSubmission } from './voting/submit.ts'
