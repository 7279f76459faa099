/** Gives an audit the figures of an archive, without loading the ledger or the code of the network. */

export { archivedElectorate, auditFigures, type MissingVotes, missingVotes } from './audit-figures.ts'
export { type CheckedCompanion, checkCompanion } from './companion.ts'
export * from './files.ts'
export * from './zip.ts'
