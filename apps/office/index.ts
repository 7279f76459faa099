/**
 * Exports the operations that founders, clerks, registrars, trustees and auditors perform. They do not depend
 * on the user interface, whether terminal or web pages.
 */

export { listSummary } from './reading/voters/list-summary.ts'
export {
  type ListedVoter,
  readVoterList,
  type VoterList,
  type VoterOptions,
} from './reading/voters/voter-list.ts'
