/**
 * Exports the methods of {@link Client} as standalone functions that take a `ChainReader` as their first
 * argument. Each can be imported separately, so that a page loads only what it uses.
 */
export { readDeclarationProof as declarationProof } from '../archive/declaration.ts'
export { exportArchive as export, exportArchiveTo as exportTo } from '../archive/export.ts'
export { readUrn as urn } from '../archive/urn.ts'
export { handIn, prepareExchange, prepareLogIn } from '../enrolment/log-ins.ts'
export {
  readBallotPosition as ballot,
  readBallotStatus as ballotStatus,
  readCounting as counting,
  readStatus as status,
  readVoter as voter,
} from '../queries/ballots.ts'
export { readBlock as block, readBlocks as blocks, readHeader as header } from '../queries/blocks.ts'
export { readGrowth as extends, readTurnout as turnout } from '../queries/boards.ts'
export {
  fetchCheckpoints as checkpoints,
  fetchNewerCheckpoint as newerCheckpoint,
} from '../queries/checkpoint.ts'
export { fetchCustody as custody } from '../queries/custody.ts'
export {
  listCurrentElections as currentElections,
  listElections as elections,
  listEveryElection as everyElection,
} from '../queries/elections.ts'
export { readExchanges as exchanges } from '../queries/exchanges.ts'
export {
  fetchBooklet as booklet,
  fetchDocument as document,
  fetchLogo as logo,
} from '../queries/files.ts'
export { fetchPosition as position } from '../queries/group-source.ts'
export {
  readGenesis as genesis,
  readGovernance as governance,
  readValidators as validators,
} from '../queries/offices.ts'
export { fetchRemovableFiles as removableFiles } from '../queries/removable-files.ts'
export { readResult as result } from '../queries/result.ts'
export { readPollResult as pollResult } from '../queries/results.ts'
export { readScheduledDisposals as scheduledDisposals } from '../queries/scheduled-disposals.ts'
export { readTransaction as transaction } from '../queries/transactions.ts'
export { readVoters as voters } from '../queries/voters.ts'
export { waitFor } from '../queries/wait.ts'
export {
  fetchWithExchanges as election,
  fetchWithoutVotes as electionWithoutVotes,
} from '../records/awaited-trustees.ts'
export { createEventFeed as eventFeed } from '../records/event-feed.ts'
export { streamEvents as events } from '../records/follow-events.ts'
export { fetchGroup as group, fetchWholeGroup as wholeGroup } from '../records/groups.ts'
export { readMotionsLike as motionsLike } from '../records/motions.ts'
export { readActs as acts, readRecords as records } from '../records/read.ts'
export { readStruckOff as struckOff } from '../records/struck-off.ts'
export { fetchReceipt as receipt, resumeBallot as resume } from '../voting/cast.ts'
export { findPapers as papers } from '../voting/papers.ts'
export { castVote as vote } from '../voting/prepare.ts'
export { readReceiptStatus as receiptStatus } from '../voting/receipt-status.ts'
export {
  fetchReturnCodes as returnCodes,
  fetchReturnMembers as returnMembers,
} from '../voting/return-codes.ts'
export { submit } from '../voting/submit.ts'
