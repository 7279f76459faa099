/** Gives an audit the figures of an archive, without loading the ledger or the code of the network. */
export { auditFigures, type CheckedCompanion, checkCompanion } from './companion.ts'
export { type MissingVotes, missingVotes } from './gap.ts'
