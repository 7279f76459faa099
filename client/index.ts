/**
 * Exports the parts of the client that `node/` and `apps/cli/` use. The client reads certified data, submits
 * transactions and obtains receipts, all through peers that may lie. Client code must not import `node:`
 * modules.
 */
export { proposerOf } from '../consensus/index.ts'
export type * from './api/custody.ts'
export type * from './api/enrolment.ts'
export type * from './api/enrolment-messages.ts'
export type {
  CastBallot,
  CastOptions,
  CastProgress,
  OwnPaper,
  PreparedBallot,
  QuestionDigits,
  ReceiptContent,
  Standing,
} from './api.ts'
export { auditFigures } from './archive/audit-figures.ts'
export { archivedBallots } from './archive/ballots.ts'
export { createBoardCheck } from './archive/board-check.ts'
export * from './archive/companion.ts'
export * from './archive/declaration.ts'
export { type ArchiveSink, type CertifiedExport, noBoardText } from './archive/export.ts'
export { factorProofsOf, proofsFileOf } from './archive/proofs.ts'
export { createRecount } from './archive/recount.ts'
export type { UrnCounts } from './archive/urn.ts'
export { type Client, wrapReader } from './connection/client.ts'
export { type ClientConnection, connect, createClientTransport } from './connection/connect.ts'
export type * from './connection/dependencies.ts'
export * from './custody/holders.ts'
export { logInAddress } from './enrolment/address.ts'
export { personBytes } from './enrolment/enrolled-as.ts'
export * from './enrolment/log-in.ts'
export * from './enrolment/receipts.ts'
export { fetchToken, readDesk } from './enrolment/requests.ts'
export {
  asResult,
  type ClientError,
  orThrow,
  PsephosError,
  type PsephosErrorCode,
  unlessUnknown,
} from './error.ts'
export * from './governance/intent.ts'
export { lastHeightOfMotion, summariseMeasure } from './governance/measure-summary.ts'
export * from './governance/vacancy.ts'
export {
  checkpointHeadOrGenesis,
  classifyCheckpointRelation,
  lastCheckpointChangeOf,
  NO_CHANGES,
  verifyAgainstCheckpoint,
} from './light/checkpoint.ts'
export { encodeCheckpointFile, parseAndVerifyCheckpoint } from './light/checkpoint-file.ts'
export { encodeForkFile, verifyForkFile } from './light/fork-file.ts'
export {
  changesValidatorSet,
  decodeSentLightBlock,
  decodeSignedHead,
  encodeSignedHead,
  type TrustedHead,
  toTrustedHead,
} from './light/light-block.ts'
export * from './light/limits.ts'
export type { ClientOptions } from './light/options.ts'
export * from './light/present-id.ts'
export { ReachedHeights } from './light/reached-heights.ts'
export type { LightSyncResult } from './light/sync.ts'
export {
  type ForkEvidence,
  type LightStore,
  memoryLightStore,
  openLightStore,
} from './light/trusted-store.ts'
export { decodeLightTrace, headOfTrace, verifySkipping } from './light/verify-skipping.ts'
export * from './limits.ts'
export { describeDisposal } from './queries/api-disposal.ts'
export { recordBehind } from './queries/api-election.ts'
export { toApiQuestion } from './queries/api-question.ts'
export { backOffMs } from './queries/back-off.ts'
export { type BallotName, ballotName, isBallotName, parseBallotName } from './queries/ballot-name.ts'
export { ballotIdOf } from './queries/ballots.ts'
export { describeTransaction } from './queries/block-transactions.ts'
export { readOldBlocks, type VerifiedBlock } from './queries/blocks.ts'
export { type ChainReader, electionWithoutVotes, withVotes } from './queries/certified-reads.ts'
export { chosenIn } from './queries/chosen-answers.ts'
export { hasUnknownMethod, methodOf, type QuestionMethod } from './queries/counting-method.ts'
export { type CertifiedExchange, noVoteText } from './queries/exchanges.ts'
export * from './queries/group.ts'
export type * from './queries/group-result.ts'
export { groupSource } from './queries/group-source.ts'
export * from './queries/listed-groups.ts'
export * from './queries/motions.ts'
export { certifiedGenesis, readGenesis } from './queries/offices.ts'
export * from './queries/record-figures.ts'
export type { RemovableFile } from './queries/removable-files.ts'
export {
  countGroup,
  gapOf,
  pollDifferences,
  requireResult,
  sumGroup,
} from './queries/results.ts'
export * from './queries/same-questions.ts'
export * from './queries/schedule.ts'
export * from './queries/short-members.ts'
export { canChange, invalidText } from './queries/status.ts'
export { splitTelephone, withoutTelephone, withTelephone } from './queries/telephone.ts'
export * from './queries/translations.ts'
export { ElectionWatch } from './queries/watch.ts'
export { type ArchiveStatus, archiveStatusOf, statusFileOf } from './records/archive-status.ts'
export * from './records/compare-audit.ts'
export * from './records/condense.ts'
export { type ActLocale, actSentence, withPhraseText } from './records/phrases.ts'
export { provingBlock } from './records/proving-block.ts'
export { signatureIn } from './records/registrars.ts'
export { madeStrikes, namedByEnough } from './records/strikes.ts'
export * from './records/trustees.ts'
export type * from './records/types.ts'
export * from './result/index.ts'
export * from './result/reconciliation.ts'
export { createSemaphore } from './rpc/semaphore.ts'
export { checkpointOrGenesisValidators } from './rpc/validator-addresses.ts'
export type * from './types.ts'
export type { Checkpoint, LightBlock, SignedHead } from './types.ts'
export type { BallotStore } from './voting/ballot-store.ts'
export { findBudgetFault } from './voting/budget-answers.ts'
export { nameMarks, verifyChallenge } from './voting/challenge.ts'
export { type LetterLink, letterLink, parseLetterLink } from './voting/letter-link.ts'
export { credentialOf, notOnRoll } from './voting/prepare.ts'
export { verifyReceipt } from './voting/receipt.ts'
export { joinReceipts, splitReceipts } from './voting/receipt-file.ts'
export { isOfFormerValidators } from './voting/receipt-status.ts'
export { notOpenText } from './voting/rejections.ts'
export { ballotRuleOf } from './voting/replacement.ts'
export { summariseSubmission } from './voting/submit.ts'
