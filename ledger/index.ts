/** The replicated state machine: transactions, blocks, state, its commitment and proofs. Pure. */

export { proveNoElection, verifyNoElections } from './absence.ts'
export {
  type Amended,
  type Amendment,
  amendedAt,
  amendmentsIn,
  awaitedSeat,
  changesValidators,
  genesisAt,
  holdersOf,
  SETTLED_AHEAD,
  setEnds,
  validatorKeysOf,
  validatorsAt,
  withMeasure,
} from './amendments.ts'
export * from './answers.ts'
export * from './answers-ssz.ts'
export {
  blockId,
  blockRoom,
  checkArrangement,
  checkHeader,
  decodeBlock,
  decodeHeader,
  decodeHeaderOf,
  encodeBlock,
  encodeHeader,
} from './block.ts'
export * from './board.ts'
export * from './build.ts'
export {
  awaitedPlaces,
  awaitedTrustees,
  commitmentTo,
  contextOf,
  faultText,
  memberNumber,
  missingTrusteeParts,
  proveShare,
  sharesRoot,
  stepText,
} from './ceremony.ts'
export { leastStepMs } from './ceremony-time.ts'
export { checkTransaction } from './check.ts'
export * from './decoded.ts'
export { checkDraft, parseDraft } from './draft.ts'
export { choiceElectionOf, electionOf, STRUCK_OFF } from './election-state.ts'
export { convictionOf, convictions } from './evidence.ts'
export type { Conviction, SignedContent, StatementSlot } from './evidence-ssz.ts'
export {
  countingExchanges,
  exchangeFault,
  isDraftedAfter,
  isLastCounting,
  preparedElection,
  reserveFault,
} from './exchange.ts'
export { type Execution, executeBlock, executeWholeBlock, neededBallots } from './execute.ts'
export { DEFAULT_PARAMETERS, genesisFile, networkIdOf, parametersFault, parseGenesis } from './genesis.ts'
export { governance, lastChance, motionStep, protocolVersionAt } from './governance.ts'
export type { Governance, OpenMotion, Upgrade } from './governance-ssz.ts'
export * from './growth.ts'
export {
  CHUNK_ENTRIES,
  MAX_AMENDMENTS,
  MAX_BALLOTS_PER_MINUTE,
  MAX_BLOCK_BYTES,
  MAX_BLOCK_TRANSACTIONS,
  MAX_CEREMONY_BYTES,
  MAX_ELECTORATES,
  MAX_GENESIS_BYTES,
  MAX_MEASURE_BYTES,
  MAX_MIXED,
  MAX_MIXING_PART_BYTES,
  MAX_RECORD_BYTES,
  MAX_TOTAL_WEIGHT,
  MAX_TRANSACTION_BYTES,
  MAX_UUID_LENGTH,
  MAX_VALIDATORS,
  MAX_VOTERS,
  MIN_BATCH_TICKETS,
  NOTICE_BLOCKS,
  STATEMENT_CONTENT_BYTES,
} from './limits.ts'
export * from './listing.ts'
export * from './load.ts'
export {
  type Amending,
  encodeMeasure,
  type Measure,
  OFFICES,
  type Office,
  type OfficeChange,
  PARAMETER_NAMES,
} from './measure.ts'
export { isSame, noticeBlocks } from './measure-rules.ts'
export { type MixJob, mix } from './mix.ts'
export { mixingTurnMs } from './mixing.ts'
export * from './mixing-work.ts'
export {
  type ElectionSummary,
  type Outline,
  type OutlineField,
  type OutlineProof,
  proveOutline,
  verifyOutline,
} from './outline.ts'
export { splitStrikes } from './paper.ts'
export { agreedTotals, excessOverRoll, unspentStatements } from './paper-totals.ts'
export { splitRoll } from './pending-roll.ts'
export * from './poll.ts'
export * from './proofs.ts'
export {
  NEWEST_VERSION,
  newestOf,
  OLDEST_VERSION,
  RELEASE,
  type Release,
  rulesOf,
  type VersionRules,
} from './protocol-version.ts'
export { decodeRecord, encodeRecord } from './record.ts'
export { recount } from './recount.ts'
export * from './referring-block.ts'
export { resultOf } from './result.ts'
export { signTransaction, verifyAuthor } from './sign.ts'
export {
  beleniosElection,
  electionCeremony,
  electionRecord,
  elections,
  genesisState,
  isOnBoard,
  type State,
  stateRoot,
  validatorsRoot,
  voterNumber,
} from './state.ts'
export { atStep, withStep } from './steps.ts'
export * from './subjects.ts'
export { awaitedFor } from './ticket-batches.ts'
export * from './ticket-evidence.ts'
export * from './ticket-proofs.ts'
export { awaitsTickets, splitTicketStrikes, undecidedStrikes, votersOnPaper } from './tickets.ts'
export type * from './transaction.ts'
export {
  decodeTransaction,
  encodedBallot,
  encodeTransaction,
  isEncodedBallot,
  transactionId,
  type Unsigned,
} from './transaction-ssz.ts'
export { transactionsRoot } from './transactions-root.ts'
export {
  allTrustees,
  certificateOf,
  type MissingDecryptions,
  missingDecryptions,
  neededOwners,
  ownerOf,
  placeOfOwner,
  polynomialOf,
  trusteePlace,
} from './trustees.ts'
export type * from './types.ts'
export { dependsOnState, verifyTransaction } from './verify.ts'
export { decodeWholeBlock, transactionIn, type WholeBlock, wholeBlock } from './whole-block.ts'
