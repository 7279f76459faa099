/** The names of `psephos/ledger`: read and replay a chain, and verify proofs about its state. */

export { blockId, checkHeader, decodeBlock, decodeHeader, encodeBlock, encodeHeader } from './blocks/block.ts'
export { type Execution, executeBlock, neededBallots } from './blocks/execute.ts'
export { transactionsRoot } from './blocks/transactions-root.ts'
export { recount } from './count/recount.ts'
export { checkDraft } from './drafts/draft.ts'
export { parseDraft } from './drafts/parse-draft.ts'
export { DEFAULT_PARAMETERS, genesisFile, networkIdOf, parseGenesis } from './genesis.ts'
export { convictions } from './governance/evidence.ts'
export { checkTransaction, verifyTransaction } from './kinds/check.ts'
export { genesisState } from './kinds/release.ts'
export { MAX_BLOCK_BYTES, MAX_TOTAL_WEIGHT, MAX_TRANSACTION_BYTES, MAX_VOTERS } from './limits.ts'
export { agreedTotals } from './paper/paper-totals.ts'
export type { BoardSize, GrowthProof } from './proofs/consistency.ts'
export type { ElectionSummary, Outline, OutlineField, OutlineProof } from './proofs/outline.ts'
export type { GovernanceProof, ValidatorsProof } from './proofs/proofs.ts'
export type {
  BallotProof,
  BallotQuestion,
  BoardGrowthProof,
  ElectionProof,
  SummaryProof,
} from './proofs/queries.ts'
export {
  decodeBallotProof,
  decodeBoardGrowthProof,
  decodeElectionProof,
  decodeGovernanceProof,
  decodeSummaryProof,
  decodeValidatorsProof,
} from './proofs/queries-ssz.ts'
export { type ProvedGovernance, verifyGovernance, verifyValidators } from './proofs/verify-proofs.ts'
export {
  type BallotStanding,
  type BoardGrowth,
  verifyBallot,
  verifyBoardGrowth,
  verifyElection,
  verifySummary,
} from './proofs/verify-queries.ts'
export {
  NEWEST_VERSION,
  OLDEST_VERSION,
  type Release,
  type RestTimes,
  type VersionRules,
} from './protocol-version.ts'
export type { Cause } from './reasons.ts'
export { electionOf } from './record/belenios-election.ts'
export { companionOf, type WithCompanion } from './record/companion.ts'
export { cancellationOf, closingOf, eligibleOf, openingOf, type Timed } from './record/course.ts'
export type { PollNames } from './record/poll.ts'
export { registrarsOf } from './record/registrars.ts'
export { requestId } from './record/requests-ssz.ts'
export { resultOf } from './record/result.ts'
export { type ElectionStatus, statusOf } from './record/status.ts'
export { verifyPoll } from './record/verify-poll.ts'
export { releaseFigures, resultFigures } from './requests/figures.ts'
export { waitingRequestsOf, wholeRequest } from './requests/waiting.ts'
export { type Amended, type Amendment, genesisAt, validatorsAt } from './state/amendments.ts'
export type { Conviction, SignedContent, StatementSlot } from './state/evidence-ssz.ts'
export type { Governance, OpenMotion, Upgrade } from './state/governance-ssz.ts'
export type { Amending, Measure, Office, OfficeChange } from './state/measure.ts'
export {
  ballotThatCounts,
  beleniosElection,
  electionRecord,
  elections,
  governance,
  isOnBoard,
  protocolVersionAt,
  type State,
  stateRoot,
  validatorsRoot,
} from './state/state.ts'
export { signTransaction, verifyAuthor } from './transactions/sign.ts'
export type {
  CeremonyAct,
  Checked,
  Rejection,
  RejectionCode,
  Transaction,
  TransactionKind,
  TransactionOf,
} from './transactions/transaction.ts'
export {
  decodeTransaction,
  encodeTransaction,
  transactionId,
  type Unsigned,
} from './transactions/transaction-ssz.ts'
export type {
  AcceptedShuffle,
  Act,
  Addition,
  Block,
  BlockHeader,
  BlockRejection,
  BlockRejectionCode,
  BoardProof,
  Ceremony,
  CeremonyFault,
  CeremonyFaultKind,
  CeremonyMember,
  CeremonyStep,
  Change,
  ChangeRequest,
  Changes,
  ConvictionsProof,
  CountingProof,
  Course,
  ElectionDraft,
  ElectionRecord,
  Ending,
  ExecutionInputs,
  Genesis,
  GenesisValidator,
  Lot,
  MadeChange,
  MandatoryPart,
  Mixing,
  MixingFaultKind,
  Paper,
  PaperAgreement,
  PaperDetails,
  PaperPile,
  PaperTotals,
  Parameters,
  Party,
  PendingChange,
  Phase,
  Pieces,
  PlanChange,
  Publication,
  RecordProof,
  Removal,
  Replacement,
  Request,
  Requests,
  Review,
  ReviewedWork,
  RollProgress,
  Safeguards,
  Standstill,
  TicketBatch,
  Tickets,
  TimeChange,
  VoterChange,
  WaitingRequest,
  Withdrawal,
  WorkOutcome,
} from './types.ts'
