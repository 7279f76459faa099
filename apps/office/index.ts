/** Exports the reader of voters' lists for the enrolment server. Other apps import the office's files directly. */

export { listSummary } from './reading/voters/list-summary.ts'
export {
  type ListedVoter,
  readVoterList,
  type VoterList,
  type VoterOptions,
} from './reading/voters/voter-list.ts'
